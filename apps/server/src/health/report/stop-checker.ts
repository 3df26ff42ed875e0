// A dashboard polls each member only every few seconds, so its view can still show a member that a script has just
// stopped. A check therefore polls anew, and gives the Ensemble page's answer only when every member that counts as in
// sync has responded several times since the check began. That also gives a follower's zxid the time to be seen stalling.

import { setTimeout as delay } from 'node:timers/promises';
import { enStopMessages, stopAdviceOf, translate } from '@vivarium/base';
import type { EnsembleView, MemberView, StopCheck } from '@vivarium/contract';
import {
  BEHIND_MS,
  hasQuorum,
  isInSync,
  isStale,
  READ_MS,
  stateName,
  type TimelineEvent,
} from '@vivarium/timeline';
import type { Status } from '../../source/source.ts';
import { resolveMember } from '../maintenance/resolve-member.ts';
import { statusReportOf } from './status-report.ts';
import { untilDiscovered } from './until-discovered.ts';

const POLLS_MIN = 3;
/** The first poll may precede the write that a follower then lacks for `BEHIND_MS`. */
const STEADY_MS = READ_MS + BEHIND_MS;
/** Leaves time for a request to a frozen member to time out twice. */
const PATIENCE_MS = 15_000;
const CHECK_MS = 50;

const t = translate(enStopMessages);

type Answer = Pick<StopCheck, 'member' | 'answer' | 'text'>;

/** The responses of a member since it was last seen out of sync. The times are those of the requests. */
interface Streak {
  readonly count: number;
  readonly firstMs: number;
  readonly lastMs: number;
}

export class StopChecker {
  readonly #status: Status;
  #polledMs = Number.NEGATIVE_INFINITY;

  constructor(status: Status) {
    this.#status = status;
  }

  /** @throws BAD_REQUEST unless `given` names exactly one member */
  async check(given: string): Promise<StopCheck> {
    const startMs = performance.now();
    const { viewModel } = this.#status;
    const isDiscovered = await untilDiscovered(this.#status);
    // Reject a mistyped name at once.
    if (isDiscovered) findMember(given, viewModel.view());
    const answer = await this.#observe(given, startMs, isDiscovered);
    // The leader's count of followers comes from `mntr`, which is read less often and can predate these polls.
    const members = viewModel.current.members.map((each) => ({ ...each, figures: null }));
    const status = statusReportOf({ ...viewModel.current, members }, viewModel.standing().spareAddresses);
    return { ...answer, status, tookMs: Math.round(performance.now() - startMs) };
  }

  async #observe(given: string, startMs: number, isDiscovered: boolean): Promise<Answer> {
    const { viewModel, subscribe } = this.#status;
    const streaks = new Map<string, Streak>();
    const unsubscribe = subscribe((event) =>
      countResponse(streaks, event, viewModel.current.members, startMs),
    );
    const fromMs = performance.now();
    try {
      for (;;) {
        this.#poll();
        await delay(CHECK_MS, undefined, { ref: false });
        const elapsedMs = performance.now() - fromMs;
        if (elapsedMs < STEADY_MS) continue;
        const ensemble = viewModel.view();
        const answer = answerFor(given, ensemble, isDiscovered);
        const isConfirmed = ensemble.members.every(
          (each) => !isInSync(each) || isSteady(streaks.get(each.name)),
        );
        const isPending = answer.answer !== 'safe' && ensemble.members.some(isAwaited);
        if (isConfirmed && !isPending) return answer;
        if (elapsedMs < PATIENCE_MS) continue;
        return answer.answer === 'safe'
          ? unknown(answer.member, 'not all members responded to several polls in a row')
          : answer;
      }
    } finally {
      unsubscribe();
    }
  }

  /** Simultaneous checks share their polls, because a member logs each one. */
  #poll(): void {
    if (performance.now() - this.#polledMs < READ_MS) return;
    this.#polledMs = performance.now();
    this.#status.pollOnce();
  }
}

function countResponse(
  streaks: Map<string, Streak>,
  event: TimelineEvent,
  members: readonly Pick<MemberView, 'id' | 'name' | 'condition'>[],
  startMs: number,
): void {
  for (const member of members) if (!isInSync(member)) streaks.delete(member.name);
  const member = members.find(({ id }) => id === event.member);
  if (event.type !== 'statusPolled' || member === undefined || !isInSync(member)) return;
  const askedMs = performance.now() - (event.atMs - (event.askedAtMs ?? event.atMs));
  if (askedMs < startMs) return;
  const { count = 0, firstMs = askedMs } = streaks.get(member.name) ?? {};
  streaks.set(member.name, { count: count + 1, firstMs, lastMs: askedMs });
}

const isSteady = (streak: Streak | undefined): boolean =>
  streak !== undefined && streak.count >= POLLS_MIN && streak.lastMs - streak.firstMs >= STEADY_MS;

/** Whether a request that is under way will decide a member's state. */
const isAwaited = (member: MemberView): boolean => member.condition.reason === 'notAsked' || isStale(member);

const unknown = (member: string, why: string): Answer => ({
  member,
  answer: 'unknown',
  text: t('stop.silent') + why,
});

function findMember(given: string, { members }: EnsembleView): MemberView {
  // An embedded member has no server line, and its ID is its server ID.
  const named = members.map((each) => (each.embedded ? { ...each, server: each.id } : each));
  const { name } = resolveMember(given, named);
  return members.find((each) => each.name === name)!;
}

function answerFor(given: string, ensemble: EnsembleView, isDiscovered: boolean): Answer {
  const { members, standing } = ensemble;
  // Without the member list, `given` may be a member that has not been found yet.
  if (!isDiscovered && !members.some(({ name }) => name === given))
    return unknown(given, 'the member list could not be read');
  const member = findMember(given, ensemble);
  const { name } = member;
  const advice = stopAdviceOf(ensemble, member);
  if (advice === null)
    return stateName(member.condition) === 'down'
      ? { member: name, answer: 'down', text: t('stop.alreadyDown').replace(/: $/, '') }
      : unknown(name, 'this member’s status is unknown');
  if (!isDiscovered && hasQuorum(standing.verdict) === true)
    return unknown(name, 'the member list could not be read');
  const text = t(advice.key, advice.fill);
  if (advice.isSafe) return { member: name, answer: 'safe', text };
  return { member: name, answer: advice.outcome === 'unknown' ? 'unknown' : 'unsafe', text };
}
