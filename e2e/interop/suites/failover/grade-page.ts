import type { EnsembleView, MemberView } from '@vivarium/contract';
import {
  hasQuorum,
  isAnswering,
  isOut,
  isUnreachable,
  judgeStop,
  marginOf,
  type StopSafety,
} from '@vivarium/timeline';
import { LAG_MS } from './pace.ts';
import { type Flaw, needless, type Reading, wrong } from './reading.ts';
import {
  acceptsWrites,
  answers,
  isServing,
  isSettled,
  isWell,
  leads,
  type MemberTruth,
  polledQuorum,
  spareVoters,
  type Truth,
} from './truth.ts';
import type { Viewpoint } from './viewpoint.ts';

/** A member's card on the page Ensemble. */
interface Card extends MemberView {
  /** The member that it really shows; undefined for the address of a load balancer. */
  readonly sid: number | undefined;
  readonly stop: StopSafety['outcome'] | undefined;
}

export function readPage(view: EnsembleView, viewpoint: Viewpoint): Reading {
  const cards = view.members.map((member) => ({
    ...member,
    sid: viewpoint.sidOf(member.address, member.server),
    stop: stopAdvice(view, member),
  }));
  return {
    source: 'page',
    atMs: Date.now(),
    lagMs: LAG_MS,
    text: describe(view, cards),
    *flawsIf(truth) {
      if (viewpoint.looksStopped(truth)) return;
      yield* gradeList(cards, truth, viewpoint);
      yield* gradeVerdict(view, truth);
      yield* gradeMargin(view, cards, truth);
      for (const card of cards) {
        const member = truth.members.find(({ sid }) => sid === card.sid);
        if (member !== undefined) yield* gradeCard(card, member, truth);
        yield* gradeAdvice(card, cards, truth);
      }
    },
  };
}

function stopAdvice(
  { members, standing: { cuts, verdict } }: EnsembleView,
  { id }: MemberView,
): Card['stop'] {
  const leader = verdict.kind === 'led' ? verdict.leader : null;
  return judgeStop({ members, cuts, leader, isLeaderUnseen: verdict.kind === 'leaderUnseen' }, id)?.outcome;
}

function* gradeList(
  cards: readonly Card[],
  truth: Truth,
  { isAddressShared, knowsMembers }: Viewpoint,
): Iterable<Flaw> {
  const listed = cards.filter(({ sid }) => sid !== undefined || !isAddressShared);
  if (listed.length > truth.members.length) yield wrong(`there are ${listed.length} members`);
  if (!isAddressShared && cards.some(({ isShared }) => isShared)) yield wrong('there is a load balancer');
  if (polledQuorum(truth) === null) return;
  for (const { sid, isInSight } of truth.members)
    if ((isInSight || knowsMembers) && !cards.some((card) => card.sid === sid))
      yield needless(`${sid} is not listed`);
}

function* gradeCard(card: Card, member: MemberTruth, truth: Truth): Iterable<Flaw> {
  const { mode, server } = card;
  const { sid, answer, isInSight, fault } = member;
  if ((server ?? sid) !== sid) yield wrong(`${sid} has the server id ${server}`);
  if (isOut(card)) {
    if (answers(member) && (isInSight || isWell(member))) yield wrong(`${sid} is down`);
  } else if (isAnswering(card) && mode !== null) {
    if (answer !== (mode === 'looking' ? 'not serving' : mode)) yield wrong(`${sid} has the mode ${mode}`);
  } else if (isInSight && answers(member)) {
    yield needless(`${sid} answers, but has no mode`);
  } else if (isInSight && fault !== null && isSettled(truth) && polledQuorum(truth) !== null) {
    yield needless(`${sid} is ${fault} and the others answer, but it is not shown as down`);
  }
}

/** Grades the statement that the ensemble serves, that it does not, or (null) that this is unknown. */
export function* gradeQuorum(said: boolean | null, text: string, truth: Truth): Iterable<Flaw> {
  const polled = polledQuorum(truth);
  if (said === true && !truth.members.some(isServing)) yield wrong(text);
  if (said === false && acceptsWrites(truth) && polled !== false) yield wrong(text);
  if (said === null && polled !== null && isSettled(truth) && !truth.isCutFresh) yield needless(text);
}

