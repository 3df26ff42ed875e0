import type { ActivityEntry } from '@vivarium/contract';
import { type KeyboardEvent, useRef } from 'react';
import { keyOfEntry, timeOf } from '../../shared/activity/entry-key.ts';
import { entryLine } from '../../shared/activity/entry-line.ts';
import { EventSummary } from '../../shared/activity/latest-list.tsx';
import { useEntryTexts } from '../../shared/activity/use-entry-texts.ts';
import { formatTime, formatTimestamp } from '../../shared/i18n/format.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { allowsLetterShortcuts } from '../../shared/ui/letter-keys.ts';
import { useTableTexts } from '../../shared/ui/table/en.ts';
import { Table } from '../../shared/ui/table/table.tsx';
import css from './activity.module.css';
import { FoldGroups, FoldText } from './fold-row.tsx';
import { useExpandedRows } from './use-expanded-rows.tsx';

export interface ActivityListProps {
  /** Activity entries in display order. */
  readonly entries: readonly ActivityEntry[];
  readonly chosen: string | null;
  readonly areUnfolded: boolean;
  readonly onChoose: (key: string) => void;
  /** Opens the tree as it was just before an entry. */
  readonly onTree: (entry: ActivityEntry) => void;
}

/**
 * List of activity entries. Keys: Up and Down select, Right and Left expand and collapse, Enter opens the entry, T
 * opens the tree as it was before the entry.
 */
export function ActivityList({ entries, chosen, areUnfolded, onChoose, onTree }: ActivityListProps) {
  const texts = useEntryTexts();
  const { at } = texts;
  const t = useTableTexts();
  const folds = useExpandedRows(keyOfEntry, areUnfolded);
  const doers = entries.map((entry) =>
    entry.kind === 'fold' ? entry.clients || '' : entry.kind === 'unseen' ? '' : entryLine(entry, texts).doer,
  );
  const hasDoers = new Set(doers).size > 1 || entries.some(({ kind }) => kind === 'write');
  const keyBefore = useRef('');
  const onKey = (event: KeyboardEvent, entry: ActivityEntry): void => {
    const key = event.ctrlKey || event.metaKey ? '' : event.key.toLowerCase();
    // Ignore T right after G: that sequence is the global shortcut that opens the Tree page.
    if (key === 't' && keyBefore.current !== 'g' && allowsLetterShortcuts(event.target)) {
      event.preventDefault();
      onTree(entry);
    } else folds.onKey(event, entry);
    keyBefore.current = key;
  };
  const when = (entry: ActivityEntry): string => {
    if (entry.kind !== 'fold') return formatTime(timeOf(entry));
    return entry.toMs - entry.fromMs < 1_000 ? '< 1 s' : spanText(entry.toMs - entry.fromMs, at);
  };
  const what = (entry: ActivityEntry) => {
    if (entry.kind === 'unseen') return `${at('unseen', { n: entry.writes })} · ${at('unseen.why')}`;
    if (entry.kind !== 'fold') return <EventSummary entry={entry} />;
    return entry.rows === null ? <FoldText fold={entry} /> : folds.button(entry, <FoldText fold={entry} />);
  };
  return (
    <Table<ActivityEntry>
      label={at('list')}
      testId="activity-list"
      className={css.entries}
      rows={entries}
      rowKey={keyOfEntry}
      rowData={({ kind }) => ({ 'data-kind': kind })}
      current={chosen}
      onOpen={(entry) =>
        entry.kind === 'fold' || entry.kind === 'unseen' ? folds.toggle(entry) : onChoose(keyOfEntry(entry))
      }
      onKey={onKey}
      details={(entry) =>
        entry.kind === 'fold' && entry.rows && folds.isOpen(entry) && <FoldGroups rows={entry.rows} />
      }
      columns={[
        {
          head: t('time'),
          variant: 'number',
          className: css.tight,
          cell: when,
          title: (entry) => formatTimestamp(timeOf(entry)),
        },
        { head: t('event'), fit: 'wrap', cell: what },
        hasDoers && {
          head: at('doer'),
          className: css.doer,
          hideBelow: 520,
          cell: (entry) => <Doer entry={entry} />,
        },
      ]}
    />
  );
}

function Doer({ entry }: { readonly entry: ActivityEntry }) {
  const texts = useEntryTexts();
  if (entry.kind === 'unseen') return null;
  if (entry.kind === 'fold') return entry.clients === 0 ? null : texts.at('clients', { n: entry.clients });
  const { doer, from } = entryLine(entry, texts);
  return (
    <div className="cut" title={`${doer}\n${from}`}>
      {doer}
      <small className="mono cut">{from}</small>
    </div>
  );
}
