// @module-tag ci
// @module-tag fuzz
import { describe, expect, it } from 'vitest';
import { runs } from '../../../../e2e/harness/runs.ts';
import { Prng } from '../../src/ports/prng.ts';
import { Cluster } from './cluster.ts';

/** An initLimit of one minute. If a member wrongly waits for initLimit, the test exceeds its time limit by far. */
const LONG_INIT_LIMIT_TICKS = 300;
/** Time allowed for rejoining: 2 s for the next election notification, plus 1 s to elect and synchronize. */
const PROMPT_MS = 2000 + 1000;
/**
 * Time allowed for rejoining if a leader without a quorum must step down first. That leader needs 500 ms to poll the
 * other members' votes and 1 s to give up.
 */
const PASSED_OVER_MS = PROMPT_MS + 500 + 1000;

function cluster(voters: number, seed: number): Cluster {
  const prng = new Prng(seed);
  return new Cluster(voters, 0, () => prng.below(1_000_000) / 1_000_000, LONG_INIT_LIMIT_TICKS);
}

/**
 * Isolates the members in `away` one by one, then reconnects the members in `back`. Pauses for up to 4 seconds between
 * steps.
 */
function isolateAndRejoin(of: Cluster, away: readonly number[], back: readonly number[], prng: Prng): void {
  const pause = () => of.run(10 * prng.below([5, 30, 100, 400][prng.below(4)] as number));
  for (const sid of away) {
    of.isolate(sid);
    pause();
  }
  for (const sid of back) {
    pause();
    of.rejoin(sid);
  }
}

const allServe = (each: Cluster) => [...each.seats.values()].every((seat) => !seat.up || seat.serving);

describe('members that join late or return', () => {
  it('ZB3 a member that was elected but lost its supporters does not wait for initLimit', () => {
    for (let seed = 1; seed <= runs(150); seed++) {
      const prng = new Prng(seed);
      const three = cluster(3, seed);
      for (let change = 0; change < 12; change++) {
        const sid = 1 + prng.below(3);
        const kind = prng.below(4);
        if (kind === 0) three.crash(sid);
        else if (kind === 1) three.restart(sid);
        else if (kind === 2) three.sever(sid, 1 + (sid % 3));
        else three.heal();
        three.run(10 * prng.below(12));
      }
      three.heal();
      for (const sid of [1, 2, 3]) three.restart(sid);
      expect(
        three.runUntil(() => allServe(three), PROMPT_MS),
        `seed ${seed}`,
      ).toBe(true);
    }
  });

  it('ZB3 a leader whose followers return after their ACKEPOCH was lost does not wait for initLimit', () => {
    for (let seed = 1; seed <= runs(20); seed++) {
      const three = cluster(3, seed);
      three.runUntil(() => three.events.some(({ event }) => event.type === 'epochProposed'), PROMPT_MS);
      for (const sid of [1, 2]) {
        three.crash(sid);
        three.seat(sid).disk.accepted = 1;
      }
      for (const sid of [1, 2]) three.restart(sid);
      expect(
        three.runUntil(() => allServe(three), PROMPT_MS),
        `seed ${seed}`,
      ).toBe(true);
    }
  });

  it('EL10 isolated members serve again soon after their links are restored, however long they were isolated', () => {
    for (let seed = 1; seed <= runs(30); seed++) {
      const five = cluster(5, seed);
      five.runUntil(() => allServe(five), 5_000);
      for (const away of [5, 2, 4]) {
        for (const other of [1, 2, 3, 4, 5]) if (other !== away) five.sever(away, other);
        five.run(seed * 310);
      }
      five.heal();
      expect(
        five.runUntil(() => allServe(five), PROMPT_MS),
        `seed ${seed}`,
      ).toBe(true);
    }
  });

  // Links are restored one member at a time. Meanwhile a member may be connected to two others that cannot reach each
  // other.
  it.each([
    { away: [1, 2], back: [1, 2], refuses: true },
    { away: [1, 2], back: [2, 1], refuses: true },
    { away: [1, 3], back: [1, 3], refuses: true },
    { away: [3, 2], back: [3, 2], refuses: true },
    { away: [3, 2], back: [3, 2], refuses: false },
    { away: [1, 2, 3], back: [1, 2, 3], refuses: true },
    { away: [3, 2, 1], back: [3, 2, 1], refuses: false },
  ])(
    'EL10 a leader that lost its supporters serves again soon: $away isolated, $back rejoin, dials refused: $refuses',
    ({ away, back, refuses }) => {
      for (let seed = 1; seed <= runs(100); seed++) {
        const three = cluster(3, seed);
        three.cutsRefuse = refuses;
        three.runUntil(() => allServe(three), 5_000);
        isolateAndRejoin(three, away, back, new Prng(7 * seed));
        expect(
          three.runUntil(() => allServe(three), PASSED_OVER_MS),
          `seed ${seed}`,
        ).toBe(true);
      }
    },
  );
});
