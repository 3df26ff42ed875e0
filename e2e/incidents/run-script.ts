// Plays a script of faults on a simulated ensemble and on the dashboard that watches it.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SimPrng } from '../../packages/sim/src/prng/prng.ts';
import type { Stage } from '../../packages/sim/test/observer/faults.ts';
import { type Act, takeStep } from '../../packages/sim/test/observer/incidents.ts';
import type { SetUp } from '../../packages/sim/test/observer/set-up.ts';
import { startEnsemble } from '../../packages/sim/test/observer/simulate-observer.ts';
import { MemberFigures } from './member-figures.ts';
import { type Fate, SessionPopulation } from './session-population.ts';
import { type SimulatedDashboard, startDashboard } from './simulated-dashboard.ts';
import type { SentAlert } from './simulated-health.ts';
import type { SessionStage } from './simulated-sessions.ts';

/** The wall clock at the start of a run: 2026-01-01 12:00:00 UTC. */
export const START_MS = Date.UTC(2026, 0, 1, 12);
const SECOND_US = 1_000_000;

/**
 * One line of a script: `SECOND ACT [ARGUMENT]`. An act on a member names it as `leader`, `follower` or `other` (the
 * last follower), which keep their first meaning, as `current` (the leader at that time), as `same` (the member
 * of the last act), as `currentFollowerN` or by its ID. A name keeps its meaning in acts with the same further word.
 * The other acts are `stopVivarium`, `crashVivarium`, `startVivarium`, `setClock SECONDS`, `sleep SECONDS`, `look`, and `check`,
 * which is a look whose pages a scenario does not print. `listSessions` reads `dump` at once.
 * `connect HOST COUNT TIMEOUT_SECONDS [znodes]` opens sessions, and each `Fate` takes such a host. `pace PACE` sets how
 * often Health reads the sessions in the whole run. `write` starts a steady writer. `nearRollover MEMBER` moves a leader's
 * zxid counter close to its end, and `rollOver MEMBER` makes that leader step down.
 * Three more settings apply to the whole run: each run of the dashboard opens `ownSessions COUNT`, `unlisted` members reject
 * `cons` and `dump`, and `idle` members have no request or fsync under way when they freeze.
 */
export type Script = readonly string[];

const isSetting = (line: string): boolean => / (pace|ownSessions|unlisted|idle)\b/.test(line);

/** A difference between the dashboard's clock and the true time. */
interface ClockOffset {
  readonly offsetMs: number;
  /** The true time at which the clock was changed again. Nothing that happens later is dated with this offset. */
  readonly untilMs: number;
}

type MemberAct = Act | 'nearRollover' | 'rollOver';

interface Period {
  readonly fromMs: number;
  toMs: number;
}

export interface Performance {
  readonly stage: Stage;
  readonly sessions: SessionStage;
  /** The acts on members, at their true times. */
  readonly acts: { readonly atMs: number; readonly act: MemberAct; readonly sid: number }[];
  readonly freezes: (Period & { readonly sid: number })[];
  /** The true times in which the dashboard was stopped or asleep, or its clock was changed. */
  readonly disturbances: (Period & { readonly isRestart: boolean })[];
  readonly alerts: SentAlert[];
  /** The true times at which a poll found the port of a member closed that had responded to the last one. */
  readonly seenStops: { readonly atMs: number; readonly sid: number }[];
  /** The true times at which the dashboard was started. */
  readonly startsMs: number[];
  readonly crashesMs: number[];
  /** The highest number of expired sessions that Health has stated at a look. */
  statedExpiries: number;
  offsets: readonly ClockOffset[];
}

/** Called at each `look`, and before the dashboard stops. */
export type Look = (dashboard: SimulatedDashboard, performance: Performance, act: string) => Promise<void>;

