import type { SimPrng } from '../../packages/sim/src/prng/prng.ts';
import type { Script } from './run-script.ts';

type Step = readonly [second: number, act: string];

/** Each returns the steps of one incident from second 0 on, after which all members run again. */
const INCIDENTS: Record<string, (prng: SimPrng, voters: number) => Step[]> = {
  /** The next member stops about two seconds after the last one serves again. */
  rollingRestart: (prng, voters) =>
    prng
      .shuffled(Array.from({ length: voters }, (_, at) => at + 1))
      .slice(0, 3)
      .flatMap((sid, at): Step[] => [
        [7 * at, `kill ${sid}`],
        [7 * at + prng.between(30, 45) / 10, `start ${sid}`],
      ]),
  crashLoop: (prng, voters) => {
    const sid = prng.between(1, voters);
    return [0, 6, 12].flatMap((second): Step[] => [
      [second, `kill ${sid}`],
      [second + 3.5, `start ${sid}`],
    ]);
  },
  leaderKill: (prng) => [
    [0, 'kill current'],
    [prng.between(3, 14), 'start same'],
  ],
  quorumLoss: (prng, voters) =>
    prng
      .shuffled(Array.from({ length: voters }, (_, at) => at + 1))
      .slice(0, Math.ceil(voters / 2))
      .flatMap((sid): Step[] => [
        [prng.between(0, 40) / 10, `kill ${sid}`],
        [prng.between(9, 16), `start ${sid}`],
      ]),
  pause: (prng, voters) => [
    [0, `pause ${prng.between(1, voters)}`],
    [prng.between(5, 9), 'resume same'],
  ],
};

/** Each returns what happens to the dashboard from `second` on. */
const DISTURBANCES: Record<string, (prng: SimPrng, second: number) => Step[]> = {
  none: () => [],
  restart: (prng, second) => [
    [second, 'stopVivarium'],
    [second + prng.between(1, 8), 'startVivarium'],
  ],
  crash: (prng, second) => [
    [second, 'crashVivarium'],
    [second + prng.between(1, 8), 'startVivarium'],
  ],
  clockBack: (prng, second) => [[second, `setClock -${prng.pick([5, 90, 3_600])}`]],
  clockForward: (_, second) => [[second, 'setClock 40']],
  sleep: (prng, second) => [[second, `sleep ${prng.between(3, 8)}`]],
};

/** Returns the steps of clients that connect before `second`, and stop soon after it. The watch names 200 owners. */
function clientsOf(prng: SimPrng, host: string, second: number): Step[] {
  const traits = [prng.pick([1, 1, 2, 12, 12, 230]), prng.pick([4, 10, 10]), prng.pick(['', 'znodes'])];
  const fate = prng.pick(['killClients', 'freezeClients', 'freezeClients', 'closeClients']);
  return [
    [second - prng.pick([1, 6, 6]), `connect ${host} ${traits.join(' ')}`],
    [second + prng.between(0, 100) / 10, `${fate} ${host}`],
  ];
}

/**
 * Returns three incidents, each with something that happens to the dashboard before, during or after it, and with two
 * hosts whose sessions end.
 */
export function randomScript(prng: SimPrng, voters: number): Script {
  const steps = [12, 46, 80].flatMap((from): Step[] =>
    [
      ...prng.pick(Object.values(INCIDENTS))(prng, voters),
      ...prng.pick(Object.values(DISTURBANCES))(prng, prng.between(-20, 200) / 10),
    ].map(([second, act]) => [from + second, act]),
  );
  steps.push(
    [0, `pace ${prng.pick(['rest', 'watched', 'hurried', 'hurried'])}`],
    ...[12, 12, 46, 46, 80, 80].flatMap((from, at) => clientsOf(prng, `10.0.0.${at + 1}`, from)),
  );
  const last: Step[] = [
    [120, 'stopVivarium'],
    [121, 'startVivarium'],
    [130, 'look'],
  ];
  return [...steps.sort((a, b) => a[0] - b[0]), ...last].map(
    ([second, act]) => `${second.toFixed(1)} ${act}`,
  );
}
