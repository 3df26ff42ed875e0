import { Check, Pencil } from 'lucide-react';
import { type MouseEvent, memo, useEffect, useEffectEvent, useRef } from 'react';
import { useApprovalLabel } from '../../../shared/guard/use-approval-label.ts';
import { WriteButton } from '../../../shared/guard/write-button.tsx';
import { displayPath, nameOf, parentOf } from '../../../shared/path.ts';
import { useStore } from '../../../shared/store.ts';
import { type DraftMap, drafts, editedPaths, useDrafts } from '../../../shared/stores/drafts.ts';
import { useStream } from '../../../shared/stores/stream-store.ts';
import { useZnodeView } from '../../../shared/stores/znode-view.ts';
import { znodes } from '../../../shared/stores/znodes.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { isFocusLost } from '../../../shared/ui/keyboard/keep-focus.ts';
import { focusAfter } from '../../../shared/ui/keyboard/navigation-focus.ts';
import { LazyBoundary } from '../../../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../../../shared/ui/loading/lazy-component.tsx';
import { showToast } from '../../../shared/ui/overlays/toast.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useChildrenTexts } from '../children/en.ts';
import { useNodeTexts } from '../en.ts';
import { fitsCell } from '../node/draft.ts';
import { isSaveKey } from '../sheet/cell-input.tsx';
import { listedEdits } from '../sheet/listed-edits.ts';
import { resultsSlot } from '../workbench/workbench.tsx';
import { resolveTrivialConflict, useConflictCount } from './conflicts.ts';
import css from './save.module.css';
import { cancelReview, saveRequest, savingDrafts } from './save-state.ts';
import { useDiscardDrafts } from './use-discard.ts';
import { setAsideDrafts } from './waiting-saves.ts';

const SaveReview = lazyComponent(async () => (await import('./save-review.tsx')).SaveReview);
const WaitingBar = lazyComponent(async () => (await import('./waiting-bar.tsx')).WaitingBar);

/** Counts the unsaved changes of all cells and of the editor, and saves them together. */
export const SaveBar = memo(function SaveBar() {
  const all = useDrafts();
  const request = useStore(saveRequest, (state) => state);
  useFollowedDrafts(all);
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (!isSaveKey(event) || event.defaultPrevented || event.isComposing) return;
      // Elsewhere, Ctrl+Enter belongs to the form that has the focus.
      const isEditing = event
        .composedPath()
        .some((each) => each instanceof Element && each.matches('[data-sheet], [data-editor]'));
      if (event.key === 'Enter' && !isEditing) return;
      event.preventDefault();
      if (event.repeat || document.querySelector('dialog[open]')) return;
      // An editor with its own Save button has the key while it has the focus, or if nothing else can be saved.
      const own = document.querySelector('[data-own-save]');
      const all = document.querySelector<HTMLButtonElement>('#save-all');
      const isOwn = own !== null && (all === null || isFocusLost() || own.contains(document.activeElement));
      const save = isOwn ? own.querySelector<HTMLButtonElement>('[data-saves]') : all;
      if (save?.disabled && save.title) showToast(save.title);
      else save?.click();
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
  return (
    <>
      <WaitingSaves />
      {all.size > 0 && <Bar all={all} />}
      {all.size > 0 && request !== null && (
        <LazyBoundary fallback={null} takesKeys={request === 'review'} onCancel={cancelReview}>
          <SaveReview />
        </LazyBoundary>
      )}
    </>
  );
});

/** Shows the user's saves that are waiting on the server, except one whose review is still following it. */
function WaitingSaves() {
  const sent = useStore(setAsideDrafts, (state) => state);
  const isSending = useStore(savingDrafts, (all) => all.size > 0);
  const jobs = useStream((state) => state.jobs);
  const user = useStream(({ guard }) => guard?.access?.id);
  const waiting = jobs.filter(
    ({ kind, state, who, plan }) =>
      kind === 'edit' &&
      state === 'waiting' &&
      (plan !== undefined || !isSending) &&
      (user === undefined || user === (plan?.authorId ?? who)),
  );
  return [...new Set([...Object.keys(sent), ...waiting.map(({ id }) => id)])].map((id) => (
    <LazyBoundary key={id} fallback={null}>
      <WaitingBar id={id} />
    </LazyBoundary>
  ));
}

