import type { ActivityEntry, ActivityKind, ActivityPage } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { keyOfEntry, timeOf } from '../../shared/activity/entry-key.ts';
import {
  type EntryLine,
  type EntryTexts,
  entryLine,
  isLoss,
  type SingleEntry,
} from '../../shared/activity/entry-line.ts';
import { EntryText } from '../../shared/activity/entry-text.tsx';
import { useEntryTexts } from '../../shared/activity/use-entry-texts.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { isQuorumLost, useStream } from '../../shared/stores/stream-store.ts';
import { PageHeading } from '../../shared/ui/page-heading.tsx';
import css from './activity.module.css';

/** Maximum number of entries that the heading mentions. */
const SAID_MAX = 2;
/** The live range ends in the future, so a gap that is still open ends up to this much before it, ms. */
const AHEAD_MS = 30_000;

interface HeadingProps {
  readonly page: ActivityPage | undefined;
  /** Whether the latest request failed. `page` is then missing or outdated. */
  readonly hasFailed?: boolean;
  readonly isLive: boolean;
  readonly isFiltered: boolean;
  /** Whether the filters ask for a client, which a watch does not know. */
  readonly isByAuthor?: boolean;
  readonly kind?: ActivityKind | undefined;
}

/** Page heading that summarises the most serious entries in one sentence. */
export function Heading({
  page,
  hasFailed = false,
  isLive,
  isFiltered,
  isByAuthor = false,
  kind,
}: HeadingProps) {
  const texts = useEntryTexts();
  const isLost = useStream(isQuorumLost);
  const verdict = useStream(({ ensemble }) => ensemble?.standing.verdict.kind);
  if (isLost) return <PageHeading />;
  const { at } = texts;
  const serious = seriousFirst(page?.entries ?? []);
  // Deduplicate, because the same event can happen to the same client several times.
  const said = new Map<string, { readonly entry: SingleEntry; readonly line: EntryLine }>();
  for (const entry of serious) {
    if (said.size === SAID_MAX) break;
    const line = entryLine(entry, texts);
    // Mention only the latest election; otherwise earlier leaders would read like current leaders too.
    const isElection = entry.kind === 'event' && entry.facts.what === 'elected';
    const sentence = isElection ? 'elected' : line.text + line.name;
    if (!said.has(sentence)) said.set(sentence, { entry, line });
  }
  const lines = [...said.values()].sort((a, b) => timeOf(a.entry) - timeOf(b.entry));
  // An outage that began before Vivarium did has no entry.
  const isOut = verdict === 'electing' || verdict === 'unreachable' || verdict === 'split';
  if (isLive && isOut && lines.length === 0) return <PageHeading />;
  const text = (): ReactNode => {
    if (lines.length > 0)
      return lines.map(({ entry, line }) => (
        <span key={keyOfEntry(entry)}>
          <EntryText line={line} />
          {at('stop')}
        </span>
      ));
    if (hasFailed) return at('failed');
    return page === undefined
      ? at('reading')
      : quietText(page, { isLive, isFiltered, isByAuthor, kind }, texts);
  };
  return (
    <div className={`heading ${css.heading}`}>
      <h1 data-testid="activity-heading">{text()}</h1>
    </div>
  );
}

/** Returns the heading for a page without a serious entry. It says only what was recorded, not what happened. */
function quietText(
  { fromMs, toMs, watchedFromMs = 0, writesBy, counts, keptFromMs, entries }: ActivityPage,
  shown: Pick<HeadingProps, 'isLive' | 'isFiltered' | 'isByAuthor' | 'kind'>,
  { at }: EntryTexts,
): string {
  const untilMs = shown.isLive ? toMs - AHEAD_MS : toMs;
  const isInGap =
    counts.writes === 0 &&
    entries.some((each) => each.kind === 'gap' && each.fromMs <= fromMs && each.atMs >= untilMs);
  if (isInGap || toMs < (keptFromMs ?? 0)) return at('unwatched');
  if (shown.kind === 'applications') return at('found.changes', { n: counts.applications });
  if (shown.isFiltered) {
    if (writesBy === 'count') return at('found.counted');
    return writesBy === 'watch' && shown.isByAuthor
      ? at('found.noAuthors')
      : at('found', { n: counts.writes });
  }
  if (shown.kind !== undefined) return at('found.kind');
  if (counts.alerts > 0) return at('alerts', { n: counts.alerts });
  if (writesBy === 'watch' && counts.writes > 0) return at('changes', { n: counts.writes });
  const quiet = !shown.isLive
    ? at('quiet', { from: formatTime(Math.max(fromMs, keptFromMs ?? 0)), to: formatTime(toMs) })
    : watchedFromMs > fromMs
      ? at('quiet.since', { from: formatTime(watchedFromMs) })
      : at('quiet.live');
  return counts.writes > 0 ? at('quiet.writes', { quiet }) : quiet;
}

/** Returns the entries that the heading may mention, the most serious first. */
export function seriousFirst(entries: readonly ActivityEntry[]): SingleEntry[] {
  return entries
    .flatMap((entry) => (rankOf(entry) === null ? [] : [entry as SingleEntry]))
    .sort((a, b) => (rankOf(a) ?? 0) - (rankOf(b) ?? 0) || timeOf(b) - timeOf(a));
}

/** Returns an entry's priority for the heading, 0 being highest; null if the heading ignores it. */
function rankOf(entry: ActivityEntry): number | null {
  if (entry.kind === 'write') {
    const { op, removed, unasked } = entry.write;
    if (op === 'delete' && removed > 0) return 1;
    if (op === 'closeSession' && unasked) return 4;
    return entry.reason === 'filter' ? null : 5;
  }
  // A change says in the application's words what the end of its session means, so it comes before that.
  if (entry.kind === 'application') return isLoss(entry) || entry.what === 'leader' ? 3.5 : null;
  if (entry.kind !== 'event') return null;
  const { what } = entry.facts;
  if (what === 'subtreeDeleted') return 1;
  if ('path' in entry.facts && entry.who === null) return null;
  return what === 'quorumLost' || what === 'treeLost'
    ? 0
    : what === 'elected'
      ? 2
      : what === 'memberDown'
        ? 3
        : 4;
}
