import { type EnsembleView, hasQuorum, isOut, isStale, marginOf, serviceStateOf } from '@vivarium/timeline';
import type { Stage } from './faults.ts';
import type { Report } from './invariants.ts';
import type { SetUp } from './set-up.ts';

/** What each address said to `srvr`, by server id: a mode, `not-serving`, `refused`, `timeout` or `unreachable`. */
export type NaiveRound = ReadonlyMap<number, string>;

export const serves = (said: string): boolean => ['leader', 'follower', 'observer'].includes(said);
const answers = (said: string): boolean => serves(said) || said === 'not-serving';

/** Sends `srvr` to each address once, as a person with `nc` would. */
export async function pollNaively({ world, way, setUp }: Stage): Promise<NaiveRound> {
  const asked = setUp.polled.map(async (sid): Promise<[number, string]> => {
    const answer = await way.ask({ host: world.host(sid).node, port: 2181 }, 'srvr');
    return [sid, answer.outcome === 'text' ? String(/^Mode: (.*)$/m.exec(answer.text)?.[1]) : answer.outcome];
  });
  return new Map(await Promise.all(asked));
}

/** Checks that a view knows all that a round shows. Call when nothing has changed for a while. */
export function checkKnowsAsMuch(view: EnsembleView, round: NaiveRound, setUp: SetUp, report: Report): void {
  const said = [...round.values()];
  const lacks = (what: string): void => report('O16', `srvr gave ${said}, and the view lacks ${what}`);
  for (const member of view.members) {
    const own = round.get(member.id) ?? '';
    const shown = member.failure?.kind ?? member.mode;
    if (answers(own) && shown !== own) lacks(`the mode of member ${member.id}`);
    if (own === 'refused' && said.some(answers) && !isOut(member)) lacks(`that member ${member.id} is down`);
  }
  const { verdict } = view;
  // Followers that may not have noticed the loss of their leader prove nothing yet.
  if (said.some(answers) && hasQuorum(verdict) === null && verdict.kind !== 'leaderUnseen')
    lacks('whether the ensemble serves');
  if (!said.includes('leader')) return;
  if (verdict.kind !== 'led') lacks('the leader');
  const spare = said.filter((each) => each === 'follower').length - Math.floor(setUp.voters / 2);
  const isCounted = view.members.some(({ condition }) => condition.reason === 'countedByLeader');
  // Without sessions and writes, only time shows that a follower has left a leader that hangs.
  const isWaiting = !setUp.hasSessions && said.includes('timeout') && view.members.some(isStale);
  if (setUp.pollsAll && spare >= 0 && !isCounted && !isWaiting && (marginOf(verdict) ?? -1) < spare)
    lacks('the margin');
}

/** Checks the state that gives the exit code of `vivarium status`. */
export function checkStatus(view: EnsembleView, round: NaiveRound, setUp: SetUp, report: Report): void {
  const said = [...round.values()];
  const state = serviceStateOf(view);
  if (state !== expectedState(said, setUp)) report('O15', `srvr gave ${said}, and status says ${state}`);
}

function expectedState(said: readonly string[], { pollsAll }: SetUp): string {
  if (said.some(serves)) return pollsAll && said.every(serves) ? 'serving' : 'partial';
  // One member that does not serve says nothing about the others.
  if (said.some(answers)) return said.length > 1 ? 'broken' : 'unknown';
  const refusals = said.filter((each) => each === 'refused').length;
  return said.length > 1 && refusals >= said.length / 2 ? 'broken' : 'unknown';
}
