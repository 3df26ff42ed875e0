import type { FailoverSummary } from '@vivarium/contract';
import {
  type EnsembleView,
  FAILOVERS_KEPT,
  OUTAGES_KEPT,
  type Outage,
  outageState,
  SPANS_KEPT,
} from '@vivarium/timeline';
import { failoverSummaryOf } from '../views/failover-views.ts';

/** A time in which the ensemble did not serve as usual, or was not observed. */
export interface DisruptedPeriod {
  readonly kind: 'noQuorum' | 'pause' | 'unobserved';
  /** The name of the member that paused or was out of sight; null for the whole ensemble. */
  readonly member: string | null;
  readonly fromMs: number;
  /** Null while it lasts. */
  readonly toMs: number | null;
}

/** From when to when earlier runs watched the ensemble, and the breaks in that. */
export interface EarlierRuns {
  readonly fromMs: number;
  readonly untilMs: number;
  readonly unobserved: readonly { readonly sinceMs: number; readonly untilMs: number }[];
}

/** What was seen of an ensemble. */
export interface EnsemblePast {
  /** Nothing is known about earlier times. */
  readonly fromMs: number;
  readonly spells: readonly DisruptedPeriod[];
  readonly elections: readonly FailoverSummary[];
}

/** Selects the outages that can end sessions, and the times in which they could not have been seen. */
export function pastOf(view: EnsembleView, earlier?: EarlierRuns): EnsemblePast {
  const { members, failovers, outages = [], unobserved = [], suspension, verdict } = view;
  const firstMs = view.watchedSinceMs ?? Number.POSITIVE_INFINITY;
  // A list that is full has dropped what came before it.
  const fromMs = Math.max(
    earlier?.fromMs ?? firstMs,
    outages.at(-OUTAGES_KEPT)?.start.atMs ?? 0,
    failovers.at(-FAILOVERS_KEPT)?.startedMs ?? 0,
    unobserved.at(-SPANS_KEPT)?.sinceMs ?? 0,
  );
  const unseen = [
    ...(earlier
      ? [...earlier.unobserved, { sinceMs: earlier.untilMs, untilMs: view.watchedSinceMs ?? null }]
      : []),
    ...unobserved,
    ...(suspension ? [{ sinceMs: suspension.sinceMs, untilMs: suspension.sinceMs + suspension.forMs }] : []),
    // Servers that are no ensemble have no common state.
    ...(verdict.kind === 'split' ? [{ sinceMs: firstMs, untilMs: null }] : []),
  ];
  const spells = [
    ...outages.flatMap((outage) => spellOf(outage, members.length === 1)),
    ...unwitnessedSpells(view),
    ...unseen.map(
      ({ sinceMs, untilMs }): DisruptedPeriod => ({
        kind: 'unobserved',
        member: null,
        fromMs: sinceMs,
        toMs: untilMs,
      }),
    ),
  ];
  return { fromMs, spells, elections: failovers.map(failoverSummaryOf) };
}

/** A single server has no witness, so a short silence does not change its state. */
function unwitnessedSpells({ members: [only, other], round }: EnsembleView): DisruptedPeriod[] {
  if (only === undefined || other !== undefined) return [];
  const { pause, broken } = round?.contacts[only.id] ?? {};
  const spells: DisruptedPeriod[] = pause ? [{ kind: 'pause', member: only.name, ...pause }] : [];
  // A break of our session may have been a pause too.
  if (broken) spells.push({ kind: 'unobserved', member: null, fromMs: broken.afterMs, toMs: broken.seenMs });
  return spells;
}

function spellOf(outage: Outage, isAlone: boolean): DisruptedPeriod[] {
  const { member, start, end, respondedMs } = outage;
  const kind = kindOf(outage, isAlone);
  const toMs = (kind === 'pause' ? respondedMs : undefined) ?? end?.atMs ?? null;
  return kind === null ? [] : [{ kind, member: member === '' ? null : member, fromMs: start.atMs, toMs }];
}

function kindOf(outage: Outage, isAlone: boolean): DisruptedPeriod['kind'] | null {
  if (outage.kind !== 'member') return outage.isQuorumLost ? 'noQuorum' : null;
  const state = outageState(outage);
  // A paused process still accepts connections, and so holds its clients. Those of a host that is gone move on.
  const isHung = state === 'silent' && (outage.reason?.code ?? 'noAnswer') === 'noAnswer';
  if (isHung || state === 'paused') return 'pause';
  return outage.condition?.reason === 'noWitness' || isAlone ? 'unobserved' : null;
}
