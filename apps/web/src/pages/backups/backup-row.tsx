import { Link } from '@tanstack/react-router';
import { type BackupView, backupMoment } from '@vivarium/contract';
import { Check, Equal, EqualApproximately, Pin, TriangleAlert } from 'lucide-react';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatBytes } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { ROW_MARK } from '../../shared/ui/list-keys.ts';
import { here } from '../../shared/wire/address.ts';
import { useBackupTexts } from './en.ts';
import css from './list.module.css';
import { minuteText, useBackupWords } from './use-backup-words.ts';

const ICON = { size: 13, strokeWidth: 1.75, 'aria-hidden': true } as const;
const TREE = { to: '/c/$conn/tree', params: { conn: here } } as const;

interface BackupRowProps {
  readonly backup: BackupView;
  readonly isSelected: boolean;
  readonly onSelect: () => void;
  readonly onRestore: () => void;
}

/** One backup. The arrow keys choose a row, and Tab reaches the actions of the selected one. */
export function BackupRow({ backup, isSelected, onSelect, onRestore }: BackupRowProps) {
  const t = useBackupTexts();
  const tt = useTranslate();
  const local = useLocalText();
  const { id, atMs, zxid, isExact, problem, state } = backup;
  const at = backupMoment(id);
  const tabIndex = isSelected ? undefined : -1;
  return (
    <tr className={css.row} data-backup={id} data-selected={isSelected}>
      <th scope="row" data-column="time">
        <button
          type="button"
          className="mono"
          aria-pressed={isSelected}
          tabIndex={tabIndex}
          onClick={onSelect}
          onFocus={({ target }) => target.matches(':focus-visible') && onSelect()}
          {...ROW_MARK}
        >
          {minuteText(atMs)}
          {backup.isPinned ? <Pin size={13} strokeWidth={1.75} role="img" aria-label={t('pinned')} /> : null}
        </button>
      </th>
      <td data-column="zxid" className="mono">
        {isExact ? zxid : `≥${zxid}`}
      </td>
      <td data-column="size" className="mono">
        {formatBytes(backup.bytes, tt)}
      </td>
      <td data-column="verified">
        <span className={css.mark} data-state={state}>
          {state === 'verified' ? <Check {...ICON} /> : <TriangleAlert {...ICON} />}
          {problem === null ? t('verified') : local(problem.title)}
        </span>
      </td>
      <td data-column="source">
        <SourceMark {...backup} />
      </td>
      <td data-column="actions">
        {state === 'damaged' ? (
          <button type="button" tabIndex={-1} hidden={isSelected} onClick={onSelect}>
            {t('showError')}
          </button>
        ) : (
          <>
            <Link {...TREE} search={{ at }} tabIndex={tabIndex}>
              {t('open')}
            </Link>
            <Link {...TREE} search={{ at, only: 'differences' }} tabIndex={tabIndex}>
              {t('compare')}
            </Link>
            <button type="button" tabIndex={tabIndex} onClick={onRestore}>
              {t('restore')}
            </button>
          </>
        )}
      </td>
    </tr>
  );
}

function SourceMark(backup: Pick<BackupView, 'source' | 'isExact'>) {
  const { source } = useBackupWords();
  return (
    <span className={css.mark} data-state={backup.isExact ? 'verified' : 'incomplete'}>
      {backup.isExact ? <Equal {...ICON} /> : <EqualApproximately {...ICON} />}
      {source(backup)}
    </span>
  );
}
