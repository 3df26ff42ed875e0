// The dashboard opens many ZooKeeper sessions to one ensemble, for the tree, for monitoring and for shells. They are
// all created here, so that they use the same servers, chroot, proxy, TLS settings and credentials. This module also
// decides which servers may receive those credentials.
//
// - Given servers are the addresses in the connect string.
// - Found members are additional members that the dashboard has discovered.
// - A confined session connects only to given servers. A session with credentials is confined unless
//   `trustFoundMembers` is set, because anyone who can add a member to the ensemble could capture them.
//
// For example, the connect string is zk1:2181, and the dashboard discovers zk2 and zk3. If zk1 stops, a session without
// credentials moves to zk2 or zk3. A session with a digest password waits for zk1.

import {
  type ClientState,
  type ConnectString,
  type Endpoint,
  formatConnectString,
  formatEndpoint,
  parseConnectString,
  type ResolveHost,
  type Roster,
  type Route,
  rotatingLookup,
  ZooKeeper,
  type ZooKeeperOptions,
} from '@vivarium/client';
import { REQUEST_BYTES_MAX, type SettingsPlace } from '@vivarium/contract';
import { type Ask, fourLetterWord, type Where } from '@vivarium/observe';
import { HOUR_MS } from '@vivarium/timeline';
import { apiError } from '../../base/faults.ts';
import { ManagedTunnel } from '../tunnels/managed-tunnel.ts';
import { askKeeperAware, greetsAsKeeper } from './keeper-handshake.ts';
import { MemberResolver } from './member-resolver.ts';
import { OwnConnections } from './own-connections.ts';
import { OwnReads } from './own-reads.ts';
import { OwnSessions } from './own-sessions.ts';
import { type FoundServers, SessionServers } from './session-servers.ts';
import { digestIdsIn, ShellClient } from './shell-client.ts';

const SESSION_TIMEOUT_MS = 30_000;
const REPORT_AGAIN_MS = HOUR_MS;

/**
 * Connection settings of an ensemble. For an ensemble in the configuration file, `connectionOf` of `@vivarium/config`
 * returns these settings.
 */
export interface EnsembleClientOptions {
  readonly connectString: string;
  readonly options: Pick<
    ZooKeeperOptions,
    'tls' | 'proxy' | 'resolve' | 'auth' | 'sasl' | 'kerberos' | 'beforeRead' | 'maxRequestBytes'
  >;
  /** The dashboard's own ports, at which it never looks for a member. */
  readonly ownPorts?: readonly number[];
  /** The networks in which it may look for members. Default: all. */
  readonly networks?: readonly string[];
  /** Whether logins may go to members that are not in the connect string. Default: false. */
  readonly trustFoundMembers?: boolean;
  /** The source of the connection settings. Default: `flags`. */
  readonly configuredIn?: SettingsPlace;
}

/** Creates the dashboard's ZooKeeper clients for one ensemble. */
export class EnsembleClients {
  readonly servers: readonly Endpoint[];
  /** Chroot path from the connect string; "" if there is no chroot. */
  readonly chroot: string;
  readonly connectString: string;
  readonly configuredIn: SettingsPlace;
  readonly login: EnsembleClientOptions['options'];
  /** Route for every connection to a member, whichever port it goes to. */
  readonly route: Route;
  /** Sends a four-letter command over `route`. */
  readonly ask: Ask;
  /** Shared with the clients that `anonymousAt` and `below` return. */
  readonly own: {
    readonly sessions: OwnSessions;
    readonly reads: OwnReads;
    readonly connections: OwnConnections;
  };
  /** Shared like `own`. */
  readonly resolver: MemberResolver;
  /** The discovered members that sessions can use in addition to `servers`; null if discovery is not running. */
  found: FoundServers | null = null;
  /** Lists the members that must accept a large write; null unless a dashboard watches them. */
  roster: ((config: string) => Promise<Roster>) | null = null;
  readonly #trustsFound: boolean;
  readonly #choices = new WeakMap<ZooKeeper, SessionServers>();
  readonly #quietUntilMs = new Map<string, number>();
  /** Receives the cause of a failed Kerberos login, for the terminal or the log. */
  onKerberosFault: (cause: string) => void = () => {};

