import { useMemo } from 'react';
import { flushSync } from 'react-dom';
import { faultOf } from '../../../shared/http/fault.ts';
import { useFaultText } from '../../../shared/i18n/language.ts';
import { type Draft, drafts } from '../../../shared/stores/drafts.ts';
import { focusAfter } from '../../../shared/ui/keyboard/navigation-focus.ts';
import { showToast } from '../../../shared/ui/overlays/toast.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useChildrenTexts } from '../children/en.ts';
import { openEditor, rebaseDraft } from '../node/draft.ts';
import { type Conflict, keepDraft, rebasedLine } from './conflicts.ts';
import { canMerge, mergeDraft, readTheirs } from './merge-draft.ts';
import css from './save.module.css';
import { saveRequest } from './save-state.ts';
import { useDiscardDrafts } from './use-discard.ts';
import { useShowInEditor } from './use-show-in-editor.ts';

export interface ConflictViewProps {
  readonly path: string;
  readonly draft: Draft;
  readonly conflict: Conflict;
  /** Whether to link to the review, which shows both changes. */
  readonly canCompare?: boolean;
  /** Called after a choice, whose button is then gone. */
  readonly onResolved?: () => void;
}

const ifShort = (text: string): { text: string } => ({ text: text.length <= 10 ? text : '' });

/** Whether the buttons of a conflict have room for the two values. A deleted znode has nothing to compare. */
export function showsBothValues(draft: Draft, conflict: Conflict): boolean {
  const line = rebasedLine(draft, conflict);
  return (
    conflict === 'deleted' ||
    (line !== null && [line.baseText, line.text].every((text) => ifShort(text).text === text))
  );
}

/** Reports a conflict on one line and offers its resolutions, in a cell, the editor and the review. None of them saves. */
export function ConflictView({ path, draft, conflict, canCompare = false, onResolved }: ConflictViewProps) {
  const t = useChildrenTexts();
  const faultText = useFaultText();
  const { go } = useTreeParams();
  const discard = useDiscardDrafts();
  const showInEditor = useShowInEditor();
  const isMergeable = useMemo(() => canMerge(draft), [draft]);
  const rebased = rebasedLine(draft, conflict);
  // The two values to choose from need the room more than the original one does.
  const hasRoom = rebased !== null && (draft.baseText + rebased.baseText + draft.text).length <= 18;
  let reason = t('edit.changed', ifShort(hasRoom ? draft.baseText : ''));
  if (conflict === 'deleted') reason = t('edit.deleted');
  else if (conflict.czxid !== draft.baseCzxid) reason = t('edit.recreated');
  const flush = (): void => openEditor.get()?.flush();
  const apply = (choice: 'merge' | 'mine', theirs: Draft | null): void => {
    flush();
    const mine = drafts.get(path);
    if (mine === undefined) return;
    if (theirs === null) {
      // The Data tab can reveal the value, or explains why the draft no longer fits it.
      saveRequest.set(null);
      void focusAfter(go({ path, tab: 'data', pane: 'node' }));
      return;
    }
    const { merged, overlaps } =
      choice === 'merge' ? mergeDraft(mine, theirs) : { merged: rebaseDraft(mine, theirs), overlaps: 0 };
    flushSync(() => keepDraft(path, merged));
    onResolved?.();
    if (overlaps === 0) return;
    showToast(t('edit.overlaps', { n: overlaps }));
    showInEditor(path, merged, merged.text, merged.text.indexOf('<<<<<<< '));
  };
  const resolve = (choice: 'merge' | 'mine'): void => {
    // Use the value that the line shows, which a read could replace with a later one.
    if (rebased !== null) apply(choice, { ...rebased, view: draft.view, text: rebased.baseText });
    else if (conflict !== 'deleted')
      readTheirs(path, draft.view, conflict).then(
        (theirs) => apply(choice, theirs),
        (error: unknown) => showToast(faultText(faultOf(error)).meaning),
      );
  };
  const keepTheirs = (): void => {
    flush();
    discard(path);
    onResolved?.();
  };
  const compare = (): void => {
    flush();
    saveRequest.set('review');
  };
  return (
    <span className={css.conflict} data-testid="conflict">
      <span title={reason}>{reason}</span>
      {canCompare && (
        <button type="button" onClick={compare}>
          {t('edit.compare')}
        </button>
      )}
      {conflict !== 'deleted' && isMergeable && (
        <button type="button" data-main onClick={() => resolve('merge')}>
          {t('edit.merge')}
        </button>
      )}
      <button type="button" onClick={keepTheirs}>
        {conflict === 'deleted' ? t('edit.revert') : t('edit.keep', ifShort(rebased?.baseText ?? ''))}
      </button>
      {conflict !== 'deleted' && (
        <button type="button" onClick={() => resolve('mine')}>
          {t('edit.use', ifShort(rebased?.text ?? ''))}
        </button>
      )}
    </span>
  );
}
