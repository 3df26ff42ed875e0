import type { BackupsView, BackupView } from '@vivarium/contract';
import { Archive } from 'lucide-react';
import { Fragment, type ReactNode, useRef, useState } from 'react';
import { Copyable } from '../../shared/health/finding-parts.tsx';
import { formatBytes } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Button } from '../../shared/ui/button.tsx';
import { useListKeys } from '../../shared/ui/list-keys.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { BackupRow } from './backup-row.tsx';
import { groupByTier } from './backup-state.ts';
import { useBackupTexts } from './en.ts';
import css from './list.module.css';
import { MomentChooser } from './moment-chooser.tsx';
import { RestoreChoice } from './restore-choice.tsx';
import { useBackupWords } from './use-backup-words.ts';

const NO_SEARCH = { current: null };
const COLUMNS = ['time', 'zxid', 'size', 'verified', 'source'] as const;
const PAGE_ROWS = 100;

interface TableProps {
  readonly view: BackupsView;
  readonly selectedId: string | undefined;
  /** Shown below the selected row. */
  readonly details: ReactNode;
  readonly onSelect: (id: string) => void;
}

export function ListPane({ onSchedule, ...table }: TableProps & { readonly onSchedule: () => void }) {
  const t = useBackupTexts();
  const tt = useTranslate();
  const { backups, storeProblem, schedule } = table.view;
  const totals = t('totals', {
    n: backups.length,
    verified: backups.filter(({ state }) => state === 'verified').length,
    size: formatBytes(
      backups.reduce((sum, { bytes }) => sum + bytes, 0),
      tt,
    ),
  });
  return (
    <Pane title={tt('nav.backups')} caption={backups.length > 0 && totals} className={css.pane}>
      {backups.length > 0 ? (
        <Table {...table} />
      ) : (
        <div className={css.empty}>
          <Archive size={28} strokeWidth={1.25} aria-hidden="true" />
          <p>{t(storeProblem === null ? 'empty' : 'empty.unknown')}</p>
          {storeProblem === null && schedule === null ? (
            <Button onClick={onSchedule}>{t('schedule.set')}</Button>
          ) : null}
        </div>
      )}
      <div className={css.foot}>
        <MomentChooser />
        <div>
          <span>{t('elsewhere')}</span>
          <Copyable text="vivarium open DIR" />
        </div>
      </div>
    </Pane>
  );
}

function Table({ view, selectedId, details, onSelect }: TableProps) {
  const t = useBackupTexts();
  const { period } = useBackupWords();
  const table = useRef<HTMLTableElement>(null);
  useListKeys(NO_SEARCH, table);
  const [restoring, setRestoring] = useState<BackupView | null>(null);
  const [rowsMax, setRowsMax] = useState(PAGE_ROWS);
  /** Time of the newest backup when the pointer entered. Newer ones are held back, so that no row moves. */
  const [heldAtMs, setHeldAtMs] = useState(Number.POSITIVE_INFINITY);
  const { backups, retention } = view;
  const listed = backups.filter(({ atMs }) => atMs <= heldAtMs);
  const shown = listed.filter(({ id }, at) => at < rowsMax || id === selectedId);
  const held = backups.length - listed.length;
  const groups = retention === null ? [{ tier: null, backups: shown }] : groupByTier(shown);
  return (
    <>
      <table
        ref={table}
        className={css.table}
        onPointerEnter={() => setHeldAtMs(backups[0]?.atMs ?? 0)}
        onPointerLeave={() => setHeldAtMs(Number.POSITIVE_INFINITY)}
      >
        <thead>
          <tr>
            {COLUMNS.map((column) => (
              <th key={column} scope="col" data-column={column}>
                {t(`column.${column}`)}
              </th>
            ))}
            <th scope="col" data-column="actions">
              {held > 0 ? t('newAbove', { n: held }) : <span className="unseen">{t('column.actions')}</span>}
            </th>
          </tr>
        </thead>
        {groups.map(({ tier, backups: rows }) => (
          <tbody key={tier}>
            {tier === null || retention === null ? null : (
              <tr className={css.tier}>
                <th scope="rowgroup" colSpan={COLUMNS.length + 1}>
                  <strong>{t(`tier.${tier}`)}</strong>{' '}
                  {tier === 'older'
                    ? t('tier.olderWhy')
                    : t('tier.kept', { span: period(retention[`${tier}Ms`]) })}
                </th>
              </tr>
            )}
            {rows.map((backup) => (
              <Fragment key={backup.id}>
                <BackupRow
                  backup={backup}
                  isSelected={backup.id === selectedId}
                  onSelect={() => onSelect(backup.id)}
                  onRestore={() => setRestoring(backup)}
                />
                {backup.id === selectedId && details ? (
                  <tr className={css.details}>
                    <td colSpan={COLUMNS.length + 1}>{details}</td>
                  </tr>
                ) : null}
              </Fragment>
            ))}
          </tbody>
        ))}
      </table>
      {shown.length < listed.length ? (
        <Button className={css.more} onClick={() => setRowsMax(rowsMax + PAGE_ROWS)}>
          {t('more', { n: listed.length - shown.length })}
        </Button>
      ) : null}
      {restoring === null ? null : (
        <RestoreChoice backup={restoring} view={view} onClose={() => setRestoring(null)} />
      )}
    </>
  );
}
