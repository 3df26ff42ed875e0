import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { AuditRecord } from '@vivarium/contract';
import { isReadOnlyJob } from '@vivarium/contract';
import { type ReactNode, useState } from 'react';
import { auditedDataQuery } from '../../shared/api/history.ts';
import { formatStamp } from '../../shared/i18n/format.ts';
import { UndoDialog } from '../../shared/jobs/undo-dialog.tsx';
import { visible } from '../../shared/path.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { useWriteBlock } from '../../shared/stores/write-block.ts';
import { Button } from '../../shared/ui/button.tsx';
import { Diff } from '../../shared/ui/diff.tsx';
import { Fact } from '../../shared/ui/facts.tsx';
import { Details } from '../../shared/ui/list-page.tsx';
import { ZnodeLink } from '../../shared/ui/znode-link.tsx';
import { here } from '../../shared/wire/address.ts';
import { textOfBytes } from '../../shared/wire/bytes.ts';
import css from './audit.module.css';
import { Outcome } from './audit-table.tsx';
import { useAuditTexts } from './en.ts';

export interface RecordPaneProps {
  readonly record: AuditRecord;
}

/** Shows a record in full and offers to undo it. */
export function RecordPane({ record, onClose }: RecordPaneProps & { readonly onClose: () => void }) {
  const at = useAuditTexts();
  const block = useWriteBlock(
    record.op === 'setQuota' ? 'maintain' : 'edit',
    ...(record.kind === 'write' && record.path !== null ? [record.path] : []),
  );
  // Keep the id, so that the dialog can show the outcome after the record has lost its undo.
  const [undoId, setUndoId] = useState<string | null>(null);
  const isData = record.kind === 'write' && (record.oldSha256 !== null || record.newSha256 !== null);
  return (
    <Details title={at('record', { seq: record.seq })} label={at('detail')} onClose={onClose}>
      <Facts record={record} />
      {isData ? <Change key={record.seq} record={record} /> : null}
      {record.undo === null ? (
        record.kind === 'write' || (record.kind === 'job' && !isReadOnlyJob(record.op)) ? (
          <p className="note">{at('noUndo')}</p>
        ) : null
      ) : (
        <div className={css.acts}>
          <Button block={block} onClick={() => setUndoId(record.undo)}>
            {at('undo')}
          </Button>
          {block === null ? null : <span className="soft">{block}</span>}
        </div>
      )}
      {undoId === null ? null : <UndoDialog id={undoId} onClose={() => setUndoId(null)} />}
    </Details>
  );
}

function Facts({ record }: { readonly record: AuditRecord }) {
  const at = useAuditTexts();
  const nameOf = useMemberName();
  const { path, kind, job } = record;
  const isPath = path?.startsWith('/') === true && kind !== 'guard';
  const where = isPath ? <ZnodeLink path={path}>{visible(path)}</ZnodeLink> : path && visible(path);
  const jobLink = job && (
    <Link to="/c/$conn/jobs/$id" params={{ conn: here, id: job }}>
      {job}
    </Link>
  );
  const rows: readonly (readonly [string, ReactNode])[] = [
    [at('where'), where],
    [at('when'), formatStamp(Date.parse(record.at))],
    [at('what'), record.op],
    [at('actor'), record.who],
    [at('address'), record.from],
    [at('connection'), record.connection],
    [at('members'), record.members.length === 0 ? null : record.members.map(nameOf).join(', ')],
    [at('version'), record.expectsVersion === null ? null : String(record.expectsVersion)],
    [at('reason'), record.reason],
    [at('ticket'), record.ticket],
    [at('undoes'), record.undoes],
    [at('oldHash'), record.oldSha256],
    [at('newHash'), record.newSha256],
    ['SHA-256', record.isMasked ? at('masked') : null],
    [at('job'), jobLink],
  ];
  return (
    <dl className={css.facts}>
      <Fact name={at('outcome')}>
        <Outcome record={record} />
      </Fact>
      {rows.map(([label, value]) =>
        value === null ? null : (
          <div key={label}>
            <dt>{label}</dt>
            <dd className="mono">{value}</dd>
          </div>
        ),
      )}
    </dl>
  );
}

/**
 * Shows a znode's data before and after a write. The audit log stores only hashes of the data, so the data itself comes
 * from the znode's history.
 */
function Change({ record }: { readonly record: AuditRecord }) {
  const at = useAuditTexts();
  const { data, isPending } = useQuery(auditedDataQuery(record));
  const wantsBefore = record.oldSha256 !== null;
  const wantsAfter = record.newSha256 !== null;
  const before = wantsBefore ? (data?.before ?? null) : new Uint8Array();
  const after = wantsAfter ? (data?.after ?? null) : new Uint8Array();
  const isKept = before !== null && after !== null;
  const texts = isKept ? [textOfBytes(before), textOfBytes(after)] : [];
  const [beforeText, afterText] = texts;
  return (
    <div className={css.change} data-testid="audit-diff">
      <h3>{at('diff')}</h3>
      {isPending ? (
        <p className="soft">{at('lookup')}</p>
      ) : !isKept ? (
        <p className="soft">{at('notKept')}</p>
      ) : typeof beforeText !== 'string' || typeof afterText !== 'string' ? (
        <p className="soft">{at('binary')}</p>
      ) : (
        <>
          <p className="soft">{at('kept')}</p>
          <Diff before={beforeText} after={afterText} beforeLabel={at('before')} afterLabel={at('after')} />
        </>
      )}
    </div>
  );
}