  /** @throws TypeError for an invalid connect string */
  constructor(
    {
      connectString,
      options,
      ownPorts,
      networks,
      trustFoundMembers = false,
      configuredIn = 'flags',
    }: EnsembleClientOptions,
    own = { sessions: new OwnSessions(), reads: new OwnReads(), connections: new OwnConnections() },
    resolver?: MemberResolver,
  ) {
    this.own = own;
    this.configuredIn = configuredIn;
    this.#trustsFound = trustFoundMembers;
    const parsed: ConnectString = parseConnectString(connectString);
    this.servers = parsed.hosts;
    this.chroot = parsed.chroot;
    this.connectString = formatConnectString(parsed);
    this.login = { maxRequestBytes: REQUEST_BYTES_MAX, ...options };
    const { proxy, resolve } = options;
    this.resolver = resolver ?? new MemberResolver(this.servers, ownPorts, resolve, networks);
    this.route = { proxy, lookup: rotatingLookup(this.resolver.forStatus) };
    // Take a name's addresses in turn, so that the status poll notices if they are different servers.
    const ask = fourLetterWord({}, { proxy, lookup: rotatingLookup(this.resolver.forStatus) });
    this.ask = askKeeperAware(ask, own.connections, (where) => greetsAsKeeper(this, where));
  }

  /** Creates clients without TLS, login or chroot, for members that run inside this process. */
  static plain(servers: readonly Endpoint[]): EnsembleClients {
    return new EnsembleClients({
      connectString: formatConnectString({ hosts: servers, chroot: '' }),
      options: {},
    });
  }

  /** The tunnel that Vivarium runs for these clients; null without one. */
  get tunnel(): ManagedTunnel | null {
    return this.route.proxy instanceof ManagedTunnel ? this.route.proxy : null;
  }

  /**
   * The addresses that identify the ensemble in stored records. They include the tunnel, because the same host names
   * can exist in two Kubernetes clusters or behind two jump hosts.
   */
  get addresses(): string[] {
    const { tunnel } = this;
    if (tunnel?.kind === 'kube') return [tunnel.name];
    return this.servers.map(
      (server) => formatEndpoint(server) + (tunnel === null ? '' : ` (${tunnel.name})`),
    );
  }

  /** The servers of the connect string, with the TLS options that a four-letter command to them needs. */
  get targets(): Where[] {
    const { tls } = this.login;
    return this.servers.map((server) => (tls === undefined ? server : { ...server, tls }));
  }

  /** Returns clients without login or chroot for a member that these clients may not connect to. */
  anonymousAt({ host, port, tls }: Where): EnsembleClients {
    const { proxy } = this.login;
    return new EnsembleClients(
      {
        connectString: formatConnectString({ hosts: [{ host, port }], chroot: '' }),
        options: { ...(proxy === undefined ? {} : { proxy }), ...(tls === undefined ? {} : { tls }) },
      },
      this.own,
      this.resolver,
    );
  }

  /** Whether a host name resolves. Always true with a proxy, because only the proxy can resolve names. */
  readonly resolves = async (host: string): Promise<boolean> =>
    this.route.proxy !== undefined || (await this.addressesOf(host).catch(() => null)) !== null;

  /** Resolves a host name as these clients do for a direct connection. */
  readonly addressesOf: ResolveHost = (host) => this.resolver.current(host);

