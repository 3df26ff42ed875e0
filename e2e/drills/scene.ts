import { setMaxListeners } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { freePort, freshDirectory, type ServerKind } from '../harness/index.ts';
import { until } from '../harness/until.ts';
import { DrillClient, GUARDED_ACL } from './drill-client.ts';
import { DrillMember } from './drill-member.ts';
import { type SeedTree, seedSnapshot } from './seed-snapshot.ts';

export interface Setup {
  readonly kind: ServerKind;
  /** Value of `4lw.commands.whitelist`. */
  readonly whitelist: string;
  /** Number of servers for drills that need no certain number. Default: 1. */
  readonly members?: number;
}

const SEED_ZXID = 0x1_0000_0400n;
const START_MS = 180_000;
const POLL_MS = 250;
const RETRY_MS = 1_000;

/**
 * The servers and clients of one drill. Until the drill changes them, the servers are well configured: autopurge is on,
 * logs have their own folder, and only the drill's clients may write.
 */
export class Scene {
  readonly dir: string;
  readonly members: readonly DrillMember[];
  /** The encoded ACL of seeded and created znodes. */
  acl: Buffer = GUARDED_ACL;
  /** The members over which further clients spread. Default: all. */
  clientMembers: readonly DrillMember[];
  /** All clients that the scene has created. */
  readonly clients: DrillClient[] = [];
  readonly #ended = new AbortController();
  readonly #cleanUps: (() => unknown)[] = [];

  private constructor(dir: string, members: readonly DrillMember[]) {
    this.dir = dir;
    this.members = members;
    this.clientMembers = members;
    setMaxListeners(0, this.#ended.signal);
  }

  static async create(label: string, size: number, { kind, whitelist }: Setup): Promise<Scene> {
    const dir = freshDirectory(label);
    const members: DrillMember[] = [];
    for (let id = 1; id <= size; id += 1) {
      const ports = { client: await freePort(), quorum: await freePort(), election: await freePort() };
      members.push(new DrillMember(id, join(dir, `${id}`), ports, kind));
      writeFileSync(join(dir, `${id}`, 'data', 'myid'), `${id}`);
    }
    const scene = new Scene(dir, members);
    scene.configure({ '4lw.commands.whitelist': whitelist });
    if (size > 1) for (const each of members) scene.configure({ [`server.${each.id}`]: each.peerAddress() });
    return scene;
  }

  get addresses(): string[] {
    return this.members.map(({ address }) => address);
  }

  member(id: number): DrillMember {
    const member = this.members[id - 1];
    if (member === undefined) throw new Error(`there is no member ${id}`);
    return member;
  }

  follower(): Promise<DrillMember> {
    return this.#inMode('follower');
  }

  leader(): Promise<DrillMember> {
    return this.#inMode('leader');
  }

  async #inMode(mode: string): Promise<DrillMember> {
    for (const member of this.members) if ((await member.mode()) === mode) return member;
    throw new Error(`no member is a ${mode}`);
  }

  /** Adds lines to the zoo.cfg of all members. */
  configure(settings: Readonly<Record<string, string>>): void {
    for (const { config } of this.members) Object.assign(config, settings);
  }

  /** Gives members that have never run a tree to start from. */
  seed(tree: SeedTree, members = this.members): void {
    const lines = this.members.map((each) => `server.${each.id}=${each.peerAddress()}:participant\n`);
    const config = { data: lines.length > 1 ? `${lines.join('')}version=0` : '' };
    const snapshot = seedSnapshot(SEED_ZXID, { '/zookeeper/config': config, ...tree }, this.acl);
    for (const { snapshots } of members) {
      writeFileSync(join(snapshots, `snapshot.${SEED_ZXID.toString(16)}`), snapshot);
      for (const name of ['currentEpoch', 'acceptedEpoch']) writeFileSync(join(snapshots, name), '1');
    }
  }

  /** Starts members, and resolves when `isReady` holds for each; by default when each serves. */
  async start(
    members = this.members,
    isReady: (member: DrillMember) => unknown = (member) => member.mode(),
  ): Promise<void> {
    for (const member of members) await member.prepare();
    this.#ended.signal.throwIfAborted();
    for (const member of members) member.server.launch();
    const deadline = performance.now() + START_MS;
    for (const member of members) {
      for (;;) {
        const wasRunning = member.isRunning;
        if (await isReady(member)) break;
        if (!wasRunning || performance.now() > deadline)
          throw new Error(`member ${member.id} did not get ready\n${member.server.logs().slice(-3_000)}`);
        await this.wait(POLL_MS);
      }
    }
  }

  /** Starts a member that must not come up, and resolves when its process has exited. */
  async failToStart(member: DrillMember): Promise<void> {
    await this.start([member], () => !member.isRunning);
  }

  async kill(): Promise<void> {
    await Promise.all(this.members.map((member) => member.kill()));
  }

  /** Creates a client at 127.0.0.`host`. Clients spread over `members`. */
  client(host: number, { timeoutMs = 30_000, members = this.clientMembers } = {}): DrillClient {
    const ports = members.map((member) => member.ports.client);
    const client = new DrillClient(host, ports, this.acl, timeoutMs);
    this.clients.push(client);
    this.atEnd(() => client.drop());
    return client;
  }

  /** Repeats `work` with pauses until the scene ends. After a failure, such as a lost connection, it waits 1 s. */
  every(pauseMs: number, work: () => Promise<unknown>): void {
    const repeat = async (): Promise<void> => {
      for (;;)
        await this.wait(
          await work().then(
            () => pauseMs,
            () => RETRY_MS,
          ),
        );
    };
    // `wait` rejects when the scene ends.
    repeat().catch(() => undefined);
  }

  /** Waits; rejects when the scene ends. */
  wait(ms: number): Promise<void> {
    return delay(ms, undefined, { signal: this.#ended.signal });
  }

  /** Waits until `holds` is true. Rejects if the scene ends first. */
  async until(what: string, holds: () => unknown): Promise<void> {
    await until(what, () => {
      this.#ended.signal.throwIfAborted();
      return holds();
    });
  }

  atEnd(cleanUp: () => unknown): void {
    this.#cleanUps.push(cleanUp);
  }

  /** Ends all clients and servers, and deletes their files. */
  async end(): Promise<void> {
    this.#ended.abort();
    for (const cleanUp of this.#cleanUps.splice(0).reverse()) await cleanUp();
    await this.kill();
    rmSync(this.dir, { recursive: true, force: true, maxRetries: 5 });
  }
}
