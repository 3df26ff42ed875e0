// Models the sessions of applications on top of the true states of the members, and prints them as Apache's servers do.

import { hex64 } from '@vivarium/jute';
import type { Stage } from '../../packages/sim/test/observer/faults.ts';

const STEP_MS = 250;
const TICK_MS = 2_000;
/** A member closes a connection without a session, such as that of a command, after this long, ms. */
const SESSIONLESS_MS = 10_000;
export const OWN_SESSION = 1n;
/** The host of the sessions that each run of the dashboard opens. */
export const OWN_HOST = '127.0.0.2';

/** What clients do. After `killClients` they have no connection; after `freezeClients` they keep it but are silent. */
export type Fate = 'killClients' | 'freezeClients' | 'closeClients';

export interface TrueSession {
  readonly id: bigint;
  readonly host: string;
  readonly timeoutMs: number;
  /** Its ephemeral znode. */
  readonly path: string | null;
  fate: Fate | null;
  member: number | null;
  heardMs: number;
  end: { readonly atMs: number; readonly how: 'expired' | 'closed' } | null;
}

const roundedUp = (ms: number, stepMs: number): number => (Math.floor(ms / stepMs) + 1) * stepMs;
const deadlineOf = ({ heardMs, timeoutMs }: TrueSession): number => roundedUp(heardMs + timeoutMs, TICK_MS);

export class SessionPopulation {
  /** Includes those that have ended. */
  readonly all = new Map<bigint, TrueSession>();
  onEnd: (session: TrueSession) => void = () => {};
  #open: TrueSession[] = [];
  #epoch = 0;
  /** The sessions that each process has expired. */
  readonly #expired = new WeakMap<object, number>();
  readonly #stage: Stage;
  readonly #startMs: number;

  /** @param startMs the members' wall clock at the start of the run */
  constructor(stage: Stage, startMs: number) {
    this.#stage = stage;
    this.#startMs = startMs;
    if (stage.setUp.version !== '3.4.14')
      for (const [index, port] of stage.ports.entries())
        port.expiredSessions = () => this.#expired.get(stage.world.host(index + 1).member!) ?? 0;
    this.connect('127.0.0.1', 1, 30_000, false);
    this.#step();
  }

  connect(host: string, count: number, timeoutMs: number, hasZnode: boolean): TrueSession[] {
    return Array.from({ length: count }, (_, added) => {
      const id = OWN_SESSION + BigInt(this.all.size);
      const path = hasZnode ? `/workers/w${id}` : null;
      // The clients' heartbeats are spread over their interval.
      const heardMs = this.#nowMs - (added / count) * (timeoutMs / 3);
      const session = { id, host, timeoutMs, path, heardMs, fate: null, member: null, end: null };
      this.all.set(id, session);
      this.#open.push(session);
      return session;
    });
  }

  hasEndedFor({ end }: TrueSession, ms: number): boolean {
    return end !== null && this.#nowMs - end.atMs >= ms;
  }

  strike(host: string, fate: Fate): void {
    for (const session of this.#open) if (session.host === host) session.fate = fate;
  }

  /** A leader that wakes up as a replaced one counts every overdue session as expired, and commits none of that. */
  wake(sid: number, frozenMs: number): void {
    const { world, truth } = this.#stage;
    const { member } = world.host(sid);
    const { members, leader } = truth.now;
    const isReplaced = leader !== null && leader !== sid && members[sid - 1]!.mode === 'leader';
    if (member === null || !isReplaced) return;
    const overdue = this.#open.filter(({ timeoutMs }) => timeoutMs + TICK_MS <= frozenMs);
    this.#expired.set(member, (this.#expired.get(member) ?? 0) + overdue.length);
  }

  serves(sid: number | null): boolean {
    const { mode = 'off', answers = false } = this.#stage.truth.now.members[(sid ?? 0) - 1] ?? {};
    return answers && ['leader', 'follower', 'observer'].includes(mode);
  }

  cons(sid: number): string {
    const lineOf = ({ id, host, timeoutMs }: TrueSession): string =>
      ` /${host}:${40_000n + id}[1](queued=0,recved=1,sent=1,sid=${hex64(id)},to=${timeoutMs})`;
    return this.#open.flatMap((each) => (each.member === sid ? lineOf(each) : [])).join('\n');
  }

  dump(sid: number): string {
    const { mode, epoch } = this.#stage.truth.now.members[sid - 1]!;
    const isLeader = mode === 'leader';
    if (isLeader) this.#enter(epoch);
    const sessions = isLeader
      ? [...new Set(this.#open.map(deadlineOf))].flatMap((deadlineMs) => {
          const due = this.#open.filter((each) => deadlineOf(each) === deadlineMs);
          return [this.#bucket(due.length, deadlineMs), ...due.map(({ id }) => `\t${hex64(id)}`)];
        })
      : this.#open.map(({ id, timeoutMs }) => `${hex64(id)}\t${timeoutMs}ms`);
    return [
      'SessionTracker dump:',
      ...sessions,
      'ephemeral nodes dump:',
      ...this.#open.flatMap(({ id, path }) => (path === null ? [] : `${hex64(id)}:\n\t${path}`)),
      'Connections dump:',
      this.#bucket(1, roundedUp(this.#nowMs + SESSIONLESS_MS, SESSIONLESS_MS)),
      '\tip: /127.0.0.1:40000 sessionId: 0x0',
    ].join('\n');
  }

  get #nowMs(): number {
    return this.#stage.world.schedule.nowUs / 1_000;
  }

  #bucket(count: number, atMs: number): string {
    const [weekday, day, month, year, time] = new Date(this.#startMs + atMs).toUTCString().split(/,? /);
    return `${count} expire at ${weekday} ${month} ${day} ${time} UTC ${year}:`;
  }

  /** A new leader restarts all timeouts. */
  #enter(epoch: number): void {
    if (epoch <= this.#epoch) return;
    this.#epoch = epoch;
    for (const session of this.#open) session.heardMs = this.#nowMs;
  }

  #step(): void {
    const { world, truth } = this.#stage;
    world.schedule.after(STEP_MS * 1_000, () => this.#step());
    const nowMs = this.#nowMs;
    const { leader = null, members = [] } = truth.periods.at(-1) ?? {};
    if (leader === null) return;
    this.#enter(members[leader - 1]!.epoch);
    const serving = world.hosts.map(({ sid }) => sid).filter((sid) => this.serves(sid));
    for (const session of this.#open) {
      const { id, fate, member, heardMs, timeoutMs } = session;
      if (fate === 'killClients' || !serving.includes(member ?? 0)) session.member = null;
      if (fate === null) {
        session.member ??= serving[Number(id) % serving.length]!;
        if (nowMs - heardMs >= timeoutMs / 3) session.heardMs = nowMs;
      } else if (fate === 'closeClients') session.end = { atMs: nowMs, how: 'closed' };
      else if (nowMs >= deadlineOf(session)) {
        session.end = { atMs: nowMs, how: 'expired' };
        const process = world.host(leader).member!;
        this.#expired.set(process, (this.#expired.get(process) ?? 0) + 1);
      }
      if (session.end !== null) this.onEnd(session);
    }
    this.#open = this.#open.filter(({ end }) => end === null);
  }
}
