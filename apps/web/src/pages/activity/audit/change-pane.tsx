import { Link } from '@tanstack/react-router';
import { type AuditRecord, isReadOnlyJob } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { BreakAtSlashes } from '../../../shared/activity/entry-text.tsx';
import {
  Outcome,
  Sentence,
  useUndoDisabledReason,
} from '../../../shared/activity/feed/audit/change-parts.tsx';
import type { ChangeRow } from '../../../shared/activity/feed/audit/change-rows.ts';
import { useChangesTexts } from '../../../shared/activity/feed/audit/en.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { authorName } from '../../../shared/i18n/author-name.ts';
import { formatTimestamp } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { isHeld, jobTitle } from '../../../shared/jobs/job-labels.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { useMemberName } from '../../../shared/stores/member-names.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Fact, Facts } from '../../../shared/ui/layout/facts.tsx';
import { Details } from '../../../shared/ui/layout/list-page.tsx';
import { ZnodeLink } from '../../../shared/ui/links/znode-link.tsx';
import { ChangeDiff } from '../../../shared/undo/change-diff.tsx';
import css from '../details.module.css';
import { PastTreeLink } from '../past-tree-link.tsx';
import { treeBeforeRow } from '../tree-before.ts';
import { JobDetails } from './job-details.tsx';

const WITH_VALUES: readonly string[] = ['create', 'setData', 'delete', 'setACL'];

interface ChangePaneProps {
  readonly row: ChangeRow;
  /** Whether earlier states of the tree are recorded. */
  readonly hasPast: boolean;
  readonly onUndo: (id: string) => void;
  readonly onClose: () => void;
}

/** Shows a change in full: its difference or its job, its undo, and its audit record. */
export function ChangePane({ row, hasPast, onUndo, onClose }: ChangePaneProps) {
  const { record, job } = row;
  const t = useChangesTexts();
  const tJob = useJobTexts();
  return (
    <Details title={t('detail')} label={t('selected')} onClose={onClose}>
      <div className={`column ${css.change}`}>
        {job && (
          <h3>
            <BreakAtSlashes text={jobTitle(job, tJob)} />
          </h3>
        )}
        <ChangeBody row={row} onUndo={onUndo} />
        {record === undefined || (job && isHeld(job)) ? null : (
          <>
            <h4 className="label">{t('record', { seq: record.seq })}</h4>
            <RecordFacts record={record} />
            <div>{hasPast ? <PastTreeLink tree={treeBeforeRow(row)} /> : null}</div>
          </>
        )}
      </div>
    </Details>
  );
}

/** The job or the difference of a change, with its undo. */
export function ChangeBody({ row: { record, job }, onUndo }: Pick<ChangePaneProps, 'row' | 'onUndo'>) {
  return (
    <>
      {job && <JobDetails job={job} />}
      {record && (job === undefined || record.kind === 'write') ? <Action record={record} /> : null}
      {record && job === undefined ? <Undo record={record} onUndo={onUndo} /> : null}
    </>
  );
}

function Action({ record }: { readonly record: AuditRecord }) {
  const { kind, op, path, job, seq, outcome } = record;
  const mayHaveWritten = outcome === null || outcome === 'ok' || outcome === 'UNKNOWN_OUTCOME';
  return (
    <>
      <h3>
        <Sentence record={record} />
      </h3>
      {kind === 'write' && path !== null && WITH_VALUES.includes(op) && mayHaveWritten ? (
        <ChangeDiff id={job ?? `w${seq}`} path={path} />
      ) : null}
    </>
  );
}

function Undo({ record, onUndo }: Pick<ChangePaneProps, 'onUndo'> & { readonly record: AuditRecord }) {
  const t = useChangesTexts();
  const disabledReason = useUndoDisabledReason(record);
  const { kind, op, job, undo, isUndone } = record;
  if (kind !== 'write' && (kind !== 'job' || isReadOnlyJob(op))) return null;
  if (undo === null) return <p className="soft">{t(isUndone ? 'wasUndone' : 'noUndo')}</p>;
  return (
    <div className="row">
      <Button disabledReason={disabledReason} onClick={() => onUndo(undo)}>
        {t(job === null ? 'undo' : 'undoJob')}
      </Button>
      {disabledReason === null ? null : <span className="soft">{disabledReason}</span>}
    </div>
  );
}

const mono = (value: ReactNode): ReactNode => value && <span className="mono">{value}</span>;

export function RecordFacts({ record }: { readonly record: AuditRecord }) {
  const t = useChangesTexts();
  const tCommon = useTranslate();
  const nameOf = useMemberName();
  const { path, kind, job } = record;
  const isPath = path?.startsWith('/') === true && kind !== 'guard';
  const where = isPath ? (
    <ZnodeLink path={path}>{escapeInvisible(path)}</ZnodeLink>
  ) : (
    path && escapeInvisible(path)
  );
  const jobLink =
    job === null || kind === 'job' ? null : (
      <Link to="/c/$conn/jobs/$id" params={{ conn: currentEnsemble, id: job }}>
        {job}
      </Link>
    );
  const rows: readonly (readonly [string, ReactNode])[] = [
    [t('where'), mono(where)],
    [t('when'), formatTimestamp(Date.parse(record.approvedAt ?? record.at))],
    [t('op'), mono(record.op)],
    [t('actor'), authorName(record.who, tCommon)],
    [t('address'), record.from],
    [t('connection'), record.connection],
    [t('members'), record.members.length === 0 ? null : record.members.map(nameOf).join(', ')],
    [t('version'), record.expectsVersion === null ? null : String(record.expectsVersion)],
    [t('reason'), record.reason],
    [t('ticket'), record.ticket],
    [t('undoes'), record.undoes],
    [t('oldHash'), mono(record.oldSha256)],
    [t('newHash'), mono(record.newSha256)],
    ['SHA-256', record.isMasked ? t('masked') : null],
    [t('job'), jobLink],
  ];
  return (
    <Facts>
      <Fact name={t('outcome')}>
        <Outcome record={record} />
      </Fact>
      {rows.map(([label, value]) =>
        value === null ? null : (
          <Fact key={label} name={label}>
            {value}
          </Fact>
        ),
      )}
    </Facts>
  );
}
