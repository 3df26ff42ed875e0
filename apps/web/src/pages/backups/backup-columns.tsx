import { Link } from '@tanstack/react-router';
import { type BackupView, backupMoment } from '@vivarium/contract';
import { Check, Equal, EqualApproximately, Lock, Pin, TriangleAlert } from 'lucide-react';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatBytes } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { buttonLook } from '../../shared/ui/button.tsx';
import type { Column } from '../../shared/ui/table/table.tsx';
import { here } from '../../shared/wire/address.ts';
import { useBackupTexts } from './en.ts';
import css from './list.module.css';
import { minuteText, useBackupWords } from './use-backup-words.ts';

const ICON = { size: 13, strokeWidth: 1.75, 'aria-hidden': true } as const;
const TREE = { to: '/c/$conn/tree', params: { conn: here } } as const;

/** Returns the columns of the list of backups. The Tab key reaches only the actions of the selected backup. */
export function useBackupColumns(
  selectedId: string | undefined,
  onSelect: (id: string) => void,
  onRestore: (backup: BackupView) => void,
): Column<BackupView>[] {
  const t = useBackupTexts();
  const tt = useTranslate();
  const local = useLocalText();
  const { source } = useBackupWords();
  const verdictOf = ({ problem, treeChange, transactions }: BackupView) => {
    const flaw = problem ?? treeChange?.problem ?? transactions?.problem;
    return flaw == null ? t('verified') : local(flaw.title);
  };
  const actions = (backup: BackupView) => {
    const at = backupMoment(backup.id);
    const isSelected = backup.id === selectedId;
    const look = { className: buttonLook(isSelected ? 'plain' : 'quiet'), tabIndex: isSelected ? 0 : -1 };
    if (backup.state === 'damaged')
      return isSelected ? null : (
        <button type="button" {...look} onClick={() => onSelect(backup.id)}>
          {t('showError')}
        </button>
      );
    const restore = (
      <button type="button" {...look} onClick={() => onRestore(backup)}>
        {t('restore')}
      </button>
    );
    // This server has no secret key, so it cannot show an encrypted tree.
    if (backup.isEncrypted === true) return restore;
    return (
      <>
        <Link {...TREE} {...look} search={{ at }}>
          {t('open')}
        </Link>
        <Link {...TREE} {...look} search={{ at, only: 'differences' }}>
          {t('compare')}
        </Link>
        {restore}
      </>
    );
  };
  return [
    {
      head: t('column.time'),
      look: 'mono',
      value: ({ atMs }) => atMs,
      cell: ({ atMs, isPinned, isEncrypted }) => (
        <span className={css.mark}>
          {minuteText(atMs)}
          {isEncrypted ? <Lock size={13} strokeWidth={1.75} role="img" aria-label={t('encrypted')} /> : null}
          {isPinned ? <Pin size={13} strokeWidth={1.75} role="img" aria-label={t('pinned')} /> : null}
        </span>
      ),
    },
    {
      head: t('column.zxid'),
      look: 'mono',
      hideBelow: 880,
      cell: ({ zxid, isExact }) => (isExact ? zxid : `≥${zxid}`),
    },
    {
      head: t('column.size'),
      look: 'number',
      value: ({ bytes }) => bytes,
      cell: ({ bytes }) => formatBytes(bytes, tt),
    },
    {
      head: t('column.verified'),
      value: verdictOf,
      cell: (backup) => {
        const isSound =
          backup.state === 'verified' &&
          backup.treeChange === undefined &&
          backup.transactions?.problem == null;
        const look = isSound ? 'verified' : backup.state === 'damaged' ? 'damaged' : 'incomplete';
        return (
          <span className={css.mark} data-state={look}>
            {isSound ? <Check {...ICON} /> : <TriangleAlert {...ICON} />}
            {verdictOf(backup)}
          </span>
        );
      },
    },
    {
      head: t('column.source'),
      value: source,
      cell: (backup) => (
        <span className={css.mark} data-state={backup.isExact ? 'verified' : 'incomplete'}>
          {backup.isExact ? <Equal {...ICON} /> : <EqualApproximately {...ICON} />}
          {source(backup)}
        </span>
      ),
    },
    { head: t('column.actions'), isHeadUnseen: true, className: css.actions, cell: actions },
  ];
}
