import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { EnsembleLinks, type PeerPorts } from './ensemble-links.ts';
import { fourLetterWord } from './four-letter-word.ts';
import { freePort } from './free-port.ts';
import { pollPause, prepareServer, type RunningServer } from './server.ts';
import type { ServerKind } from './server-command.ts';
import { freshDirectory } from './work-directory.ts';

export interface EnsembleOptions {
  /** The voters; the first one has sid 1. */
  readonly members: readonly ServerKind[];
  /** The observers; their sids follow those of the voters. */
  readonly observers?: readonly ServerKind[];
  readonly tickTimeMs?: number;
  /** Additional zoo.cfg lines of every member. */
  readonly config?: Readonly<Record<string, string>>;
  /** Additional JVM flags. Vivarium members read them too. */
  readonly jvmFlags?: string;
  /** Additional zoo.cfg lines of one member. */
  readonly configOf?: (sid: number) => Readonly<Record<string, string>>;
  /** Additional JVM flags of one member. The list is read at each start. */
  readonly flagsOf?: (sid: number) => readonly string[];
  /** Adds the client ports to the server lines, so that a dashboard can discover the members. */
  readonly listsClientPorts?: boolean;
  /** Connects the members through proxies (`links`), so that links can be cut, stalled and delayed. */
  readonly proxied?: boolean;
  /** Gives each member a second pair of ports. Apache needs `-Dzookeeper.multiAddress.enabled=true` for that. */
  readonly hasTwoAddresses?: boolean;
  /** Prefix of the members' directory names, to make them recognizable. */
  readonly label?: string;
}

/** The mode that `srvr` reports. A member that is not running or not serving has no mode. */
export type Mode = 'leader' | 'follower' | 'observer' | 'standalone' | 'read-only';

export interface EnsembleMember {
  readonly sid: number;
  readonly kind: ServerKind;
  readonly isObserver: boolean;
  readonly server: RunningServer;
  mode(timeoutMs?: number): Promise<Mode | undefined>;
  /**
   * Resolves with the mode as soon as `srvr` reports one. After `timeoutMs`, rejects with the last lines of the log.
   */
  untilServing(timeoutMs?: number): Promise<Mode>;
  /** Deletes the member's transaction logs and snapshots but keeps myid, so it restarts with an empty disk. */
  wipe(): void;
}

/** Up to five JVMs share two cores, so prefer a fast start to peak speed. */
const JVM_FLAGS = '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx512m';
const servingTimeoutMs = 60_000;
/** Silence that members, sessions and single requests survive. On a busy machine, any process may stall for seconds. */
const STALL_MS = 20_000;
/** Timeout of a request that is repeated anyway. A paused member never answers, and a starting one may not. */
const POLL_TIMEOUT_MS = 1_000;

/**
 * Starts an ensemble on loopback and resolves when every member is serving. If a member is not serving in time, all
 * members are killed.
 *
 * The voter with the largest sid becomes the leader: it is in the quorum that starts first, and all data directories
 * are empty.
 */
export async function startEnsemble(options: EnsembleOptions): Promise<Ensemble> {
  const ensemble = await prepareEnsemble(options);
  const { voters, observers } = ensemble;
  const bare = (voters.length >> 1) + 1;
  const first = [...voters.slice(0, bare - 1), ...voters.slice(-1)];
  const rest = voters.filter((member) => !first.includes(member));
  try {
    for (const some of [first, [...rest, ...observers]]) {
      for (const member of some) member.server.launch();
      await Promise.all(some.map((member) => member.untilServing()));
    }
  } catch (error) {
    await ensemble.end();
    throw error;
  }
  return ensemble;
}

/** Writes the configuration of every member without starting any. */
export async function prepareEnsemble(options: EnsembleOptions): Promise<Ensemble> {
  const kinds = [...options.members, ...(options.observers ?? [])];
  const ports = new Map<number, PeerPorts>();
  const seconds = new Map<number, string>();
  const clientPorts = new Map<number, number>();
  for (const index of kinds.keys()) {
    if (options.listsClientPorts === true) clientPorts.set(index + 1, await freePort());
    if (options.hasTwoAddresses === true)
      seconds.set(index + 1, `|127.0.0.1:${await freePort()}:${await freePort()}`);
    ports.set(index + 1, { quorum: await freePort(), election: await freePort() });
  }
  const { jvmFlags = '', tickTimeMs = 1_000 } = options;
  const silentTicks = Math.max(20, Math.ceil(STALL_MS / tickTimeMs));
  const env = { JAVA_TOOL_OPTIONS: `${JVM_FLAGS} ${jvmFlags}`, SERVER_JVMFLAGS: jvmFlags };
  const links = options.proxied === true ? await EnsembleLinks.open(ports) : undefined;
  const members: EnsembleMember[] = [];
  for (const [index, kind] of kinds.entries()) {
    const sid = index + 1;
    const isObserver = index >= options.members.length;
    const dir = freshDirectory(`${options.label ?? 'ensemble'}-${sid}-${kind}`);
    const config: Record<string, string> = {
      tickTime: String(tickTimeMs),
      initLimit: '20',
      syncLimit: String(silentTicks),
      maxSessionTimeout: String(silentTicks * tickTimeMs),
      ...(isObserver ? { peerType: 'observer' } : {}),
      ...options.config,
      ...options.configOf?.(sid),
    };
    for (const [other, real] of ports) {
      const { quorum, election } = links === undefined || other === sid ? real : links.portsFor(sid, other);
      const role = other > options.members.length ? ':observer' : '';
      config[`server.${other}`] = `127.0.0.1:${quorum}:${election}${seconds.get(other) ?? ''}${role}`;
      if (clientPorts.has(other)) config[`server.${other}`] += `;127.0.0.1:${clientPorts.get(other)}`;
    }
    if (clientPorts.has(sid)) config.clientPort = String(clientPorts.get(sid));
    const server = await prepareServer({ kind, dir, config, env, flags: options.flagsOf?.(sid) ?? [] });
    writeFileSync(join(server.dataDir, 'myid'), `${sid}\n`);
    members.push(new Member(sid, isObserver, server));
  }
  return new Ensemble(members, links);
}

