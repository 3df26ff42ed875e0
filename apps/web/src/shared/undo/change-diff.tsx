import { useQuery } from '@tanstack/react-query';
import type { AclView, ChangedValues } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { changedValuesQuery, revealValuesMutation } from '../api/undo.ts';
import { useSubmit } from '../api/use-submit.ts';
import { bytesOfBase64, textOfBytes } from '../http/bytes.ts';
import { isMultiline } from '../line-end.ts';
import { escapeInvisible } from '../path.ts';
import { aclText } from '../perms.ts';
import { useRightDisabledReason } from '../stores/disabled-reason.ts';
import { Button } from '../ui/controls/button.tsx';
import { ErrorNote, FaultNote } from '../ui/notes/fault-note.tsx';
import { Diff } from '../ui/text/diff.tsx';
import { LineChange } from '../ui/text/line-change.tsx';
import { DataDiff } from '../values/data-diff.tsx';
import { useUndoTexts } from './en.ts';
import css from './undo.module.css';

const LINE_CHARS_MAX = 2_000;

type ChangedData = NonNullable<ChangedValues['data']>;

interface ChangeDiffProps {
  /** Undo id of a write or a job. */
  readonly id: string;
  readonly path: string;
  /** Shows what an undo of the change would do. */
  readonly isReversed?: boolean;
  /** Shows the change of a one-line text on one line. */
  readonly isCompact?: boolean;
  /** Leaves out the other part of the change. */
  readonly only?: 'data' | 'acl' | undefined;
  /** Returns the buttons for the data. */
  readonly children?: (data: ChangedData | null, isRevealed: boolean) => ReactNode;
}

/** Shows a znode's data and ACL before and after a change that was made through Vivarium. */
export function ChangeDiff({
  id,
  path,
  isReversed = false,
  isCompact = false,
  only,
  children,
}: ChangeDiffProps) {
  const t = useUndoTexts();
  const disabledReason = useRightDisabledReason('reveal');
  const { data: stored, error } = useQuery(changedValuesQuery(id, path));
  const { submit: reveal, data: revealed, fault } = useSubmit(revealValuesMutation);
  const values = revealed ?? stored;
  if (error !== null) return <ErrorNote error={error} />;
  if (values === undefined) return <p className="soft">{t('values.reading')}</p>;
  const data = only === 'acl' ? null : values.data;
  const acl = only === 'data' ? null : values.acl;
  const sides = (before: string, after: string) =>
    isReversed
      ? { before: after, after: before, beforeLabel: t('values.written'), afterLabel: t('values.undone') }
      : { before, after, beforeLabel: t('values.before'), afterLabel: t('values.after') };
  const note = noteOn({ data, acl });
  const lines = isCompact && note === null ? [data?.before, data?.after].flatMap(singleLineOf) : [];
  const [lineBefore, lineAfter] = lines;
  if (lineBefore !== undefined && lineAfter !== undefined)
    return <LineChange {...sides(lineBefore, lineAfter)} />;
  // The row of a znode that is created or deleted says so itself, and needs only the value.
  const isWholeZnode = data?.change === 'created' || data?.change === 'deleted';
  if (isCompact && isWholeZnode && data.withheld === null && note !== 'noAfter') {
    const [line] = singleLineOf(data.before ?? data.after ?? '');
    if (line !== undefined) return <span className="mono soft">{escapeInvisible(line)}</span>;
  }
  return (
    <div className={css.change} data-testid="change-diff">
      {note === null ? null : (
        <p className="soft">
          {t(`values.${note}`)}{' '}
          {note === 'masked' ? (
            <Button disabledReason={disabledReason} onClick={() => void reveal({ id, path })}>
              {t('values.reveal')}
            </Button>
          ) : null}
        </p>
      )}
      <FaultNote fault={fault} />
      {data?.before || data?.after ? <DataDiff {...sides(data.before ?? '', data.after ?? '')} /> : null}
      {acl === null ? null : <Diff {...sides(formatAcl(acl.before), formatAcl(acl.after ?? []))} />}
      {children?.(data, revealed !== undefined)}
    </div>
  );
}

/** Returns the text of a value, if it is one short line. */
function singleLineOf(data: string | null | undefined): string[] {
  const text = data == null ? null : textOfBytes(bytesOfBase64(data));
  return text === null || text.length > LINE_CHARS_MAX || isMultiline(text) ? [] : [text];
}

/** Returns what the diff alone would not say. */
function noteOn({
  data,
  acl,
}: ChangedValues): ChangedData['withheld'] | 'notKept' | 'noAfter' | 'null' | 'empty' | 'deletedEmpty' {
  if (data === null) return acl === null ? 'notKept' : acl.after === undefined ? 'noAfter' : null;
  if (data.withheld !== null) return data.withheld;
  if (data.change === 'deleted') return data.before ? null : 'deletedEmpty';
  if (data.after === undefined) return 'noAfter';
  return data.after === null ? 'null' : data.after === '' ? 'empty' : null;
}

const formatAcl = (acl: readonly AclView[]): string => acl.map((entry) => aclText([entry])).join('\n');
