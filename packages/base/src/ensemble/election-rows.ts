import type {
  EnsembleView,
  FailoverSummary,
  MemberOutage,
  OutageList,
  StandingView,
} from '@vivarium/contract';
import { isPartlySeen, startBoundsOf, stateName } from '@vivarium/timeline';
import { causeSentence, recordedNames } from './cause-sentence.ts';
import { formatElapsed } from './elapsed.ts';
import type { HistoryTranslate } from './history-messages.ts';
import type { Translate } from './messages.ts';
import { outageText } from './outage-text.ts';
import { diagramNames, shortenerOf } from './short-names.ts';

/** One line of the list of elections and outages. */
export interface ElectionRow {
  readonly key: number | string;
  /** Whether the key is the ID of an election or of a member's outage, which the row opens. */
  readonly isIncident?: true;
  readonly sinceMs: number;
  /** The latest possible start, if the start was not seen. */
  readonly latestMs?: number | undefined;
  readonly text: string;
  readonly detail: string;
  /** Only a recorded election has a write downtime. */
  readonly downtime?: string;
  readonly record?: FailoverSummary | MemberOutage;
  /** The latest time at which it can have ended; null while it lasts. */
  readonly endMs: number | null;
}

interface Context {
  readonly ensemble: EnsembleView;
  readonly t: Translate;
  readonly tFailover: HistoryTranslate;
}

type Span = NonNullable<StandingView['unobserved']>[number];

/** Returns the elections, the other outages and the times in which the ensemble was not observed, newest first. */
export function electionRows({ members, missedElections }: OutageList, context: Context): ElectionRow[] {
  const { ensemble, tFailover } = context;
  const names = ensemble.members.map(({ name }) => name);
  const shorten = shortenerOf(names, diagramNames);
  // A time without sight in which a leader was elected has a record.
  const spans = ensemble.standing.unobserved?.filter(({ hadElection }) => hadElection !== true) ?? [];
  const rows: ElectionRow[] = [
    ...ensemble.failovers.map((summary) => recordRow(summary, context)),
    ...spans.map((span) => spanRow(span, context)),
    ...members.map((outage) => outageRow(outage, context)),
    ...missedElections.map(({ leader, epoch, sinceMs, untilMs }) => ({
      key: `missed ${epoch}`,
      sinceMs,
      latestMs: untilMs,
      endMs: untilMs,
      text: tFailover('missed', { leader }),
      detail: '',
    })),
  ];
  return rows
    .map((row) => ({ ...row, text: shorten(row.text) }))
    .sort((a, b) => a.sinceMs - b.sinceMs)
    .reverse();
}

function recordRow(summary: FailoverSummary, context: Context): ElectionRow {
  const { ensemble, t } = context;
  const bounds = startBoundsOf(summary);
  return {
    key: summary.id,
    record: summary,
    isIncident: true,
    sinceMs: bounds?.min ?? summary.startedAtMs,
    latestMs: bounds?.max,
    endMs: summary.endedAtMs,
    text: causeSentence(summary, recordedNames(summary, ensemble), t),
    detail: '',
    downtime: summary.cause.kind === 'started' ? '' : downtimeText(summary, context),
  };
}

function downtimeText(summary: FailoverSummary, { ensemble: { standing }, t, tFailover }: Context): string {
  const took = summary.isUnobserved ? null : outageText(summary, t);
  if (took !== null) return took;
  const isRunning = summary.state === 'running';
  if (isRunning && isPartlySeen(standing.verdict)) return '';
  return tFailover(isRunning && standing.gapSinceMs !== null ? 'downtime.ongoing' : 'downtime.unmeasured');
}

export function outageRow(outage: MemberOutage, { t, tFailover }: Omit<Context, 'ensemble'>): ElectionRow {
  const {
    id: key,
    name,
    sinceMs,
    startBoundsMs,
    isStartUnobserved,
    condition,
    awayMs,
    wasOutAtStart,
  } = outage;
  const endMs = outage.endBoundsMs?.max ?? null;
  if (wasOutAtStart)
    return {
      key,
      isIncident: true,
      sinceMs,
      endMs,
      text: tFailover('outAtStart', { name }),
      detail: awayMs === null ? '' : tFailover('absence.atLeast', { took: formatElapsed(awayMs, t) }),
    };
  return {
    key,
    isIncident: true,
    record: outage,
    endMs,
    sinceMs: isStartUnobserved ? startBoundsMs.min : sinceMs,
    latestMs: isStartUnobserved ? startBoundsMs.max : undefined,
    text: t(`members.became.${stateName(condition ?? { state: 'silent' })}`, { names: name, n: 1 }),
    detail: awayMs === null ? '' : tFailover('absence', { took: formatElapsed(awayMs, t) }),
  };
}

function spanRow(span: Span, { ensemble, t, tFailover }: Context): ElectionRow {
  const { sinceMs, untilMs, hadElection, hadWrites } = span;
  const isLeaderSilent = ensemble.standing.verdict.kind === 'leaderUnseen';
  return {
    key: `unobserved ${sinceMs}`,
    sinceMs,
    endMs: untilMs,
    text:
      untilMs === null
        ? tFailover(isLeaderSilent ? 'unobserved.leader' : 'unobserved.lasts')
        : t('unobserved.for', { took: formatElapsed(untilMs - sinceMs, t) }),
    detail: hadElection === null ? '' : t(hadWrites ? 'unobserved.written' : 'unobserved.calm'),
  };
}
