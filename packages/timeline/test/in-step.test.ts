import { describe, expect, it } from 'vitest';
import { FIVE, THREE, Watched, zxidIn } from './watched.ts';

describe.each([{ seats: THREE }, { seats: FIVE }])('the verdict on $seats.length voters', ({ seats }) => {
  const ids = seats.map((_, at) => at + 1);
  const answer = (watched: Watched, some: readonly number[], leader = 1, epoch = 1): Watched =>
    some.reduce((all, id) => all.says(id, id === leader ? 'leader' : 'follower', zxidIn(epoch)), watched);

  function withLate(late: readonly number[]): Watched {
    const watched = answer(new Watched(seats, ids), ids).wait(5_000);
    for (const id of late) watched.fold(id, { type: 'sessionSilent' });
    return answer(
      watched.wait(1_000),
      ids.filter((id) => !late.includes(id)),
    );
  }

  it.each(ids.slice(0, -1))(
    'counts no silent follower if %i answer, and doubts a quorum that needs one',
    (n) => {
      const { verdict } = withLate(ids.slice(n)).view;
      expect(verdict).toMatchObject({ kind: 'led', inStep: n });
      expect(verdict.kind === 'led' && verdict.doubt).toBe(
        n > ids.length / 2 ? undefined : 'followersSilent',
      );
    },
  );

  it('ends the doubt once the leader has gone on for longer than it could without its followers', () => {
    const watched = withLate(ids.slice(1));
    for (const id of ids.slice(1)) watched.fails(id, 'timeout');
    expect(watched.wait(6_000).says(1, 'leader').view.verdict).toHaveProperty('doubt');
    expect(watched.wait(18_000).says(1, 'leader').view.verdict).not.toHaveProperty('doubt');
  });

  it('doubts a leader that is silent', () => {
    expect(withLate([1]).view.verdict).toMatchObject({ kind: 'led', doubt: 'leaderSilent' });
  });

  it('does not count a replaced leader, and calls it silent before a request times out', () => {
    const watched = answer(new Watched(seats, ids), ids).wait(5_000);
    for (const id of ids) watched.fold(id, { type: 'sessionSilent' });
    expect(answer(watched, ids.slice(1), 2, 2).view.verdict).toMatchObject({
      leader: 2,
      inStep: ids.length - 1,
    });
    expect(answer(watched.wait(3_000), ids.slice(1), 2, 2).view.members[0]?.condition.state).toBe('silent');
  });
});
