import { expect, it } from 'vitest';
import { planMembership } from '../../src/health/membership/plan.ts';
import { answersOf, DOWN, member } from './rule-bench.ts';

const AT = 'zk9:2888:3888';

/** Plans a change of an ensemble that server 1 leads. */
function planOf(size: number, server: number, leaves: boolean, joinsAt: string | null) {
  const members = Array.from({ length: size }, (_, index) =>
    member(index + 1, { server: index + 1, mode: index === 0 ? 'leader' : 'follower' }),
  );
  return { members, ...planMembership({ server, leaves, joinsAt }, { members, confs: [], unsafe: [] }) };
}

/** Returns the steps that stop or start something. */
function movesOf(...change: Parameters<typeof planOf>): string {
  const { members, steps } = planOf(...change);
  const idOf = (address: string) => members.find((each) => each.address === address)?.id ?? 'new';
  return steps
    .flatMap(({ action, members: some }) => {
      const verb = action.kind === 'byHand' ? action.task : action.kind;
      return /stop|start/.test(verb) ? [verb, ...some.map(idOf)].join(' ') : [];
    })
    .join(', ');
}

it('starts a new server before the others restart, and restarts the leader last', () => {
  expect(movesOf(3, 4, false, AT)).toBe('start new, restart 2 3 1');
  expect(movesOf(3, 3, true, AT)).toBe('stop 3, start new, restart 2 1');
});

it('stops a removed follower last, and a removed leader first', () => {
  expect(movesOf(4, 4, true, null)).toBe('restart 2 3 1, stop 4');
  expect(movesOf(5, 1, true, null)).toBe('stop 1, restart 2 3 4 5');
});

it('stops the applications and all members if a restart would leave no quorum', () => {
  expect(movesOf(3, 3, true, null)).toBe('stopClients, stop 3, stop 2 1, start 2 1, startClients');
  expect(movesOf(4, 1, true, null)).toBe('stopClients, stop 1, stop 2 3 4, start 2 3 4, startClients');
  expect(movesOf(2, 3, false, AT)).toBe('stopClients, stop 2 1, start 2 1 new, startClients');
});

it('does not set up a server again that has already joined', () => {
  expect(movesOf(4, 4, false, AT)).toBe('restart 2 3 4 1');
});

it('does not stop the only voter', () => {
  expect(movesOf(1, 1, true, AT)).toBe('');
  expect(planOf(1, 1, true, AT)).toMatchObject({ isBlocked: true, margins: null });
});

it('leaves no spare voter while one of three is replaced', () => {
  expect(planOf(3, 3, true, AT)).toMatchObject({
    isBlocked: false,
    margins: { during: 0, after: 1, voters: 3 },
  });
});

it('counts the vote of a removed server until it is stopped', () => {
  expect(planOf(6, 6, true, null).margins?.during).toBe(1);
  expect(planOf(6, 1, true, null).margins?.during).toBe(0);
});

it('does not stop the server that has already replaced a member', () => {
  const members = [1, 2, 3].map((id) => member(id, { server: id }));
  const confs = [answersOf(3, { 0: new Map([['server.3', `${AT}:participant`]]) })];
  const { steps } = planMembership({ server: 3, leaves: true, joinsAt: AT }, { members, confs, unsafe: [] });
  expect(steps.map(({ action }) => action.kind).join(' ')).toBe(
    'look export configure wait restart run look',
  );
});

it('waits while a member that stays is down or has unsafe data, but not for the one that leaves', () => {
  const isBlocked = (down: number, unsafe: number): boolean => {
    const members = [1, 2, 3].map((id) => member(id, { server: id, ...(id === down && DOWN) }));
    return planMembership(
      { server: 3, leaves: true, joinsAt: AT },
      { members, confs: [], unsafe: [member(unsafe).address] },
    ).isBlocked;
  };
  expect([isBlocked(2, 0), isBlocked(0, 2), isBlocked(0, 3), isBlocked(3, 3)]).toEqual([
    true,
    true,
    true,
    false,
  ]);
});
