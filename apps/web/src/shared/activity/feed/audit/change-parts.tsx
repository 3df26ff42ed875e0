import { type AuditRecord, isReadOnlyJob } from '@vivarium/contract';
import { actionSentence } from '../../../actions/action-sentence.ts';
import { useActionTexts } from '../../../actions/en.ts';
import { escapeInvisible } from '../../../path.ts';
import { useWriteDisabledReason } from '../../../stores/disabled-reason.ts';
import { useMemberName } from '../../../stores/member-names.ts';
import { Status } from '../../../ui/notes/status.tsx';
import { ZnodeName } from '../../../ui/text/name.tsx';
import { useChangesTexts } from './en.ts';

/**
 * Returns a function that says what an audit record describes, with `\0` in place of `about`. An action that may not have
 * happened is named as an attempt.
 */
export function useRecordSentence(): (record: AuditRecord) => { text: string; about: string } {
  const t = useChangesTexts();
  const actionTexts = useActionTexts();
  const nameOf = useMemberName();
  return ({ kind, op, path, members, undoes, outcome }) => {
    const about = path ?? members.map(nameOf).join(', ');
    const isUndo = kind === 'write' && undoes !== null;
    const action = isUndo ? { op: 'undo', about: op } : { op, about };
    const text =
      outcome !== 'ok' && kind !== 'job'
        ? t('attempt', { op })
        : isReadOnlyJob(op)
          ? `${op} \0`
          : actionSentence({ what: 'controlled', ...action }, actionTexts, kind === 'job');
    return { text, about };
  };
}

export function Sentence({ record }: { readonly record: AuditRecord }) {
  const { text, about } = useRecordSentence()(record);
  const { op } = record;
  const isText = op === 'mute' || op === 'unmute' || /^(role|maintenance) /.test(op);
  const [before, after] = text.split('\0');
  return (
    <>
      {before}
      {after === undefined ? null : (
        <span className="mono">{isText ? escapeInvisible(about) : <ZnodeName of={about} />}</span>
      )}
      {after}
    </>
  );
}

/** Returns why the user cannot undo the action of a record; null if they can. */
export function useUndoDisabledReason(record: AuditRecord | undefined): string | null {
  const paths = record?.kind === 'write' && record.path !== null ? [record.path] : [];
  return useWriteDisabledReason(record?.op === 'setQuota' ? 'maintain' : 'edit', ...paths);
}

/** Outcome of an operation; unknown if its end was not recorded. */
export function Outcome({ record: { outcome, isRunning, isUndone } }: { readonly record: AuditRecord }) {
  const t = useChangesTexts();
  if (isRunning) return t('outcome.running');
  if (isUndone) return t('outcome.undone');
  if (outcome === 'ok') return <Status level="ok">{t('outcome.ok')}</Status>;
  if (outcome === 'cancelled' || outcome === 'rejected' || outcome === 'failed' || outcome === 'interrupted')
    return <Status level={outcome === 'failed' ? 'now' : 'soon'}>{t(`outcome.${outcome}`)}</Status>;
  if (outcome === 'PARTLY_DONE') return <Status level="soon">{t('outcome.partly')}</Status>;
  if (outcome === null) return <Status level="unknown">{t('outcome.unknown')}</Status>;
  return <Status level="now">{outcome}</Status>;
}
