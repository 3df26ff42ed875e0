import type { BackupsView, BackupView } from '@vivarium/contract';
import { type ReactNode, useState } from 'react';
import { Copyable } from '../../shared/health/finding-parts.tsx';
import { formatBytes } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { EmptyState } from '../../shared/ui/layout/empty-state.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { useBackupColumns } from './backup-columns.tsx';
import { groupByTier } from './backup-state.ts';
import css from './backups.module.css';
import { useBackupTexts } from './en.ts';
import { MomentChooser } from './moment-chooser.tsx';
import { useBackupLabels } from './use-backup-labels.ts';

const PAGE_ROWS = 100;

interface TableProps {
  readonly view: BackupsView;
  readonly selectedId: string | undefined;
  readonly onSelect: (id: string) => void;
  readonly onRestore: (backup: BackupView) => void;
}

export function ListPane({ start, ...table }: TableProps & { readonly start: ReactNode }) {
  const t = useBackupTexts();
  const tCommon = useTranslate();
  const { backups, storeProblem, leftOut } = table.view;
  const isListWhole = storeProblem === null && leftOut === undefined;
  const totals = t('totals', {
    n: backups.length,
    verified: backups.filter(({ state }) => state === 'verified').length,
    size: formatBytes(
      backups.reduce((sum, { bytes }) => sum + bytes, 0),
      tCommon,
    ),
  });
  return (
    <Pane title={tCommon('nav.backups')} caption={totals} head={backups.length > 0 ? undefined : null}>
      {backups.length > 0 ? (
        <BackupTable {...table} />
      ) : (
        <EmptyState title={t(isListWhole ? 'head.none' : 'empty.unknown')} action={start}>
          {t('empty')}
        </EmptyState>
      )}
      <div className={css.foot}>
        <MomentChooser />
        <div className="row">
          <span className="label">{t('elsewhere')}</span>
          <Copyable text="vivarium open DIR" />
        </div>
      </div>
    </Pane>
  );
}

function BackupTable({ view, selectedId, onSelect, onRestore }: TableProps) {
  const t = useBackupTexts();
  const tCommon = useTranslate();
  const { period } = useBackupLabels();
  const [rowsMax, setRowsMax] = useState(PAGE_ROWS);
  const { backups, retention } = view;
  const columns = useBackupColumns(selectedId, onSelect, onRestore);
  const groups =
    retention === null
      ? [{ key: '', rows: backups }]
      : groupByTier(backups).map(({ tier, backups: rows }) => {
          const retained =
            tier === 'older' ? t('tier.olderWhy') : t('tier.kept', { span: period(retention[`${tier}Ms`]) });
          const content = (
            <>
              <strong>{t(`tier.${tier}`)}</strong> <span className="soft">{retained}</span>
            </>
          );
          return { key: tier, rows, head: { content } };
        });
  // A link may select a backup far down the list.
  const limit = Math.max(
    rowsMax,
    ...groups.map(({ rows }) => rows.findIndex(({ id }) => id === selectedId) + 1),
  );
  const left = groups.reduce((sum, { rows }) => sum + Math.max(0, rows.length - limit), 0);
  return (
    <Table
      label={tCommon('nav.backups')}
      groups={groups}
      columns={columns}
      limit={limit}
      rowKey={({ id }) => id}
      rowData={({ id }) => ({ 'data-backup': id })}
      current={selectedId}
      isStacked
      onOpen={({ id }) => onSelect(id)}
      end={
        left > 0 && <Button onClick={() => setRowsMax(limit + PAGE_ROWS)}>{t('more', { n: left })}</Button>
      }
    />
  );
}
