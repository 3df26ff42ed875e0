import { useQuery } from '@tanstack/react-query';
import { type BackupView, backupMoment, type NodeView } from '@vivarium/contract';
import { ChevronDown, ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { backedUpNodeQuery, backupsQuery } from '../../../../shared/api/backups.ts';
import { formatTimestamp } from '../../../../shared/i18n/format.ts';
import { useRightDisabledReason } from '../../../../shared/stores/disabled-reason.ts';
import { useStream } from '../../../../shared/stores/stream-store.ts';
import { Button } from '../../../../shared/ui/controls/button.tsx';
import { ErrorNote } from '../../../../shared/ui/notes/fault-note.tsx';
import { useTreeParams } from '../../../../shared/url/use-tree-params.ts';
import { DataDiff } from '../../../../shared/values/data-diff.tsx';
import { useNodeTexts } from '../../en.ts';
import css from '../node.module.css';
import { useHistoryTexts } from './en.ts';
import { RestoreButton } from './restore-button.tsx';

/** Number of backups that are listed at first, and that each click adds. */
const PAGE_ROWS = 5;

interface BackupValuesProps {
  readonly node: NodeView;
  readonly canWrite: boolean;
}

/** Whether this server can open a backup, and the znode's data has been written since it began. */
function mayHoldEarlierValue({ state, isEncrypted, zxid, atMs }: BackupView, { stat }: NodeView): boolean {
  const isReadable = (state === 'verified' || state === 'incomplete') && isEncrypted !== true;
  return isReadable && (BigInt(zxid) < BigInt(stat.mzxid) || atMs < stat.mtimeMs);
}

/** Lists the backups that may hold an earlier value of a znode. Each is loaded only when its row is opened. */
export function BackupValues({ node, canWrite }: BackupValuesProps) {
  const t = useHistoryTexts();
  const areRightsKnown = useStream(({ guard }) => guard !== null);
  const mayRead = useRightDisabledReason('backup') === null && areRightsKnown;
  const { data, error } = useQuery({ ...backupsQuery, enabled: mayRead, refetchInterval: false });
  const [open, setOpen] = useState<string | null>(null);
  const [shown, setShown] = useState(PAGE_ROWS);
  if (!mayRead) return null;
  if (error !== null || data?.storeProblem) return <p className="note">{t('backups.unlisted')}</p>;
  const backups = data?.backups.filter((each) => mayHoldEarlierValue(each, node)) ?? [];
  if (backups.length === 0) return null;
  return (
    <ol aria-label={t('backups')}>
      {backups.slice(0, shown).map(({ id, atMs }) => (
        <li key={id}>
          <button
            type="button"
            className={`row ${css.version}`}
            aria-expanded={open === id}
            onClick={() => setOpen(open === id ? null : id)}
          >
            {open === id ? <ChevronDown size={14} /> : <ChevronRight size={14} />}
            <strong>{t('backup')}</strong>
            <span className={css.value} />
            <span className="label">{formatTimestamp(atMs)}</span>
          </button>
          {open === id ? (
            <div className={css.sheet}>
              <BackupValue {...{ node, canWrite, id }} />
            </div>
          ) : null}
        </li>
      ))}
      {backups.length <= shown ? null : (
        <li>
          <Button variant="quiet" onClick={() => setShown(shown + PAGE_ROWS)}>
            {t('backups.more', { n: backups.length - shown })}
          </Button>
        </li>
      )}
    </ol>
  );
}

function BackupValue({ node, canWrite, id }: BackupValuesProps & { readonly id: string }) {
  const t = useHistoryTexts();
  const tNode = useNodeTexts();
  const { go } = useTreeParams();
  const { data: then, error } = useQuery(backedUpNodeQuery(id, node.path));
  if (error !== null) return <ErrorNote error={error} />;
  if (then === undefined) return <p className="soft">{t('backup.loading')}</p>;
  if (then === null) return <p className="soft">{t('backup.missing')}</p>;
  const isMasked = then.isMasked === true || node.isMasked === true;
  return (
    <>
      {isMasked ? (
        <p className="soft">{t('backup.masked')}</p>
      ) : then.data === node.data && then.isNull === node.isNull ? (
        <p className="soft">{t('current')}</p>
      ) : (
        <DataDiff
          before={then.data}
          after={node.data}
          beforeLabel={t('backup.then', { version: then.stat.version })}
          afterLabel={t('backup.now')}
        />
      )}
      <div className={`row ${css.actions}`}>
        <Button variant="quiet" onClick={() => void go({ at: backupMoment(id), tab: 'data' })}>
          {tNode('history.then')}
        </Button>
        {isMasked ? null : (
          <RestoreButton {...{ node, canWrite }} data={then.isNull ? null : then.data}>
            {tNode('history.restore')}
          </RestoreButton>
        )}
      </div>
    </>
  );
}
