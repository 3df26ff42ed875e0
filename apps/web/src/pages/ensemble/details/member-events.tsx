import type { ActivityEntry } from '@vivarium/contract';
import { keyOfEntry, timeOf } from '../../../shared/activity/entry-key.ts';
import type { SingleEntry } from '../../../shared/activity/entry-line.ts';
import { EventSummary } from '../../../shared/activity/latest-list.tsx';
import { useLatestEvents } from '../../../shared/activity/use-latest-events.ts';
import { formatMonthDay, formatTime, formatTimestamp } from '../../../shared/i18n/format.ts';
import { ErrorNote } from '../../../shared/ui/notes/fault-note.tsx';
import { useEnsembleTexts } from '../en.ts';
import css from './details.module.css';

/** Activity has the older ones. */
const EVENTS_MAX = 20;

/** Formats a time, with its date unless that is today. */
export function recentTime(atMs: number): string {
  const day = formatMonthDay(atMs);
  return day === formatMonthDay(Date.now()) ? formatTime(atMs) : `${day} ${formatTime(atMs, 'minutes')}`;
}

/** Whether an entry is about a member. One entry can name several, separated by commas. */
function isAbout(entry: ActivityEntry, name: string): entry is SingleEntry {
  const includes = (names: string | null): boolean => names?.split(', ').includes(name) === true;
  if (entry.kind === 'alert') return includes(entry.alert.about);
  if (entry.kind !== 'event' || 'path' in entry.facts) return false;
  const { facts } = entry;
  if (facts.what === 'controlled') return includes(facts.about);
  if (facts.what === 'clientsCounted') return facts.recovery.members.includes(name);
  return ('name' in facts && includes(facts.name)) || (facts.what === 'elected' && facts.from === name);
}

/** Lists a member's latest elections, outages and alerts, newest first. */
export function MemberEvents({ name }: { readonly name: string }) {
  const t = useEnsembleTexts();
  const { data, error, isFromEarlierVisit } = useLatestEvents({ level: 'important' });
  const own = data?.entries.filter((entry) => isAbout(entry, name)).slice(0, EVENTS_MAX);
  const entries = own?.length === 0 && isFromEarlierVisit ? undefined : own;
  return (
    <>
      <h3>{t('events')}</h3>
      <ErrorNote error={error} />
      {entries === undefined && error === null ? <p className="soft">{t('events.loading')}</p> : null}
      {entries?.length === 0 ? (
        <p className="soft">{t(data?.more ? 'events.older' : 'events.none')}</p>
      ) : null}
      {entries === undefined || entries.length === 0 ? null : (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
        <ul className={css.events} tabIndex={0} aria-label={t('events')}>
          {entries.map((entry) => (
            <li key={keyOfEntry(entry)}>
              <span className="mono soft" title={formatTimestamp(timeOf(entry))}>
                {recentTime(timeOf(entry))}
              </span>
              <EventSummary entry={entry} />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
