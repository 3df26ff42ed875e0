import type { ZooKeeper } from '@vivarium/client';
import { configuredMembers, type PolledMember, reachableMembers } from '@vivarium/observe';
import type { EventBody } from '@vivarium/timeline';
import type { EnsembleClients } from '../connection/ensemble-clients.ts';
import { configOf, keeperConfigOf } from './config-of.ts';
import { named, pause } from './discover-members.ts';
import { addressOf } from './observe-members.ts';
import type { ServerIds } from './server-ids.ts';

/** Intervals at which the configuration is read, ms: until the first answer, and if `reconfig` can change it. */
const FIRST_MS = 250;
const DYNAMIC_MS = 2_000;
/** Without `reconfigEnabled` the configuration has version 0, and changes only when members restart. */
const STATIC_MS = 10_000;
/** Below a chroot, each read of Keeper's configuration needs a session of its own. */
const KEEPER_CHROOT_MS = 60_000;
const NO_SERVER = -1;
const LISTED = /^server\.\d+=/m;

export interface MembershipOptions {
  /** The polled members; `relist` changes this list in place. */
  readonly members: PolledMember[];
  /** Whether to poll the members that a dynamic configuration names with a client port. */
  readonly follows: boolean;
  readonly clients: EnsembleClients;
  /** Returns the ZooKeeper client; throws if it is not connected. */
  readonly client: () => ZooKeeper;
  readonly serverIds: ServerIds;
  readonly isKeeper: () => boolean;
  /** Whether several servers answer at the address of a polled member. */
  readonly isShared: (id: number) => boolean;
  readonly poll: (members: readonly PolledMember[]) => void;
  readonly report: (body: EventBody) => void;
  /** Called when the list of members has changed. */
  readonly onListed: () => void;
}

/** Reads the ensemble's configuration regularly, and reports which of its members are polled and which are not. */
export class Membership {
  readonly #options: MembershipOptions;
  readonly #abort = new AbortController();
  /** Server ids by address. They are kept, because a member that is down cannot be asked again. */
  readonly #sids = new Map<string, number>();
  #text: string | null = null;
  #offered: string | null = null;
  #isFromZnode = false;
  #reported = '';
  #unpolled = '';

  constructor(options: MembershipOptions) {
    this.#options = options;
  }

  start(): void {
    void this.#run(this.#abort.signal);
  }

  stop(): void {
    this.#abort.abort();
  }

  /** Supplies server lines from another source, such as `conf`. They count only while no znode has listed members. */
  offer(text: string): void {
    if (LISTED.test(text)) this.#offered = text;
  }

  /** Polls these members from now on. Their ids are server ids. */
  relist(found: readonly PolledMember[]): void {
    const { members, poll, onListed } = this.#options;
    members.splice(0, members.length, ...found);
    for (const { id, host, port } of found) this.#sids.set(addressOf(host, port), id);
    poll(found);
    this.#reported = '';
    this.report();
    onListed();
  }

  async #run(signal: AbortSignal): Promise<void> {
    const { clients, client, isKeeper } = this.#options;
    while (!signal.aborted) {
      const wasKeeper = isKeeper();
      const read = wasKeeper ? await keeperConfigOf(clients, client) : await configOf(client);
      const isListed = read !== null && LISTED.test(read);
      this.#isFromZnode ||= isListed;
      const text = isListed ? read : this.#isFromZnode ? this.#text : this.#offered;
      const isDynamic = isListed && !wasKeeper && !/^version=0$/m.test(read);
      if (text !== null && !signal.aborted) await this.#take(text, isDynamic);
      let waitMs = isListed && !isDynamic ? STATIC_MS : DYNAMIC_MS;
      if (wasKeeper && clients.chroot !== '' && isListed) waitMs = KEEPER_CHROOT_MS;
      await pause(this.#text === null && !this.#isConnected() ? FIRST_MS : waitMs, signal);
    }
  }

  #isConnected(): boolean {
    try {
      return this.#options.client().state.name === 'connected';
    } catch {
      return false;
    }
  }

  async #take(text: string, isDynamic: boolean): Promise<void> {
    const { members, serverIds, follows, isShared } = this.#options;
    if (text === this.#text && !this.#sidsOf(members).includes(null)) return;
    const asked = [...members];
    const found = await serverIds.of(asked, text);
    for (const [at, { host, port, role }] of asked.entries()) {
      const sid = found.sids[at] ?? null;
      // A member with a role was listed from the configuration, so its server id is known.
      if (sid !== null && role === undefined) this.#sids.set(addressOf(host, port), sid);
    }
    const sids = this.#sidsOf(asked);
    const isFollowed = follows && isDynamic && !asked.some(({ id }) => isShared(id));
    const { resolves } = this.#options.clients;
    const reachable = isFollowed ? await reachableMembers({ ...found, sids }, asked, resolves) : new Map();
    if (this.#abort.signal.aborted) return;
    this.#text = text;
    const next = named(asked, { ...found, members: reachable, sids });
    const isComplete = next.length > 0 && next.length === found.members.size;
    if (isComplete && listOf(next) !== listOf(members)) this.relist(next);
    else this.report();
  }

  #sidsOf(members: readonly PolledMember[]): (number | null)[] {
    return members.map(({ host, port }) => this.#sids.get(addressOf(host, port)) ?? null);
  }

  /** Reports the members again if anything has changed. */
  report(): void {
    const { members, isShared, report, onListed } = this.#options;
    if (this.#text === null) return;
    // An address in front of several servers is none of them.
    const sids = this.#sidsOf(members).map((sid, at) => (isShared(members[at]?.id ?? 0) ? NO_SERVER : sid));
    const configured = configuredMembers(this.#text, members, sids);
    const reported = JSON.stringify(configured);
    if (reported === this.#reported) return;
    this.#reported = reported;
    report({ type: 'membersConfigured', ...configured });
    const unpolled = configured.members
      .flatMap((each) => (each.unpolled === undefined ? [] : [each.id]))
      .join();
    if (unpolled !== this.#unpolled) onListed();
    this.#unpolled = unpolled;
  }
}

function listOf(members: readonly PolledMember[]): string {
  return members.map(({ id, host, port, role }) => `${id} ${host} ${port} ${role ?? 'voter'}`).join();
}