export class Ensemble {
  /** All members: the voters in order of sid, then the observers. */
  readonly members: readonly EnsembleMember[];
  /** Undefined unless the ensemble was created with `proxied`. */
  readonly links: EnsembleLinks | undefined;

  constructor(members: readonly EnsembleMember[], links: EnsembleLinks | undefined) {
    this.members = members;
    this.links = links;
  }

  get voters(): readonly EnsembleMember[] {
    return this.members.filter((member) => !member.isObserver);
  }

  get observers(): readonly EnsembleMember[] {
    return this.members.filter((member) => member.isObserver);
  }

  /** Connect string with all members. */
  get address(): string {
    return this.members.map((member) => member.server.address).join(',');
  }

  member(sid: number): EnsembleMember {
    return this.members[sid - 1]!;
  }

  /** Returns each member's mode by sid. */
  async modes(timeoutMs?: number): Promise<Map<number, Mode | undefined>> {
    const modes = await Promise.all(this.members.map((member) => member.mode(timeoutMs)));
    return new Map(this.members.map((member, index) => [member.sid, modes[index]]));
  }

  /** Returns the leader; undefined unless exactly one member reports the mode `leader`. */
  async leader(timeoutMs?: number): Promise<EnsembleMember | undefined> {
    const modes = await this.modes(timeoutMs);
    const leaders = this.members.filter((member) => modes.get(member.sid) === 'leader');
    return leaders.length === 1 ? leaders[0] : undefined;
  }

  /** Resolves as soon as exactly one member leads. */
  async untilLed(timeoutMs = servingTimeoutMs): Promise<EnsembleMember> {
    const started = performance.now();
    for (;;) {
      const leader = await this.leader(POLL_TIMEOUT_MS);
      if (leader !== undefined) return leader;
      if (performance.now() - started > timeoutMs) {
        throw new Error(`no leader in ${timeoutMs} ms: ${await this.describe()}`);
      }
      await pollPause(started);
    }
  }

  async untilServing(timeoutMs = servingTimeoutMs): Promise<void> {
    await Promise.all(this.members.map((member) => member.untilServing(timeoutMs)));
  }

  /** Describes the sid, kind and mode of each member in one line. */
  async describe(): Promise<string> {
    const modes = await this.modes();
    return this.members
      .map(({ sid, kind, server }) => {
        const mode = server.pid === undefined ? 'down' : (modes.get(sid) ?? 'not serving');
        return `${sid} ${kind} ${mode}`;
      })
      .join(', ');
  }

  /** Kills all running processes, including paused ones. */
  async end(): Promise<void> {
    await Promise.all(this.members.map((member) => member.server.kill()));
    await this.links?.close();
  }
}

class Member implements EnsembleMember {
  readonly sid: number;
  readonly isObserver: boolean;
  readonly server: RunningServer;

  constructor(sid: number, isObserver: boolean, server: RunningServer) {
    this.sid = sid;
    this.isObserver = isObserver;
    this.server = server;
  }

  get kind(): ServerKind {
    return this.server.kind;
  }

  async mode(timeoutMs = STALL_MS): Promise<Mode | undefined> {
    try {
      const answer = await fourLetterWord(this.server.port, 'srvr', timeoutMs);
      return /^Mode: (\S+)/m.exec(answer)?.[1] as Mode | undefined;
    } catch {
      return undefined;
    }
  }

  async untilServing(timeoutMs = servingTimeoutMs): Promise<Mode> {
    const started = performance.now();
    for (;;) {
      const mode = await this.mode(POLL_TIMEOUT_MS);
      if (mode !== undefined) return mode;
      const isLate = performance.now() - started > timeoutMs;
      if (isLate || this.server.pid === undefined) {
        const what = isLate ? `does not serve after ${timeoutMs} ms` : 'has ended';
        throw new Error(`member ${this.sid} (${this.kind}) ${what}\n${lastLines(this.server.logs(), 60)}`);
      }
      // Poll, because only a client request shows whether a member serves.
      await pollPause(started);
    }
  }

  wipe(): void {
    if (this.server.pid !== undefined) throw new Error(`member ${this.sid} still runs`);
    const files = join(this.server.dataDir, 'version-2');
    if (!existsSync(files)) return;
    for (const name of readdirSync(files)) rmSync(join(files, name), { recursive: true });
  }
}

function lastLines(text: string, count: number): string {
  return text.trimEnd().split('\n').slice(-count).join('\n');
}
