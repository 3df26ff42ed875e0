import type { SimPrng } from '../../packages/sim/src/prng/prng.ts';
import type { Script } from './run-script.ts';

type Step = readonly [second: number, act: string];

/** Each returns the steps of one incident from second 0 on, after which all members run again. */
const INCIDENTS: Record<string, (prng: SimPrng, voters: number, name: string) => Step[]> = {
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
  /** The leader wakes up after its sessions' timeouts, when another one leads. */
  frozenLeader: (prng) => [
    [0, 'pause current'],
    [prng.between(15, 20), 'resume same'],
  ],
  /** The leader lacks a quorum, perhaps for less than syncLimit ticks. */
  stall: (prng, voters, name) => {
    const down = Array.from({ length: (voters - 1) / 2 }, (_, at) => `currentFollower${at + 2} ${name}`);
    return [
      ...down.flatMap((member): Step[] => [
        [0, `kill ${member}`],
        [17, `start ${member}`],
      ]),
      [5, `pause currentFollower1 ${name}`],
      [5 + prng.between(4, 8), `resume currentFollower1 ${name}`],
    ];
  },
  rollover: (_prng, _voters, name) => [
    [0, `nearRollover current ${name}`],
    [8, `rollOver current ${name}`],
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

/** Returns a long quorum loss, and a restart of the dashboard that begins at any moment of it. */
function interruptedOutage(prng: SimPrng, voters: number): Step[] {
  const sids = prng.shuffled(Array.from({ length: voters }, (_, at) => at + 1));
  const [lostSecond, backSecond] = [prng.between(0, 30) / 10, prng.between(16, 22)];
  const second = lostSecond + prng.between(0, 10 * (backSecond - lostSecond)) / 10;
  const startSecond = second + prng.between(1, 6);
  return [
    ...sids.slice(0, prng.between(Math.ceil(voters / 2), voters)).flatMap((sid, at): Step[] => [
      [at === 0 ? 0 : lostSecond, `kill ${sid}`],
      [backSecond, `start ${sid}`],
    ]),
    [second, prng.pick(['stopVivarium', 'crashVivarium'])],
    [startSecond, 'startVivarium'],
    [startSecond + 3.5, 'look'],
  ];
}

function disturbedIncident(prng: SimPrng, voters: number, name: string): Step[] {
  return [
    ...prng.pick(Object.values(INCIDENTS))(prng, voters, name),
    ...prng.pick(Object.values(DISTURBANCES))(prng, prng.between(-20, 200) / 10),
  ];
}

/** Returns the steps of two hosts whose sessions end a few seconds apart, the first closed and the second expired. */
function wavesOf(prng: SimPrng, [first, next]: readonly string[], second: number): Step[] {
  return [
    ...[first, next].map((host): Step => [second - 6, `connect ${host} ${prng.pick([12, 230])} 4 znodes`]),
    [second + 2, `closeClients ${first}`],
    [second + prng.between(8, 20), `killClients ${next}`],
  ];
}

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
  const steps = [12, 46, 80].flatMap((from, at): Step[] => {
    const incident = prng.chance(1, 6)
      ? interruptedOutage(prng, voters)
      : disturbedIncident(prng, voters, `#${at}`);
    const hosts = [1, 2].map((host) => `10.0.0.${2 * at + host}`);
    return [
      ...incident.map(([second, act]): Step => [from + second, act]),
      ...(prng.chance(1, 5)
        ? wavesOf(prng, hosts, from)
        : hosts.flatMap((host) => clientsOf(prng, host, from))),
    ];
  });
  // These clients survive every incident.
  steps.push(
    [0, `pace ${prng.pick(['rest', 'watched', 'hurried', 'hurried'])}`],
    [6, 'connect 10.0.0.9 5 10'],
  );
  if (prng.chance(2, 3)) steps.push([5, 'write']);
  if (prng.chance(1, 2)) steps.push([0, 'ownSessions 3']);
  const last: Step[] = [
    // The restarted run would otherwise be the first to find the latest ends.
    [120, 'listSessions'],
    [120, 'stopVivarium'],
    [121, 'startVivarium'],
    [130, 'look'],
  ];
  return [...steps.sort((a, b) => a[0] - b[0]), ...last].map(
    ([second, act]) => `${second.toFixed(1)} ${act}`,
  );
}
