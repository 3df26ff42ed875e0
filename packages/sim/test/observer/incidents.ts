import type { MemberHost } from '../../src/host/member-host.ts';
import type { SimPrng } from '../../src/prng/prng.ts';
import { NOWHERE } from './dashboard-network.ts';
import type { Stage } from './faults.ts';

/** An action of an incident on one member. */
export type Act = 'kill' | 'vanish' | 'start' | 'pause' | 'resume' | 'cutOff' | 'rejoin';

/** An act, its victim, and its time in seconds after the incident began. */
type Step = readonly [seconds: number, act: Act, victim: MemberHost];

/** The leader, and the fewest followers without which it has no quorum. */
interface Cast {
  readonly leader: MemberHost;
  readonly first: MemberHost;
  readonly others: readonly MemberHost[];
}

const each = (seconds: number, act: Act, victims: readonly MemberHost[]): Step[] =>
  victims.map((victim) => [seconds, act, victim]);

function pausing(victims: readonly MemberHost[], prng: SimPrng): Step[] {
  return [...each(0, 'pause', victims), ...each(prng.between(4, 9), 'resume', victims)];
}

function killing(early: readonly MemberHost[], late: readonly MemberHost[], afterSeconds: number): Step[] {
  return [
    ...each(0, 'kill', early),
    ...each(afterSeconds, 'kill', late),
    ...each(16, 'start', [...early, ...late]),
  ];
}

/** Incidents that operators meet often. Random faults seldom combine like this, because they follow one another. */
export const INCIDENTS = {
  pausedLeader: ({ leader }, prng) => pausing([leader], prng),
  pausedFollowers: ({ first, others }, prng) => pausing([first, ...others], prng),
  /** A rolling restart goes on although its first member cannot rejoin. */
  stuckMember: ({ leader, first, others }, prng) => {
    const next = prng.chance(1, 3) ? [leader, ...others.slice(1)] : others;
    return [
      [0, 'kill', first],
      [0, 'cutOff', first],
      [1, 'start', first],
      ...each(9, 'kill', next),
      ...each(17, 'start', next),
      [20, 'rejoin', first],
    ];
  },
  twoKills: ({ leader, others }, prng) => killing([leader], others, prng.pick([0.01, 0.15, 0.6])),
  /** The connect string also has an address that is no member. */
  wrongAddress: ({ leader }) => killing([leader], [], 0),
  /** The leader's address vanishes with its process, so that its port never refuses. */
  stoppedContainer: ({ leader }) => [[0, 'vanish', leader], ...killing([leader], [], 0)],
  /** The dashboard starts 5 s into this outage. */
  startInOutage: ({ leader, first, others }, prng) =>
    killing(
      prng.pick([
        [leader, first, ...others],
        [leader, ...others],
        [first, ...others],
      ]),
      [],
      0,
    ),
} satisfies Record<string, (cast: Cast, prng: SimPrng) => Step[]>;
export type Incident = keyof typeof INCIDENTS;

/** Schedules an incident from now on. `onAct` is called after each of its steps. */
export function stageIncident(
  incident: Incident,
  stage: Stage,
  prng: SimPrng,
  onAct: (act: Act, victim: MemberHost) => void,
): void {
  const { world, truth, setUp } = stage;
  const leader = world.host(truth.now.leader ?? 1);
  const followers = prng.shuffled(world.hosts.slice(0, setUp.voters).filter((host) => host !== leader));
  const [first = leader, ...others] = followers.slice(0, Math.ceil(setUp.voters / 2));
  for (const [seconds, act, victim] of INCIDENTS[incident]({ leader, first, others }, prng))
    world.schedule.after(seconds * 1_000_000, () => {
      takeStep(act, victim, stage);
      onAct(act, victim);
    });
}

export function takeStep(act: Act, victim: MemberHost, stage: Stage): void {
  stage.log(`${act} ${victim.sid}`);
  perform(act, victim, stage);
  stage.truth.update();
  for (const port of stage.ports) port.update();
}

function perform(act: Act, host: MemberHost, { world: { hosts, network }, way }: Stage): void {
  if (act === 'start') way.wrongNames.delete(host.node);
  if (act === 'vanish') way.wrongNames.set(host.node, NOWHERE);
  else if (act === 'kill') host.crash('signal');
  else if (act !== 'cutOff' && act !== 'rejoin') host[act]();
  else
    for (const { node } of hosts.filter((other) => other !== host)) {
      network[act === 'cutOff' ? 'block' : 'unblock'](host.node, node);
      network[act === 'cutOff' ? 'block' : 'unblock'](node, host.node);
    }
}
