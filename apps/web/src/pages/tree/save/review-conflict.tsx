import { layOutJson } from '@vivarium/values';
import { useEffect, useMemo, useState } from 'react';
import { type Draft, drafts } from '../../../shared/stores/drafts.ts';
import { Diff } from '../../../shared/ui/text/diff.tsx';
import { useNodeTexts } from '../en.ts';
import { ConflictView, type ConflictViewProps } from './conflict-view.tsx';
import { keepDraft } from './conflicts.ts';
import { mergeDraft, readTheirs } from './merge-draft.ts';

interface ReviewConflictProps extends ConflictViewProps {
  /** False if the row already shows the other client's value. */
  readonly showsTheirs: boolean;
}

/**
 * A conflict in the review, with the other client's change. Once the user has merged, later changes to other lines are
 * merged too; otherwise a value that is updated every few seconds could never be saved.
 */
export function ReviewConflict({ showsTheirs, ...props }: ReviewConflictProps) {
  const { path, draft, conflict } = props;
  const { czxid, version } = conflict === 'deleted' ? {} : conflict;
  const [read, setRead] = useState<{ theirs: Draft | null }>();
  useEffect(() => {
    if (czxid === undefined || version === undefined) return;
    let isCurrent = true;
    // If the read fails, the choices remain, and report the error when they read again.
    const reading = readTheirs(path, draft.view, { czxid, version }).catch(() => null);
    void reading.then((theirs) => {
      if (!isCurrent || drafts.get(path) !== draft) return;
      const follows =
        draft.isMerged && theirs?.baseCzxid === draft.baseCzxid && theirs.baseVersion > draft.baseVersion;
      const result = follows ? mergeDraft(draft, theirs) : null;
      if (result?.overlaps === 0) keepDraft(path, result.merged);
      else setRead({ theirs });
    });
    return () => {
      isCurrent = false;
    };
  }, [path, draft, czxid, version]);
  // Showing the choices during such a merge would move the review's buttons.
  if (draft.isMerged && read === undefined && conflict !== 'deleted') return null;
  return (
    <>
      {showsTheirs && read?.theirs && <TheirChange draft={draft} theirs={read.theirs} />}
      <ConflictView {...props} />
    </>
  );
}

function TheirChange({ draft, theirs }: { readonly draft: Draft; readonly theirs: Draft }) {
  const t = useNodeTexts();
  const isHex = draft.view.endsWith('hex');
  const texts = useMemo(() => {
    const before = isHex ? null : layOutJson(draft.baseText);
    const after = before === null ? null : layOutJson(theirs.text);
    if (before === null || after === null || before === after)
      return { before: draft.baseText, after: theirs.text };
    return { before, after };
  }, [isHex, draft.baseText, theirs.text]);
  return (
    <Diff
      {...texts}
      isHex={isHex}
      beforeLabel={t('node.version', { version: draft.baseVersion })}
      afterLabel={t('conflict.theirs')}
    />
  );
}
