import type { Draft } from '../../../shared/stores/drafts.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useChildrenTexts } from '../children/en.ts';
import { fitsCell } from '../node/draft.ts';
import { focusAfter } from '../workbench/navigation-focus.ts';
import { type Conflict, draftOver, keepDraft } from './conflicts.ts';
import css from './save.module.css';
import { saveRequest } from './save-state.ts';
import { useDiscardDrafts } from './use-discard.ts';

interface ConflictChoiceProps {
  readonly path: string;
  readonly draft: Draft;
  readonly conflict: Conflict;
}

/** Returns the draft on top of the other client's value, if one line can show both; otherwise null. */
export function rebasedLine(draft: Draft, conflict: Conflict | null): Draft | null {
  if (conflict === null || conflict === 'deleted' || conflict.text === null || !fitsCell(draft)) return null;
  const rebased = draftOver(conflict, conflict.text, draft.text);
  return fitsCell(rebased) ? rebased : null;
}

const ifShort = (text: string): { text: string } => ({ text: text.length <= 10 ? text : '' });

/** Lets the user choose between a draft and another client's change. Longer values are merged in the editor. */
export function ConflictChoice({ path, draft, conflict }: ConflictChoiceProps) {
  const t = useChildrenTexts();
  const { go } = useTreeParams();
  const discard = useDiscardDrafts();
  const rebased = rebasedLine(draft, conflict);
  // The two values to choose from need the room more than the original one does.
  const hasRoom = rebased !== null && (draft.baseText + rebased.baseText + draft.text).length <= 18;
  const reason =
    conflict === 'deleted' ? t('edit.deleted') : t('edit.changed', ifShort(hasRoom ? draft.baseText : ''));
  const compare = (): void => {
    saveRequest.set(null);
    void focusAfter(go({ path, tab: 'data', pane: 'node' }));
  };
  return (
    <span className={css.conflict} data-testid="conflict">
      <span title={reason}>{reason}</span>
      <button type="button" onClick={() => discard(path)}>
        {conflict === 'deleted' ? t('edit.revert') : t('edit.keep', ifShort(rebased?.baseText ?? ''))}
      </button>
      {conflict !== 'deleted' && (
        <button type="button" onClick={rebased ? () => keepDraft(path, rebased) : compare}>
          {rebased ? t('edit.use', ifShort(draft.text)) : t('edit.compare')}
        </button>
      )}
    </span>
  );
}
