import { lastedText, listNames } from '@vivarium/base';
import type { EnsembleView, MemberView } from '@vivarium/contract';
import { isDownUnlessRestarted, isVoter, type StateName, stateName } from '@vivarium/timeline';
import { useLayoutEffect } from 'react';
import { type Translate, useTranslate } from '../i18n/language.ts';
import { createStore, useStore } from '../store.ts';
import { useClockValue } from '../stores/clock.ts';
import { isLeaderless, useStream } from '../stores/stream-store.ts';
import { glyphOf, nameOfMember } from './appearance.ts';

type Fault = Exclude<StateName, 'serving' | 'unknown'> | 'isolated';

/** Whether a member in this state is out of the others' reach. Sentences name the states in this order. */
const IS_ABSENT: Readonly<Record<Fault, boolean>> = {
  down: true,
  silent: true,
  paused: true,
  isolated: true,
  unreachable: true,
  standalone: true,
  notServing: false,
  behind: false,
};
const FAULTS = Object.keys(IS_ABSENT) as Fault[];
const ABSENT = FAULTS.filter((each) => IS_ABSENT[each]);

/** The verdict and the cut links can say more about a member than its own state. */
function reportedState(member: MemberView, { standing }: EnsembleView): StateName | 'isolated' {
  const glyph = glyphOf(member, standing);
  return glyph === 'isolated' || glyph === 'unknown' || glyph === 'notServing'
    ? glyph
    : stateName(member.condition);
}

/** Names the members that are in one of `states`: "zk1 and zk2 are down, zk3 does not answer". Empty if there is none. */
function absenceText(
  ensemble: EnsembleView,
  members: readonly MemberView[],
  states: readonly Fault[],
  t: Translate,
): string {
  const clauses = states.flatMap((state) => {
    const ids = members.filter((each) => reportedState(each, ensemble) === state).map(({ id }) => id);
    const names = listNames(ids, (id) => nameOfMember(ensemble, id), t);
    return ids.length === 0 ? [] : t(`members.are.${state}`, { names, n: ids.length });
  });
  return clauses.join(t('between.clauses'));
}

/** Returns a sentence that names every member that takes no part in an ensemble that serves; null if all do. */
export function useAbsenceSentence(): string | null {
  const t = useTranslate();
  return useStream(({ ensemble, link }) => {
    if (ensemble === null || link.state !== 'live' || ensemble.members.length < 2) return null;
    if (!('inStep' in ensemble.standing.verdict)) return null;
    const leader = silentLeaderOf(ensemble);
    const what = absenceText(
      ensemble,
      ensemble.members.filter((each) => each !== leader),
      FAULTS,
      t,
    );
    const sentences = [
      leader === undefined ? [] : t('verdict.leaderSilent', { name: nameOfMember(ensemble, leader.id) }),
      what === '' ? [] : t('failover.heading', { what }),
    ];
    return sentences.flat().join(t('between.sentences')) || null;
  });
}

/** Returns the leader while it does not answer, and the others have not left it yet. */
export function silentLeaderOf({
  members,
  standing: { leader, epoch },
}: EnsembleView): MemberView | undefined {
  const last = members.find(
    (each) => each.mode === 'leader' && (leader === null ? each.epoch === epoch : each.id === leader),
  );
  return last?.condition.state === 'silent' && stateName(last.condition) === 'silent' ? last : undefined;
}

/** Says which voters are missing from an ensemble without a leader, and what clients cannot do. */
export function outageSentence(ensemble: EnsembleView, took: string | null, t: Translate): string {
  const { members, standing } = ensemble;
  const lack = members.length === 1 ? 'server' : standing.verdict.kind === 'electing' ? 'leader' : 'quorum';
  const who = absenceText(ensemble, members.filter(isVoter), ABSENT, t);
  if (isDownUnlessRestarted(standing.verdict, members)) return t('outage.unlessRestarted', { who });
  // A single server may run standalone, and then has nobody to agree with.
  const [only] = lack === 'server' ? members : [];
  const allRun =
    only === undefined
      ? t('outage.allRun')
      : t('members.are.notServing', { names: nameOfMember(ensemble, only.id), n: 1 });
  const canRead = members.some((each) => glyphOf(each, standing) === 'read-only');
  return t('outage', {
    lack: lackText(ensemble, t(`outage.${lack}`), took, t),
    who: who || allRun,
    effect: t(canRead ? 'outage.readOnly' : 'outage.closed'),
  });
}

function lackText(
  { failovers, standing }: EnsembleView,
  lack: string,
  took: string | null,
  t: Translate,
): string {
  if (took === null) return lack;
  const last = failovers.at(-1);
  // After a long stop of Vivarium, the outage is counted only from its start, although the record began earlier.
  const isRecounted = (standing.gapSinceMs ?? 0) > (last?.gapSinceMs ?? Number.POSITIVE_INFINITY);
  if (
    last?.state === 'running' &&
    (last.cause.kind === 'beforeStart' || (isRecounted && last.gapMs === null))
  )
    return t('outage.for', { lack, took: t('failover.gap.atLeast', { took }) });
  // An outage that began during a suspension is counted from the end of that.
  const isInterrupted = last?.state === 'running' && last.startBoundsMs === undefined;
  const missedMs = isInterrupted && last.cause.kind !== 'suspended' ? (last.suspendedMs ?? 0) : 0;
  return missedMs < 1_000
    ? t('outage.for', { lack, took })
    : t('outage.interrupted', { lack, took, missed: lastedText(missedMs, t) });
}

/** Returns the sentence about the present outage, with its length so far; null if there is none. */
export function useOutageSentence(): string | null {
  const t = useTranslate();
  const ensemble = useStream((state) => {
    if (state.ensemble === null || state.link.state !== 'live') return null;
    const { standing, members } = state.ensemble;
    return isLeaderless(state) || isDownUnlessRestarted(standing.verdict, members) ? state.ensemble : null;
  });
  const sinceMs = ensemble?.standing.gapSinceMs ?? null;
  const took = useClockValue((nowMs) =>
    sinceMs === null || nowMs - sinceMs < 1_000 ? null : lastedText(nowMs - sinceMs, t),
  );
  return ensemble && outageSentence(ensemble, took, t);
}

const isInHeading = createStore(false);

/** Declares that the page's heading states the outage or who serves, so that the top bar does not repeat it. */
export function useHeadingShowsQuorum(isShown: boolean): void {
  useLayoutEffect(() => {
    isInHeading.set(isShown);
    return () => isInHeading.set(false);
  }, [isShown]);
}

export function useIsQuorumInHeading(): boolean {
  return useStore(isInHeading, (state) => state);
}