/** The dashboard starts at second 5. */
export async function runScript(seed: number, setUp: SetUp, script: Script, look: Look): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'vivarium-incident-'));
  const stage = startEnsemble(
    seed,
    new SimPrng(seed),
    setUp,
    process.env.VIVARIUM_TRACE ? console.log : undefined,
  );
  const { machine, world, truth } = stage;
  const population = new SessionPopulation(stage, START_MS);
  const figures = new MemberFigures(stage);
  const settings = new Map(
    script.filter(isSetting).map((line) => line.split(' ').slice(1) as [string, string]),
  );
  const sessions = {
    population,
    pace: settings.get('pace') ?? 'watched',
    ownCount: Number(settings.get('ownSessions') ?? 0),
    isUnlisted: settings.has('unlisted'),
    missedMs: new Map(),
    dumpedMs: 0,
    dumpedAtStop: [],
  } as SessionStage;
  const performance: Performance = {
    stage,
    sessions,
    acts: [],
    freezes: [],
    disturbances: [],
    alerts: [],
    seenStops: [],
    startsMs: [],
    crashesMs: [],
    statedExpiries: 0,
    offsets: [{ offsetMs: START_MS, untilMs: Number.POSITIVE_INFINITY }],
  };
  const cast = new Map<string, number>();
  const castAs = (role: string): number => {
    const leader = truth.now.leader ?? 1;
    const followers = world.hosts
      .map(({ sid }) => sid)
      .filter((sid) => sid !== leader && sid <= setUp.voters);
    if (cast.size === 0)
      cast.set('leader', leader).set('follower', followers[0]!).set('other', followers.at(-1)!);
    if (role.startsWith('currentFollower')) return followers[Number(role.slice(-1)) - 1]!;
    return role === 'current' ? leader : (cast.get(role) ?? Number(role));
  };
  let dashboard: SimulatedDashboard | undefined;
  let lastSid = 0;
  machine.aheadMs = START_MS;
  try {
    for (const line of ['5 startVivarium', ...script.filter((each) => !isSetting(each))]) {
      const [second, act = '', argument = '', ...more] = line.split(' ');
      const atMs = Number(second) * 1_000;
      await machine.runUntil(atMs * 1_000);
      if (act === 'startVivarium') {
        dashboard = await startDashboard(stage, sessions, directory, performance.alerts);
        const stop = performance.disturbances.findLast(({ isRestart }) => isRestart);
        if (stop !== undefined) stop.toMs = atMs;
        performance.startsMs.push(atMs);
        noteStops(dashboard, performance);
      } else if (act === 'look' || act === 'check') await look(dashboard!, performance, act);
      else if (act === 'listSessions') await dashboard!.sessions.list();
      else if (act === 'stopVivarium' || act === 'crashVivarium') {
        await look(dashboard!, performance, act);
        if (act === 'crashVivarium') performance.crashesMs.push(atMs);
        await dashboard!.stop(act === 'stopVivarium' ? 'stop' : 'crash');
        dashboard = undefined;
        performance.disturbances.push({ fromMs: atMs, toMs: Number.POSITIVE_INFINITY, isRestart: true });
      } else if (act === 'setClock') {
        const byMs = Number(argument) * 1_000;
        machine.aheadMs += byMs;
        performance.disturbances.push({ fromMs: atMs, toMs: atMs, isRestart: false });
        const past = performance.offsets.map((each) => ({ ...each, untilMs: Math.min(each.untilMs, atMs) }));
        // A clock that is set back takes the records of this run along.
        const moved = byMs < 0 ? past.map((each) => ({ ...each, offsetMs: each.offsetMs + byMs })) : [];
        const present = { offsetMs: machine.aheadMs, untilMs: Number.POSITIVE_INFINITY };
        performance.offsets = [...past, ...moved, present];
      } else if (act === 'sleep') {
        machine.suspend('sleep', Number(argument) * SECOND_US);
        performance.disturbances.push({
          fromMs: atMs,
          toMs: atMs + Number(argument) * 1_000,
          isRestart: false,
        });
      } else if (act === 'write') figures.isWriting = true;
      else if (act === 'connect')
        population.connect(argument, Number(more[0]), Number(more[1]) * 1_000, more[2] === 'znodes');
      else if (act.endsWith('Clients')) population.strike(argument, act as Fate);
      else {
        lastSid = argument === 'same' ? lastSid : (cast.get(`${more[0]} ${argument}`) ?? castAs(argument));
        if (more[0] !== undefined) cast.set(`${more[0]} ${argument}`, lastSid);
        if (act === 'resume') {
          const fromMs = performance.acts.findLast(
            (each) => each.act === 'pause' && each.sid === lastSid,
          )!.atMs;
          performance.freezes.push({ sid: lastSid, fromMs, toMs: atMs });
          population.wake(lastSid, atMs - fromMs);
          if (!settings.has('idle')) figures.noteFreeze(lastSid, atMs - fromMs);
        }
        performance.acts.push({ atMs, act: act as MemberAct, sid: lastSid });
        if (act === 'nearRollover' || act === 'rollOver') figures[act](lastSid);
        else takeStep(act as Act, world.host(lastSid), stage);
      }
    }
  } finally {
    await dashboard?.stop('stop');
    rmSync(directory, { recursive: true, force: true });
  }
}

function noteStops({ observer }: SimulatedDashboard, { stage, seenStops }: Performance): void {
  const running = new Set<number>();
  observer.subscribe(({ event }) => {
    const kind = event.type === 'statusUnavailable' ? event.kind : event.type;
    if (kind === 'statusPolled' || kind === 'not-serving') running.add(event.member);
    else if (kind === 'refused' && running.delete(event.member))
      seenStops.push({ atMs: stage.world.schedule.nowUs / 1_000, sid: event.member });
  });
}
