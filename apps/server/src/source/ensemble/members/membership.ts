import type { LookupAddress } from 'node:dns';
import { formatEndpoint, type ZooKeeper } from '@vivarium/client';
import type { StandingView, UncountedServer } from '@vivarium/contract';
import {
  type Ask,
  configuredMembers,
  type EnsembleObserver,
  type PolledMember,
  readConfiguration,
  type Where,
} from '@vivarium/observe';
import type { EventBody, MemberView, TimelineEvent } from '@vivarium/timeline';
import type { EnsembleClients } from '../../connection/ensemble-clients.ts';
import type { ProvenMember } from '../../connection/members-file.ts';
import { NO_MEMBERS, ProvenMembers } from '../../connection/proven-members.ts';
import type { ServerIdentity } from '../../connection/same-ensemble.ts';
import { GivenAddresses, isAt } from './given-addresses.ts';
import { LeaderConfig } from './leader-config.ts';
import { type FoundMembers, MemberFinder } from './member-finder.ts';
import { membersToPoll, withAddresses } from './members-to-poll.ts';
import { pause } from './pause.ts';
import { configOf, keeperConfigOf } from './read-config.ts';
import type { ServerIds } from './server-ids.ts';
import { addressesBehind, hasServerLines, type ServerLines } from './server-lines.ts';

/** Intervals at which the configuration is read, ms: until the first answer, and if `reconfig` can change it. */
const FIRST_MS = 250;
const DYNAMIC_MS = 2_000;
/** The configuration of a standalone server, and one of version 0 (no `reconfigEnabled`), change only at a restart. */
const STATIC_MS = 10_000;
/** Below a chroot, each read of Keeper's configuration needs a session of its own. */
const KEEPER_CHROOT_MS = 60_000;
const NO_SERVER = -1;
/** Wait for the first answer of each given address, and the step in which that is checked, ms. */
const [PENDING_MS, PENDING_STEP_MS] = [1_000, 20];
/** The wait for an address that alone has led to a session. Until it answers, it would be listed beside its own line. */
const LONE_PENDING_MS = 10_000;

/** Differences between the given addresses and the members that the user can settle. */
export type ConnectionAdvice = Pick<StandingView, 'spareAddresses' | 'portsUnknownAt' | 'uncountedServers'>;

export interface MembershipOptions {
  /** The polled members, at first those of the connect string. The list is changed in place. */
  readonly members: PolledMember[];
  /** Whether to look for the members that the connect string lacks. */
  readonly follows: boolean;
  readonly clients: EnsembleClients;
  /** Returns the ZooKeeper client; throws if it is not connected. */
  readonly client: () => ZooKeeper;
  readonly serverIds: ServerIds;
  /** Supplies the members of an earlier run, and receives those of this one. Default: an empty list in memory. */
  readonly proven?: ProvenMembers;
  readonly observer: Pick<EnsembleObserver, 'view' | 'relist' | 'subscribe' | 'confirmMember'>;
  readonly report: (body: EventBody) => void;
  /** Called when the list of members has changed. */
  readonly onListed?: () => void;
  readonly onAdvice?: (advice: ConnectionAdvice) => void;
  /** Default: that of `clients`. */
  readonly ask?: Ask;
}

/** Reads the ensemble's configuration regularly, decides where each member is polled, and reports those that are not. */
export class MembershipTracker {
  readonly #options: MembershipOptions;
  readonly #given: readonly PolledMember[];
  readonly #finder: MemberFinder;
  readonly #proven: ProvenMembers;
  readonly #abort = new AbortController();
  readonly #addresses: GivenAddresses;
  readonly #leaderConfig = new LeaderConfig((where) => this.#identify(where));
  /** Addresses at which several servers answered when they were last polled. */
  readonly #shared = new Set<string>();
  #refreshed: Promise<void> = Promise.resolve();
  #retried: Promise<void> = Promise.resolve();
  #text: string | null = null;
  #offered: string | null = null;
  /** The /zookeeper/config of the session's server, which can differ from the leader's. */
  #ownText: string | null = null;
  #isFromZnode = false;
  #isDynamic = false;
  #usesServerIds = false;
  #hasLeftOut = false;
  #reported = '';
  #unpolled = '';