  /** Returns clients for the same servers and logins with another chroot. */
  below(chroot: string): EnsembleClients {
    const connectString = formatConnectString({ hosts: this.servers, chroot });
    const connection = { connectString, options: this.login, trustFoundMembers: this.#trustsFound };
    const clients = new EnsembleClients(connection, this.own, this.resolver);
    clients.found = this.found;
    clients.roster = this.roster;
    return clients;
  }

  /**
   * Returns the ACL ids (`user:hash`) of the digest credentials that these clients use.
   * @throws ConfigError if a secret cannot be read
   */
  get digestIds(): string[] {
    return digestIdsIn(this.login);
  }

  open(options: ZooKeeperOptions = {}): ZooKeeper {
    return this.#roaming((serverChoice) => this.#open(this.connectString, { ...options, serverChoice }));
  }

  /** Whether one of these clients opened `session`, an unsigned session id. Sessions from `openShell` do not count. */
  hasOpened(session: bigint): boolean {
    return this.own.sessions.has(session);
  }

  /** Whether an address, as `host:port`, is in the connect string. */
  isGiven(address: string): boolean {
    return this.servers.some((server) => formatEndpoint(server) === address);
  }

  /** Whether these clients may connect to a member. The member must need the same TLS options as they have. */
  reaches(where: Where): boolean {
    return where.tls === this.login.tls && (!this.#isConfined || this.isGiven(formatEndpoint(where)));
  }

  /**
   * Call before adding a user's credentials to a session. Unless found members are trusted, this moves the session back
   * to the given servers and confines it.
   * @throws FOUND_MEMBER if the session must move, but no given server is serving
   */
  async beforeLogin(client: ZooKeeper): Promise<void> {
    const choice = this.#choices.get(client);
    if (this.#trustsFound || choice === undefined) return;
    const isAway = client.peer !== null && !this.isGiven(client.peer.address);
    if (isAway) {
      const kinds = await Promise.all(this.servers.map((server) => this.found?.check(server, null)));
      if (!kinds.includes('member')) throw apiError('FOUND_MEMBER');
    }
    choice.isConfined = true;
    if (isAway) await client.reconnect();
  }

  /** Returns the found members that a session avoids because it is confined. */
  withheldFrom(client: ZooKeeper): readonly Endpoint[] {
    return this.#choices.get(client)?.isConfined === true ? (this.found?.addresses ?? []) : [];
  }

  /** Creates a client of one server only, given as `host:port`. */
  openAt(server: string, options: ZooKeeperOptions = {}): ZooKeeper {
    return this.#open(server + this.chroot, { ...options, serverChoice: new SessionServers(this, true) });
  }

  /**
   * Creates a client that only tests whether a server responds. It does not verify that the server belongs to the
   * ensemble, so it sends no credentials to a found member.
   */
  openLink(where: Where, options: ZooKeeperOptions): ZooKeeper {
    const address = formatEndpoint(where);
    return this.isGiven(address)
      ? this.#open(address + this.chroot, options)
      : this.anonymousAt(where).open(options);
  }

  /**
   * Like `openLink`, but requests exactly this session timeout, even if the servers are known to grant a different one.
   */
  openAsking(where: Where, timeoutMs: number): ZooKeeper {
    const address = formatEndpoint(where);
    return (this.isGiven(address) ? this : this.anonymousAt(where)).#open(address, {}, timeoutMs);
  }

  /** Creates a client for a page's shell. */
  openShell(): ShellClient {
    return this.#roaming((serverChoice) => {
      const options = { ...this.login, resolve: this.resolver.forSessions, serverChoice };
      const shell = new ShellClient(this.connectString, options, (client) => this.beforeLogin(client));
      this.own.connections.follow(shell);
      return shell;
    });
  }

  /** Whether new sessions are confined to the given servers. */
  get #isConfined(): boolean {
    const { auth = [], sasl, kerberos } = this.login;
    return !this.#trustsFound && (auth.length > 0 || sasl !== undefined || kerberos !== undefined);
  }

  #roaming<Client extends ZooKeeper>(create: (choice: SessionServers) => Client): Client {
    const choice = new SessionServers(this, this.#isConfined);
    const client = create(choice);
    this.#choices.set(client, choice);
    return client;
  }

  /** Reports each cause at most once an hour, because the clients keep trying. */
  #reportKerberos(state: ClientState): void {
    if (!('kerberos' in state) || state.kerberos === undefined) return;
    if (Date.now() < (this.#quietUntilMs.get(state.kerberos.code) ?? 0)) return;
    this.#quietUntilMs.set(state.kerberos.code, Date.now() + REPORT_AGAIN_MS);
    this.onKerberosFault(state.cause ?? '');
  }

  #open(
    connectString: string,
    options: ZooKeeperOptions,
    sessionTimeoutMs = this.own.sessions.timeoutFor(options.sessionTimeoutMs ?? SESSION_TIMEOUT_MS),
  ): ZooKeeper {
    const { sessions, reads } = this.own;
    const follow = (client: ZooKeeper): ZooKeeper => {
      client.subscribe((state) => this.#reportKerberos(state));
      client.subscribe(sessions.follower(sessionTimeoutMs));
      this.own.connections.follow(client);
      return client;
    };
    return follow(
      new ZooKeeper(connectString, {
        ...options,
        ...this.login,
        resolve: this.resolver.forSessions,
        sessionTimeoutMs,
        onSibling: follow,
        onRead: (path) => reads.count(path),
        onAbandon: (session) =>
          sessions.close(session, [...this.servers, ...(options.serverChoice?.spares() ?? [])]),
      }),
    );
  }
}
