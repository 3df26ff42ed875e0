import { type KeyboardEvent, type MouseEvent, type ReactNode, useCallback, useRef } from 'react';
import { displayPath } from '../../../shared/path.ts';
import { copyText } from '../../../shared/ui/output/copy.ts';
import { showErrorToast } from '../../../shared/ui/overlays/toast.ts';
import { useNodeTexts } from '../en.ts';
import { isSaveKey } from '../sheet/cell-input.tsx';
import { type EarlyInput, passOnEarlyInput, resumeEarlyInput } from './early-input.ts';
import { indentOnTab } from './indent.ts';
import { leaveEditor } from './leave-editor.ts';
import css from './node.module.css';

export function LoadingNote() {
  return <p className="note">{useNodeTexts()('node.loading')}</p>;
}

interface LoadingEditorProps {
  readonly path: string;
  readonly canWrite: boolean;
  /** The content of the bar above the editor. It is hidden, and only keeps its room. */
  readonly children: ReactNode;
}

/** Keeps the frame of the editor in its place while a value loads, and takes the focus and the keys for it. */
export function LoadingEditor({ path, canWrite, children }: LoadingEditorProps) {
  const t = useNodeTexts();
  const { collect, onKeyDown, onInput, onMouseDown } = useEarlyInput(path);
  return (
    <div className={css.data}>
      <div ref={dropFocus} className={`row ${css.bar}`} data-loading>
        {children}
      </div>
      <div className={css.editor}>
        {/* biome-ignore lint/a11y/noStaticElementInteractions: extends the text area to the whole frame. */}
        <div className={css.code} onMouseDown={onMouseDown}>
          <LoadingNote />
          <textarea
            key={path}
            ref={collect}
            className={`mono ${css.area} ${css.early}`}
            aria-label={t('node.loading')}
            tabIndex={-1}
            data-early-input
            spellCheck={false}
            readOnly={!canWrite}
            onKeyDown={onKeyDown}
            onInput={onInput}
          />
        </div>
        <div className={css.pinned}>
          <div className={css.state} />
        </div>
      </div>
    </div>
  );
}

/** Collects a znode's input in a text area, and passes it on when that is removed. */
function useEarlyInput(path: string) {
  const { current: t } = useRef(useNodeTexts());
  const current = useRef<EarlyInput>(undefined);
  const collect = useCallback(
    (area: HTMLTextAreaElement) => {
      const input = resumeEarlyInput(path);
      current.current = input;
      area.value = input.text;
      const onRefused = (text: string): void =>
        showErrorToast(t('node.typedEarly', { path: displayPath(path) }), undefined, {
          text: t('node.copyTyped'),
          run: () => void copyText(text, t('node.copiedTyped')),
          isPinned: true,
        });
      // No draft holds the text yet, so a reload would lose it.
      const onUnload = (event: Event): void => void (area.value !== '' && event.preventDefault());
      addEventListener('beforeunload', onUnload);
      return () => {
        const last = { ...input, text: area.value, hasFocus: document.activeElement === area };
        void passOnEarlyInput(path, last, onRefused).finally(() =>
          removeEventListener('beforeunload', onUnload),
        );
      };
    },
    [path, t],
  );
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const input = current.current;
    if (event.nativeEvent.isComposing || input === undefined) return;
    // The review has to wait, because it would lack the keys that were typed here. Later keys are meant for it.
    if (isSaveKey(event) || event.key === 'Escape' || input.wantsReview) {
      event.preventDefault();
      event.stopPropagation();
      input.wantsReview = event.key !== 'Escape';
      if (event.key === 'Escape') leaveEditor();
      return;
    }
    if ((event.ctrlKey || event.metaKey) && !event.altKey && event.key.toLowerCase() === 'a')
      input.selectsAll = true;
    else if (/^(Arrow|Home|End|Page)/.test(event.key)) input.selectsAll = false;
    // An empty area has no input event for these.
    else if (/^(Backspace|Delete)$/.test(event.key) && !event.currentTarget.readOnly) onInput();
    indentOnTab(event);
  };
  const onInput = (): void => {
    if (current.current?.selectsAll) Object.assign(current.current, { selectsAll: false, replaces: true });
  };
  const onMouseDown = (event: MouseEvent): void => {
    if (current.current !== undefined) current.current.selectsAll = false;
    focusArea(event);
  };
  return { collect, onKeyDown, onInput, onMouseDown };
}

/** A hidden element would lose the focus only with the next frame, when no navigation is there to pass it on. */
function dropFocus(element: HTMLElement | null): void {
  element?.querySelector<HTMLElement>(':focus')?.blur();
}

function focusArea(event: MouseEvent): void {
  if (event.target instanceof HTMLTextAreaElement) return;
  event.preventDefault();
  const area = event.currentTarget.querySelector('textarea');
  area?.focus();
  area?.setSelectionRange(area.value.length, area.value.length);
}