  constructor(options: MembershipOptions) {
    this.#options = options;
    this.#given = [...options.members];
    this.#finder = new MemberFinder({
      addressesOf: (host) => this.#addressesOf(host),
      identify: (where) => this.#identify(where),
      hasSession: () => this.#session() !== null,
      nowMs: () => performance.now(),
    });
    this.#proven = options.proven ?? new ProvenMembers(options.clients);
    this.#addresses = new GivenAddresses(this.#given, {
      ask: options.ask ?? options.clients.ask,
      addressesOf: (host) => this.#addressesOf(host),
      serverIdsOf: async (some, config) => (await options.serverIds.of(some, config)).sids,
      savedSid: (where) => this.#savedSid(where),
      identify: (where) => this.#identify(where),
      onUpdate: () =>
        this.#text === null ? queueMicrotask(() => this.#leaveOutUnheard()) : void this.refresh(),
      nowMs: () => performance.now(),
    });
    options.observer.subscribe(({ event }) => this.#notice(event));
    options.observer.confirmMember = (where) => this.#confirm(where);
  }

  start(): void {
    this.#restore();
    void this.#run(this.#abort.signal);
  }

  stop(): void {
    this.#abort.abort();
  }

  /** Supplies server lines from another source, such as `conf`. They count only while no znode has listed members. */
  offer(text: string): void {
    if (hasServerLines(text)) this.#offered = text;
  }

  /** Reads the configuration and looks for missing members, after any such round that is under way. */
  refresh(): Promise<void> {
    this.#refreshed = this.#refreshed.then(() => (this.#abort.signal.aborted ? undefined : this.#refresh()));
    return this.#refreshed;
  }

  /** Resolves when every given address has answered or failed, and the members are listed accordingly. */
  async settled(): Promise<void> {
    await this.#retried;
    await this.#refreshed;
  }

  /** Makes server ids the members' ids from now on, as in votes. */
  useServerIds(): Promise<void> {
    this.#usesServerIds = true;
    return this.refresh();
  }

  /** Returns the server id of a polled member. One with a role was listed from the configuration, under that id. */
  sidOf(member: PolledMember): number | null {
    return member.role === undefined ? this.#addresses.sidOf(member) : member.id;
  }

  /** Returns the servers that the session's server lists and the leader does not, as during a rolling growth. */
  uncountedServers(): UncountedServer[] {
    if (this.#ownText === null || this.#text === null) return [];
    const counted = readConfiguration(this.#text).members;
    const own = [...readConfiguration(this.#ownText).members.values()];
    return own.filter(({ sid }) => !counted.has(sid)).map(({ sid, host }) => ({ sid, host }));
  }

  /** Looks for members at these ports of the hosts that several server lines share. Returns the ports that have one. */
  async tryPorts(ports: readonly number[]): Promise<number[]> {
    const search = this.#refreshed.then(async () => {
      if (this.#text === null || !this.#options.follows) return [];
      const lines = readConfiguration(this.#text).members;
      return this.#finder.tryPorts(ports, lines, await this.#addresses.match(lines, this.#text));
    });
    this.#refreshed = search.then(() => this.#refresh());
    await this.#refreshed;
    return search;
  }

  /** Reports the saved voters before the first poll, so that a given member that is down does not pass for all. */
  #restore(): void {
    const { config, members } = this.#proven.list;
    const [first] = this.#given;
    if (config === null || first === undefined) return;
    this.#finder.restore(members, first);
    const unknown = this.#given.length > 1 ? NO_SERVER : null;
    const sids = this.#given.map((each) => this.#savedSid(each) ?? unknown);
    this.#options.report({ type: 'membersConfigured', ...configuredMembers(config, this.#given, sids) });
  }

  /** Drops the saved members, because the servers have turned out to have no configuration. */
  async #forget(): Promise<void> {
    if (this.#proven.list.config === null) return;
    this.#text = null;
    this.#poll(this.#given);
    this.#options.onAdvice?.({});
    this.#options.report({ type: 'membersConfigured', members: [], strays: [] });
    await this.#proven.keep(NO_MEMBERS);
  }

  async #run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.refresh();
      await pause(this.#intervalMs(), signal);
    }
  }

  #intervalMs(): number {
    if (this.#text === null && this.#session() === null) return FIRST_MS;
    const [only, second] = this.#options.observer.view.members;
    if (only?.mode === 'standalone' && second === undefined && this.#given.length === 1) return STATIC_MS;
    if (!this.#isFromZnode || this.#isDynamic) return DYNAMIC_MS;
    return this.#isKeeper() && this.#options.clients.chroot !== '' ? KEEPER_CHROOT_MS : STATIC_MS;
  }

  async #refresh(): Promise<void> {
    const { clients, client, follows } = this.#options;
    const isKeeper = this.#isKeeper();
    const hasSession = this.#session() !== null;
    const read = isKeeper ? await keeperConfigOf(clients, client) : await configOf(client);
    const isListed = read !== null && hasServerLines(read);
    this.#isFromZnode ||= isListed;
    this.#ownText = isListed ? read : null;
    if (this.#text === null && isListed) await this.#awaitFirstAnswers();
    if (isListed) this.#isDynamic = !isKeeper && !/^version=0$/m.test(read);
    const isStatic = isListed && follows && !isKeeper && !this.#isDynamic;
    const decisive = isStatic ? await this.#ofLeader(read) : read;
    const fresh = isListed ? decisive : this.#isFromZnode ? this.#text : this.#offered;
    if (fresh === null && read !== null) await this.#forget();
    const needsSaved = read === null && (this.#text !== null || this.#addresses.hasFailure);
    const text = fresh ?? (needsSaved ? this.#proven.list.config : null);
    if (text !== null) await this.#follow(text, follows && !isKeeper);
    else if (follows && clients.tunnel?.kind === 'kube') this.#pollPods(clients.tunnel.servers ?? []);
    else if (follows && !this.#isKeeper()) await this.#spread(hasSession);
    this.#leaveOutUnheard();
  }

  /** A standalone server has no other members, so an address that has never answered is only advice on the connection. */
  #leaveOutUnheard(): void {
    if (this.#text !== null || this.#abort.signal.aborted) return;
    const unheard = this.#addresses.unheardBesideStandalone();
    if (unheard.length === 0 && !this.#hasLeftOut) return;
    this.#hasLeftOut = unheard.length > 0;
    const next = this.#given.filter((each) => !unheard.includes(each));
    this.#poll(next);
    const spareAddresses = this.#addresses.spare(new Map(), next, true);
    this.#options.onAdvice?.(spareAddresses.length === 0 ? {} : { spareAddresses });
    this.#retried = Promise.all([this.#retried, this.#addresses.retry(next)]).then(() => undefined);
  }

  async #ofLeader(own: string): Promise<string> {
    const { members, observer } = this.#options;
    const { view } = observer;
    const inMode = (mode: MemberView['mode']) =>
      members.flatMap((member) => {
        const seen = view.members.find(({ id }) => id === member.id);
        return seen?.mode === mode && seen.failure === null
          ? { ...member, sinceMs: seen.condition.sinceMs }
          : [];
      });
    const [leader = null, rival] = inMode('leader');
    return this.#leaderConfig.of(own, {
      epoch: view.epoch,
      leader: rival === undefined ? leader : null,
      followers: inMode('follower'),
      sessionAt: this.#session()?.peer?.address,
    });
  }

  async #follow(text: string, searches: boolean): Promise<void> {
    const lines = readConfiguration(text).members;
    const isFirst = this.#text === null;
    const wasPending = this.#addresses.isPending;
    let given = await this.#addresses.match(lines, text);
    // An answer during the first match starts no other round, and would leave its member listed twice.
    if (wasPending && !this.#addresses.isPending) given = await this.#addresses.match(lines, text);
    this.#text = text;
    // The search can take seconds. Until it ends, the given addresses must not pass for the whole ensemble.
    if (isFirst && this.#given.length > 1) this.#list(lines, { found: [], given }, false);
    else if (isFirst) this.#report();
    const searched = searches ? await this.#finder.find(lines, given) : { found: [], given };
    const located = await this.#addresses.withoutRemoved(lines, searched);
    const own = given.flatMap(({ member: { host, port }, sid, isUnproven, isLeftOver }): ProvenMember[] => {
      const isReplaced = isUnproven === true && searched.found.some(({ id }) => id === sid);
      return sid === null || isReplaced || isLeftOver ? [] : [{ sid, host, port, origin: 'given' }];
    });
    // Sessions get the list first: once a member is shown, the given one may stop.
    if (searches && !this.#abort.signal.aborted)
      await this.#proven.keep({ config: text, members: [...own, ...this.#finder.proven] });
    const polled = this.#list(lines, located, searches && this.#isDynamic);
    const unpolled = [...lines.keys()].filter((sid) => !polled.some((each) => this.sidOf(each) === sid));
    const spareAddresses = this.#addresses.spare(lines, polled, unpolled.length === 0);
    const [portsUnknownAt] = searches ? this.#finder.hostsWithoutPort(unpolled, lines, given) : [];
    const uncountedServers = this.uncountedServers();
    const advice: ConnectionAdvice = {};
    if (spareAddresses.length > 0) advice.spareAddresses = spareAddresses;
    if (portsUnknownAt !== undefined) advice.portsUnknownAt = portsUnknownAt;
    if (uncountedServers.length > 0) advice.uncountedServers = uncountedServers;
    this.#options.onAdvice?.(advice);
  }

  #list(lines: ServerLines, located: FoundMembers, isDynamic: boolean): PolledMember[] {
    const next = membersToPoll(lines, located, { isDynamic, usesServerIds: this.#usesServerIds });
    this.#usesServerIds ||= next.some(({ role }) => role !== undefined);
    this.#poll(next);
    if (this.#given.length > 1 && !this.#abort.signal.aborted)
      this.#retried = Promise.all([this.#retried, this.#addresses.retry(next)]).then(() => undefined);
    return next;
  }

  /** Gives the status poll a moment, so that a member is not judged before its first answer. */
  async #awaitFirstAnswers(): Promise<void> {
    const isLone = this.#given.length === 1 && this.#proven.list.config === null;
    const waitMs = isLone ? LONE_PENDING_MS : PENDING_MS;
    for (let ms = 0; ms < waitMs && this.#addresses.isPending; ms += PENDING_STEP_MS)
      await pause(PENDING_STEP_MS, this.#abort.signal);
  }

  #savedSid(given: Where): number | null {
    return this.#proven.list.members.find(isAt(given))?.sid ?? null;
  }

  /** Without a quorum, and in ZooKeeper 3.4, there are no server lines. Each address of a single name is polled then. */
  async #spread(hasSession: boolean): Promise<void> {
    const { members, observer } = this.#options;
    const [only, ...others] = this.#given;
    if (only === undefined || others.length > 0) return;
    const isSpread = !members.some(isAt(only));
    const hidesOthers = ({ isShared, mode, failure }: MemberView): boolean =>
      hasSession ? isShared === true && mode !== 'standalone' : failure?.kind === 'not-serving';
    if (!isSpread && !observer.view.members.some(hidesOthers)) return;
    const behind = addressesBehind(only, await this.#addressesOf(only.host));
    if (behind.length > 0) this.#poll(withAddresses(isSpread ? members : [], behind));
  }

  /** Without server lines, the pods that Kubernetes lists are the members, unless they are standalone servers. */
  #pollPods(pods: readonly Where[]): void {
    const { members, observer, clients } = this.#options;
    const { tls } = clients.login;
    const isNew = ({ host }: Where): boolean => !members.some((member) => member.host === host);
    if (
      this.#hasLeftOut ||
      observer.view.members.some(({ mode }) => mode === 'standalone') ||
      !pods.some(isNew)
    )
      return;
    this.#poll(withAddresses(members, tls === undefined ? pods : pods.map((pod) => ({ ...pod, tls }))));
  }

  #poll(next: readonly PolledMember[]): void {
    const { members, observer, onListed } = this.#options;
    if (this.#abort.signal.aborted) return;
    const hasChanged = listOf(next) !== listOf(members);
    if (hasChanged) {
      members.splice(0, members.length, ...next);
      observer.relist(next);
      this.#reported = '';
    }
    this.#report();
    if (hasChanged) onListed?.();
  }

  /** Lists the members anew if a reopened forward leads to another one. That is rare if each has its own address. */
  async #confirm(where: Where): Promise<void> {
    if (this.#text === null) return;
    const relisted = this.#addresses.hasMoved(where, this.#text).then((hasMoved) => {
      return hasMoved ? this.useServerIds() : undefined;
    });
    if (this.#unpolled !== '') await relisted;
  }

  #notice(event: TimelineEvent): void {
    const member = this.#options.members.find(({ id }) => id === event.member);
    if (member === undefined) return;
    this.#addresses.notice(member, event);
    if (event.type === 'statusUnavailable' && event.kind !== 'not-serving')
      this.#finder.doubt(formatEndpoint(member));
    const isClosed = event.type === 'statusUnavailable' && event.reason.code === 'nothingListens';
    // A container reaches the forwards of its host by a name, so those are not marked.
    if (isClosed && (member.isForwarded === true || this.#unpolled !== '')) {
      this.#addresses.doubt(member);
      this.#options.serverIds.forget();
    }
    if (event.type !== 'addressShared') return;
    if (event.isShared) this.#shared.add(formatEndpoint(member));
    else this.#shared.delete(formatEndpoint(member));
    this.#finder.doubt(formatEndpoint(member));
    queueMicrotask(() => this.#report());
  }

  /** Reports the members again if anything has changed. */
  #report(): void {
    const { members, report, onListed } = this.#options;
    if (this.#text === null || this.#abort.signal.aborted) return;
    // An address in front of several servers is none of them, and one that never answered gets no free line.
    const sids = members.map((each) => {
      if (this.#shared.has(formatEndpoint(each))) return NO_SERVER;
      return this.sidOf(each) ?? (this.#addresses.hasAnswered(each) ? null : NO_SERVER);
    });
    const configured = configuredMembers(this.#text, members, sids);
    const reported = JSON.stringify(configured);
    if (reported === this.#reported) return;
    this.#reported = reported;
    report({ type: 'membersConfigured', ...configured });
    const unpolled = configured.members
      .flatMap((each) => (each.unpolled === undefined ? [] : [each.id]))
      .join();
    if (unpolled !== this.#unpolled) onListed?.();
    this.#unpolled = unpolled;
  }

  /** Only the proxy, if there is one, resolves names. */
  async #addressesOf(host: string): Promise<readonly LookupAddress[]> {
    const { route, resolver } = this.#options.clients;
    return route.proxy === undefined ? resolver.forStatus(host).catch(() => []) : [];
  }

  async #identify(where: Where): Promise<ServerIdentity> {
    const { resolver } = this.#options.clients;
    if (!(await resolver.allows(where))) return { kind: 'foreign' };
    if (this.#abort.signal.aborted) return { kind: 'unknown' };
    const identity = await this.#proven.identify(where, this.#session());
    // Only its resolution shows that a name is forbidden.
    return (await resolver.allows(where)) ? identity : { kind: 'foreign' };
  }

  #session(): ZooKeeper | null {
    try {
      const client = this.#options.client();
      return client.state.name === 'connected' ? client : null;
    } catch {
      return null;
    }
  }

  #isKeeper(): boolean {
    return this.#options.observer.view.members.some(({ version }) =>
      version?.startsWith('ClickHouse Keeper'),
    );
  }
}

function listOf(members: readonly PolledMember[]): string {
  return JSON.stringify(
    members.map(({ id, name, host, port, role, isForwarded }) => [id, name, host, port, role, isForwarded]),
  );
}