function Bar({ all }: { readonly all: DraftMap }) {
  const t = useChildrenTexts();
  const tNode = useNodeTexts();
  const discard = useDiscardDrafts();
  const conflicts = useConflictCount(all);
  const paths = [...all.keys()];
  const isDirect = useStore(saveRequest, (state) => state === 'direct');
  const isSaving = useStore(savingDrafts, (sent) => paths.every((path) => sent.has(path))) || isDirect;
  const approvalLabel = useApprovalLabel();
  const bar = useRef<HTMLDivElement>(null);
  useEffect(() => {
    SaveReview.preload();
    const element = bar.current;
    return () => {
      // Strict mode also runs this for a bar that stays.
      if (!element?.isConnected) saveRequest.set(null);
    };
  }, []);
  return (
    <div ref={bar} className={css.bar} data-testid="edits">
      <span role="status">
        <Pencil size={15} aria-hidden />
        <button
          type="button"
          className={css.count}
          title={t('edit.review')}
          disabled={isSaving}
          onClickCapture={returnFocus}
          onClick={() => saveRequest.set('review')}
        >
          {t('edit.count', { n: all.size })}
        </button>
        {conflicts > 0 && <span className={css.error}>{t('edit.conflicts', { n: conflicts })}</span>}
        <Elsewhere paths={paths} />
      </span>
      <div onClickCapture={returnFocus}>
        <Button disabled={isSaving} onClick={() => discard(...paths)}>
          {t('edit.discard')}
        </Button>
        <WriteButton
          id="save-all"
          icon={Check}
          variant="primary"
          path={paths[0] ?? '/'}
          disabled={isSaving}
          onWrite={() => saveRequest.set(areAllOnScreen(all) ? 'direct' : 'review')}
        >
          {(all.size > 1 ? approvalLabel : null) ?? (isSaving ? tNode('editor.saving') : t('edit.save'))}{' '}
          <kbd aria-hidden className="unseen-on-phone">
            Ctrl+S
          </kbd>
        </WriteButton>
      </div>
    </div>
  );
}

/** Points to the changes outside the search results, or else outside the open znode and its children. */
function Elsewhere({ paths }: { readonly paths: readonly string[] }) {
  const t = useChildrenTexts();
  const { path: open, go } = useTreeParams();
  const showsResults = useStore(resultsSlot, (slot) => slot !== null);
  const listed = useStore(listedEdits, (state) => state);
  const others = paths.filter((path) =>
    showsResults ? !listed.includes(path) : path !== open && parentOf(path) !== open,
  );
  const folders = new Set(others.map(parentOf));
  const [folder] = folders;
  if (folder === undefined) return null;
  const show = (): void => {
    if (folders.size > 1) saveRequest.set('review');
    else void focusAfter(go({ path: folder, tab: 'children', pane: 'node' }));
  };
  return (
    <button
      type="button"
      className={css.elsewhere}
      title={[...folders].map(displayPath).join('\n')}
      onClick={show}
    >
      {t('edit.elsewhere', {
        n: (folders.size === 1 ? paths.filter((path) => parentOf(path) === folder) : others).length,
        folders: folders.size,
        name: displayPath(nameOf(folder)) || '/',
      })}
    </button>
  );
}

/** Follows the znodes of all drafts, also those that are not in view. */
function useFollowedDrafts(all: DraftMap): void {
  const t = useNodeTexts();
  useZnodeView({ values: [...all.keys()] }, {});
  const resolve = useEffectEvent((path: string): void => {
    const draft = editedPaths.get().has(path) ? drafts.get(path) : undefined;
    const version = draft === undefined ? null : resolveTrivialConflict(path, draft);
    if (version !== null) showToast(t('editor.stored', { version }));
  });
  useEffect(
    () =>
      znodes.subscribe((paths) => {
        for (const path of paths) resolve(path);
      }),
    [],
  );
  useEffect(() => {
    for (const path of all.keys()) resolve(path);
  }, [all]);
}

/** The bar disappears after its action, so the keys continue in the table or the editor. */
function returnFocus({ currentTarget }: MouseEvent): void {
  if (!isFocusLost() && !currentTarget.contains(document.activeElement)) return;
  // On a touch screen, the editor would open the keyboard.
  const targets = matchMedia('(pointer: coarse)').matches
    ? '[data-sheet] table'
    : '[data-sheet] table, #editor';
  document.querySelector<HTMLElement>(targets)?.focus({ preventScroll: true });
}

/** Whether each change has a visible row that shows its diff. The editor shows only the new text. */
function areAllOnScreen(all: DraftMap): boolean {
  const cells = [...document.querySelectorAll<HTMLElement>('[data-sheet] [data-edited]')].filter((cell) => {
    const box = cell.closest('[data-long]');
    const heading = box?.querySelector('th');
    if (!box || !heading || cell.offsetParent === null) return false;
    const { top, height } = cell.getBoundingClientRect();
    const middle = top + height / 2;
    return middle >= heading.getBoundingClientRect().bottom && middle <= box.getBoundingClientRect().bottom;
  });
  const visible = new Set(cells.map(({ dataset }) => dataset.edited));
  return [...all].every(([path, draft]) => visible.has(path) && fitsCell(draft) && !draft.isMerged);
}