function* gradeVerdict({ standing, failovers }: EnsembleView, truth: Truth): Iterable<Flaw> {
  const { verdict, gapSinceMs } = standing;
  const { members } = truth;
  const text = `the verdict is ${verdict.kind}${'isUncertain' in verdict ? ' and uncertain' : ''}`;
  yield* gradeQuorum(hasQuorum(verdict), text, truth);
  if (verdict.kind === 'split' || (verdict.kind === 'standalone' && members.length > 1)) yield wrong(text);
  const canElect = spareVoters(truth, (member) => member.fault === null && answers(member)) >= 0;
  if (verdict.kind === 'noQuorum' && !verdict.isUncertain && !verdict.isPartial && canElect)
    yield wrong(text);
  if (gapSinceMs !== null) yield* gradeQuorum(false, "the outage's clock runs", truth);
  if (!isSettled(truth)) return;
  const seesLeader = members.some((member) => member.isInSight && leads(member));
  if (verdict.kind === 'leaderUnseen' && seesLeader) yield needless(text);
  if (polledQuorum(truth) === false && gapSinceMs === null) yield needless("the outage's clock does not run");
  if (
    acceptsWrites(truth) &&
    polledQuorum(truth) !== false &&
    failovers.some(({ state }) => state === 'running')
  )
    yield wrong('a failover is running');
}

/** Whether the page may count on a member. No lag excuses counting one whose own card says that it is lost. */
function mayCount(member: MemberTruth, cards: readonly Card[]): boolean {
  const card = cards.find(({ sid }) => sid === member.sid);
  const isLost = card !== undefined && (isOut(card) || (member.isInSight && isUnreachable(card)));
  return isServing(member) && !isLost;
}

const isAllKnown = (truth: Truth): boolean =>
  isSettled(truth) && truth.members.every(({ isInSight }) => isInSight);

function* gradeMargin(
  { standing: { verdict } }: EnsembleView,
  cards: readonly Card[],
  truth: Truth,
): Iterable<Flaw> {
  if (verdict.kind !== 'led' && verdict.kind !== 'leaderUnseen') return;
  const margin = marginOf(verdict);
  if (margin === null) {
    if (isAllKnown(truth)) yield needless('the margin is not known');
    return;
  }
  const most = Math.max(
    0,
    spareVoters(truth, (member) => mayCount(member, cards)),
  );
  const least = spareVoters(truth, (member) => member.isInSight && isWell(member));
  if (margin > most || margin < least) yield wrong(`${margin} more voters may fail`);
}

function* gradeAdvice({ sid, name, stop }: Card, cards: readonly Card[], truth: Truth): Iterable<Flaw> {
  const text = `the advice on stopping ${sid ?? name} is "${stop}"`;
  const othersHold = (count: (member: MemberTruth) => boolean): boolean =>
    spareVoters(truth, (member) => member.sid !== sid && count(member)) >= 0;
  if ((stop === 'safe' || stop === 'newElection') && !othersHold((member) => mayCount(member, cards)))
    yield wrong(text);
  if (stop === 'safe' && truth.members.some((member) => member.sid === sid && leads(member)))
    yield wrong(text);
  if (stop === 'quorumLost' && othersHold((member) => member.isInSight && isWell(member))) yield wrong(text);
  if (stop === 'noQuorum') yield* gradeQuorum(false, text, truth);
  if (stop === 'onlyServer' && truth.members.length > 1) yield wrong(text);
  if (stop === 'unknown' && sid !== undefined && isAllKnown(truth)) yield needless(text);
}

function describe({ standing, client, failovers }: EnsembleView, cards: readonly Card[]): string {
  const members = cards.map(({ sid, address, condition, mode, reason, stop, isShared }) =>
    [
      `${sid ?? '?'}=${address}`,
      condition.state,
      mode,
      reason?.code,
      isShared && 'shared',
      stop && `stop:${stop}`,
    ]
      .filter(Boolean)
      .join(' '),
  );
  const verdict = JSON.stringify({ ...standing.verdict, silent: undefined, leaderName: undefined });
  const clock = standing.gapSinceMs === null ? 'no outage' : 'outage';
  const records = `${failovers.length} records${failovers.at(-1)?.state === 'running' ? ', running' : ''}`;
  return [...members, verdict, `epoch ${standing.epoch}`, clock, records, `session ${client.state}`].join(
    ' | ',
  );
}
