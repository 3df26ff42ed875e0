import type { BackupView } from '@vivarium/contract';
import { Lock, Pin } from 'lucide-react';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatBytes, formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Status, StatusIcon } from '../../shared/ui/notes/status.tsx';
import type { Column } from '../../shared/ui/table/table.tsx';
import css from './backups.module.css';
import { useBackupTexts } from './en.ts';
import { useBackupLabels } from './use-backup-labels.ts';

/** Returns the columns of the list of backups. The Tab key skips their buttons, which the details repeat. */
export function useBackupColumns(
  selectedId: string | undefined,
  onSelect: (id: string) => void,
  onRestore: (backup: BackupView) => void,
): Column<BackupView>[] {
  const t = useBackupTexts();
  const tCommon = useTranslate();
  const local = useLocalText();
  const { source } = useBackupLabels();
  const verdictOf = ({ problem, treeChange, transactions }: BackupView) => {
    const flaw = problem ?? treeChange?.problem ?? transactions?.problem;
    return flaw == null ? t('verified') : local(flaw.title);
  };
  const action = (backup: BackupView) => {
    if (backup.id === selectedId) return null;
    const isDamaged = backup.state === 'damaged';
    return (
      <Button
        variant="quiet"
        tabIndex={-1}
        onClick={() => (isDamaged ? onSelect(backup.id) : onRestore(backup))}
      >
        {t(isDamaged ? 'showError' : 'restore')}
      </Button>
    );
  };
  return [
    {
      head: t('column.time'),
      variant: 'mono',
      value: ({ atMs }) => atMs,
      cell: ({ atMs, isPinned, isEncrypted }) => (
        <span className="row">
          {formatTimestamp(atMs)}
          {isEncrypted ? <Lock size={13} role="img" aria-label={t('encrypted')} /> : null}
          {isPinned ? <Pin size={13} role="img" aria-label={t('pinned')} /> : null}
        </span>
      ),
    },
    {
      head: t('column.zxid'),
      variant: 'mono',
      hideBelow: 880,
      cell: ({ zxid, isExact }) => (isExact ? zxid : `≥${zxid}`),
    },
    {
      head: t('column.size'),
      variant: 'number',
      value: ({ bytes }) => bytes,
      cell: ({ bytes }) => formatBytes(bytes, tCommon),
    },
    {
      head: t('column.verified'),
      value: verdictOf,
      fit: 'wrap',
      cell: (backup) => {
        const isSound =
          backup.state === 'verified' &&
          backup.treeChange === undefined &&
          backup.transactions?.problem == null;
        const level = isSound ? 'ok' : backup.state === 'damaged' ? 'now' : 'soon';
        return <Status level={level}>{verdictOf(backup)}</Status>;
      },
    },
    {
      head: t('column.source'),
      value: source,
      cell: (backup) => (
        <span className="row">
          {source(backup)}
          {backup.isExact ? null : <StatusIcon level="soon" label={t('fuzzy')} />}
        </span>
      ),
    },
    { head: t('column.actions'), isHeadUnseen: true, className: css.actions, cell: action },
  ];
}
