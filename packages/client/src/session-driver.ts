import { type Stat, ZERO_ZXID } from '@vivarium/jute';
import { AbandonedSession } from './abandoned-session.ts';
import { fixedLookup, type ResolveHost, rotatingLookup } from './address-rotation.ts';
import { askServer } from './ask-server.ts';
import { Call, ReplyOrder } from './call.ts';
import { callEach } from './call-each.ts';
import type { ClientState } from './client-state.ts';
import { formatEndpoint } from './connect-string.ts';
import type { Route } from './dial.ts';
import { ConnectionMachine } from './machine/connection-machine.ts';
import { type Delivery, type MachineInput, MachineOutbox } from './machine/dialogue.ts';
import { type Endpoint, HostList } from './machine/host-list.ts';
import type { MachineLimits } from './machine/limits.ts';
import { Login, type LoginPlan, LoginRefused, type SaslExchange } from './machine/login.ts';
import { ServerAbilities } from './machine/server-abilities.ts';
import { SYNC } from './operations.ts';
import { reportReads } from './report-reads.ts';
import type { ServerChoice } from './server-choice.ts';
import { ServerMemory } from './server-memory.ts';
import { SessionConfirmation } from './session-confirmation.ts';
import { ServerConnection, type TlsSource } from './socket.ts';
import type { SocksProxy } from './socks-tunnel.ts';
import { SrvRecords } from './srv-records.ts';
import { proxyName } from './tunnel.ts';
import type { WatchCallback, WatchEvent } from './watch-event.ts';
import { watchEventName } from './watch-event.ts';

const TICK_MS = 50;
/** An idle session ticks this rarely, if its timeout is at least `IDLE_TIMEOUT_MIN_MS`. */
const IDLE_TICK_MS = 500;
const IDLE_TIMEOUT_MIN_MS = 6_000;
/**
 * When this many bytes are buffered, write them immediately instead of at the end of the event loop turn, so that a
 * burst does not grow one huge buffer.
 */
const LONG_WRITE_BYTES = 64 * 1024;
const RETAINED_BUFFER_BYTES = 512 * 1024;
const FRESH_BUFFER_BYTES = 16 * 1024;

/** Four-letter command that a member answers with `ro` or `rw`. */
const IS_READ_ONLY = new TextEncoder().encode('isro');

/** Cache of server versions, shared by all clients of this process so that each server is asked only once. */
const memory = new ServerMemory();

export interface DriverOptions {
  readonly hosts: readonly Endpoint[];
  /** The name whose SRV records replace `hosts`. */
  readonly service?: string | undefined;
  readonly limits: MachineLimits;
  readonly tls: TlsSource;
  readonly proxy?: SocksProxy | undefined;
  readonly resolve?: ResolveHost | undefined;
  readonly choice?: ServerChoice | undefined;
  readonly login: LoginPlan;
  readonly random: () => number;
  /** Removes the chroot from a server path. */
  readonly strip: (path: string) => string;
  /** Reads the stat of a node that this client has just created. `path` includes the chroot. */
  readonly statOf: (path: string) => Promise<Stat>;
  readonly onRead?: ((path: string) => void) | undefined;
  readonly onAbandon?: ((session: AbandonedSession) => void) | undefined;
  readonly onState: (state: ClientState) => void;
  /** Receives exceptions from the caller's callbacks; the client continues. */
  readonly onCallbackError: (error: unknown) => void;
}

/** Connects the pure state machine to a socket, a clock and its callers. */
export class SessionDriver {
  readonly machine: ConnectionMachine<Call>;
  readonly turn: ReplyOrder;
  readonly confirmation: SessionConfirmation;
  private readonly options: DriverOptions;
  private readonly hostList: HostList;
  private readonly route: Route;
  private readonly login: Login;
  private readonly outbox = new MachineOutbox<Call>();
  private records: SrvRecords | null = null;
  private connection: ServerConnection | null = null;
  private abilities = new ServerAbilities();
  private probing: ServerConnection | null = null;
  private ticking: NodeJS.Timeout | null = null;
  private tickMs = 0;
  private isConnected = false;
  /** Time that the ticks have covered since the server last sent something, ms. */
  private silentMs = 0;
  /** Whether a new session was requested on the connection, and the server has not answered yet. */
  private isGreeting = false;
  private started = false;
  private flushPlanned = false;
  private delivering = false;

  constructor(options: DriverOptions) {
    this.options = options;
    this.turn = new ReplyOrder(options.strip, options.statOf);
    this.route = { proxy: options.proxy, lookup: rotatingLookup(options.resolve, options.random) };
    this.login = new Login(options.login);
    if (options.service !== undefined && options.proxy !== undefined)
      throw new TypeError('a SOCKS proxy cannot look up dns-srv:// names: use host:port');
    const hosts = options.service === undefined ? options.hosts : null;
    this.hostList = new HostList(hosts, options.random, () => options.choice?.spares() ?? []);
    if (options.choice?.first !== undefined) this.prefer(options.choice.first);
    this.machine = new ConnectionMachine(this.hostList, options.limits, this.login);
    this.confirmation = new SessionConfirmation(
      { confirmation: () => this.machine.confirmation, nowMs: () => this.nowMs(), sync: () => this.sync() },
      options.onCallbackError,
    );
  }

  /** Starts connecting; later calls do nothing. */
  start(): void {
    if (this.started) return;
    this.started = true;
    this.tickEvery(TICK_MS);
    this.step({ type: 'tick', nowMs: this.nowMs() });
    if (this.options.service === undefined) this.step({ type: 'start' });
    else this.lookUp(this.options.service);
  }

  private lookUp(service: string): void {
    this.records = new SrvRecords(service, {
      changed: (servers) => {
        this.hostList.replace(servers);
        this.step({ type: 'start' });
      },
      failed: (cause) => this.stateChanged({ name: 'connecting', cause }),
    });
    this.records.refresh();
  }

  get hosts(): readonly Endpoint[] {
    return this.options.hosts;
  }

  /** Makes `server` the next one to dial, if the client may use it. */
  prefer(server: Endpoint): void {
    this.hostList.prefer(server);
  }

  /** Closes the connection, so that the session continues at the next server. */
  leave(cause: string): void {
    this.connection?.hangUp();
    this.connection = null;
    this.step({ type: 'connectionDown', cause });
  }

  /** Sends a four-letter command over this client's route; null if there is no answer. */
  ask(server: Endpoint, command: string): Promise<string | null> {
    return askServer(server, command, this.options.tls, this.route);
  }

  nowMs(): number {
    return performance.now();
  }

  /** Returns the absolute deadline in whole ms. V8 would allocate a heap object per request for a fractional number. */
  deadlineAt(deadlineMs: number): number {
    return Math.ceil(this.nowMs() + deadlineMs);
  }

  step(input: MachineInput<Call>): void {
    if (this.tickMs === IDLE_TICK_MS && input.type !== 'tick') {
      // The machine dates each input by its last tick.
      this.tickEvery(TICK_MS);
      this.step({ type: 'tick', nowMs: this.nowMs() });
    }
    if (input.type === 'received') this.silentMs = 0;
    const { machine, outbox } = this;
    const { onRead, onAbandon } = this.options;
    if (onRead !== undefined && input.type === 'request') reportReads(input, onRead);
    const wasOver = machine.final !== null;
    machine.step(input, outbox);
    if (onAbandon !== undefined && !wasOver) this.handOverSession(input, onAbandon);
    if (outbox.hangUp !== null) {
      outbox.hangUp = null;
      this.connection?.hangUp();
      this.connection = null;
    }
    if (outbox.dial !== null) {
      const server = outbox.dial;
      outbox.dial = null;
      this.dial(server);
    }
    if (outbox.probe !== null) {
      this.probe(outbox.probe);
      outbox.probe = null;
    }
    if (outbox.askVersion) {
      outbox.askVersion = false;
      void this.askVersion();
    }
    if (outbox.saslAnswer !== null) {
      this.continueLogin(outbox.saslAnswer, (token) => this.step({ type: 'saslAnswer', token }));
      outbox.saslAnswer = null;
    }
    if (machine.outgoing.length >= LONG_WRITE_BYTES) this.flush();
    else if (machine.outgoing.length > 0) this.planFlush();
    if (outbox.deliveries.length > 0) this.deliver();
  }

  get peer(): { readonly address: string; readonly resolved: string } | null {
    const { server } = this.machine;
    if (server === null || this.connection === null) return null;
    const host = this.connection.remoteAddress ?? server.host;
    return { address: formatEndpoint(server), resolved: formatEndpoint({ ...server, host }) };
  }

  /** Sends a sync for the confirmation. A failure shows as a confirmation that ends. */
  private sync(): Promise<void> {
    return new Promise<void>((resolve) => {
      this.step(new Call<void>(SYNC, null, { path: '/' }, null, Infinity, resolve) as Call);
    }).catch(() => undefined);
  }

  private tickEvery(tickMs: number): void {
    if (tickMs === this.tickMs || this.machine.final !== null) return;
    if (this.ticking !== null) clearInterval(this.ticking);
    this.tickMs = tickMs;
    this.ticking = setInterval(() => {
      this.silentMs += tickMs;
      this.step({ type: 'tick', nowMs: this.nowMs() });
      this.confirmation.check();
      this.tickEvery(this.isIdle ? IDLE_TICK_MS : TICK_MS);
    }, tickMs);
  }

  /** Whether no deadline is near: no request waits, and the server has been heard recently. */
  private get isIdle(): boolean {
    const { outstanding, ticket } = this.machine;
    const hasTime =
      ticket.timeoutMs >= IDLE_TIMEOUT_MIN_MS && this.silentMs + IDLE_TICK_MS < ticket.timeoutMs / 3;
    return this.isConnected && outstanding === 0 && hasTime && this.confirmation.dueInMs > IDLE_TICK_MS;
  }

  /** Passes on the session, or the handshake, that the last step has given up. */
  private handOverSession(
    { type }: MachineInput<Call>,
    onAbandon: (session: AbandonedSession) => void,
  ): void {
    const { final, ticket } = this.machine;
    if (type === 'received' || type === 'connectionDown') this.isGreeting = false;
    const pending = this.isGreeting && this.outbox.hangUp !== null ? this.connection : null;
    // A close that ends with received bytes was confirmed by the server.
    const isAbandoned = final === 'auth-failed' || (final === 'closed' && type !== 'received');
    if (pending === null && !(isAbandoned && ticket.isKnown)) return;
    this.isGreeting = false;
    if (pending !== null) this.connection = null;
    const { tls, limits } = this.options;
    const greeting = { ...ticket.greeting(ZERO_ZXID, limits), acceptReadOnly: false };
    onAbandon(
      new AbandonedSession(
        greeting,
        (server, listener) => new ServerConnection(server, tls, this.route, listener),
        pending,
      ),
    );
  }

  private dial(server: Endpoint): void {
    this.records?.refresh();
    this.connection?.hangUp();
    this.connection = new ServerConnection(server, this.options.tls, this.route, {
      up: () => this.admit(server),
      received: (bytes) => this.step({ type: 'received', bytes }),
      down: (cause) => {
        const down = () => {
          this.connection = null;
          this.step({ type: 'connectionDown', cause });
        };
        // A server closes the connection right after it has refused a login. Let the login find the cause first.
        const { pending } = this.login;
        if (pending === null) down();
        else this.continueLogin(pending, down);
      },
    });
  }

  private admit(server: Endpoint): void {
    const { choice } = this.options;
    if (choice === undefined || this.machine.ticket.isKnown) {
      this.prepareLogin(server);
      return;
    }
    this.continueLogin(choice.admits(server, this.connection?.remoteAddress ?? null), (isAdmitted) => {
      if (isAdmitted) this.prepareLogin(server);
      else this.leave(`${formatEndpoint(server)} is not proven to be a member`);
    });
  }

  private prepareLogin(server: Endpoint): void {
    const { prepare } = this.options.login;
    if (prepare === undefined) {
      this.greet(server);
      return;
    }
    this.step({ type: 'loginPreparing' });
    const prepared = prepare(server.host, this.connection?.remoteAddress ?? null);
    this.continueLogin(
      prepared,
      (sasl) => this.greet(server, sasl),
      (sasl) => sasl.end?.(),
    );
  }

  /** Passes the result of a step of the login to `use`, or to `discard` if its connection has ended meanwhile. */
  private continueLogin<T>(result: Promise<T>, use: (value: T) => void, discard?: (value: T) => void): void {
    const { connection } = this;
    const isCurrent = () => connection !== null && this.connection === connection;
    result.then(
      (value) => (isCurrent() ? use(value) : discard?.(value)),
      (failure: Error) => {
        const error =
          failure instanceof LoginRefused
            ? failure
            : new LoginRefused(`has not logged us in: ${failure.message}`);
        if (isCurrent()) this.step({ type: 'loginFailed', error });
      },
    );
  }

  private greet(server: Endpoint, sasl?: SaslExchange): void {
    const { proxy } = this.route;
    // Behind different proxies, the same address can be a different server.
    const via = proxy === undefined ? '' : ` ${proxyName(proxy)}`;
    const address = `${this.connection?.remoteAddress ?? server.host} ${server.port}${via}`;
    this.abilities = memory.abilitiesOf(address, this.nowMs());
    this.isGreeting = !this.machine.ticket.isKnown;
    this.step({ type: 'connectionUp', abilities: this.abilities, ...(sasl === undefined ? {} : { sasl }) });
  }

  /**
   * Asks the connected server for its version. Sends the request to the server's IP address, because a host name may
   * resolve to several servers with different versions.
   */
  private async askVersion(): Promise<void> {
    const { abilities, connection } = this;
    const { server } = this.machine;
    if (server === null || connection === null) return;
    const address = connection.remoteAddress;
    const route = address === null ? this.route : { ...this.route, lookup: fixedLookup(address) };
    await memory.learnVersion(abilities, (word) => askServer(server, word, this.options.tls, route));
    if (this.connection === connection) this.step({ type: 'versionAsked' });
  }

  /** Asks a server with `isro` whether it has a quorum. Cancels the previous probe if that is still waiting. */
  private probe(server: Endpoint): void {
    this.probing?.hangUp();
    let answer = '';
    const connection = new ServerConnection(server, this.options.tls, this.route, {
      up: () => connection.send(IS_READ_ONLY),
      received: (bytes) => {
        answer += String.fromCharCode(...bytes.subarray(0, 2));
        if (!answer.startsWith('rw')) return;
        connection.hangUp();
        this.step({ type: 'readWriteFound', server });
      },
      down: () => undefined,
    });
    this.probing = connection;
  }

  /** Schedules one socket write with `process.nextTick`, so that all requests made until then are sent together. */
  private planFlush(): void {
    if (this.flushPlanned) return;
    this.flushPlanned = true;
    process.nextTick(() => {
      this.flushPlanned = false;
      this.flush();
    });
  }

  private flush(): void {
    const out = this.machine.outgoing;
    if (out.length === 0) return;
    const bytes = out.copy();
    out.reset();
    // Replace a buffer that a burst has enlarged, so that its memory is released.
    if (out.bytes.length > RETAINED_BUFFER_BYTES) out.bytes = new Uint8Array(FRESH_BUFFER_BYTES);
    this.connection?.send(bytes);
  }

  /**
   * Delivers results and events in order. If a callback makes new requests, their results are delivered after the ones
   * that are already queued.
   */
  private deliver(): void {
    if (this.delivering) return;
    this.delivering = true;
    const { outbox } = this;
    while (outbox.deliveries.length > 0) {
      const batch = outbox.deliveries;
      outbox.deliveries = [];
      for (const delivery of batch) {
        try {
          this.deliverOne(delivery);
        } catch (error) {
          this.options.onCallbackError(error);
        }
      }
    }
    this.delivering = false;
  }

  private deliverOne(delivery: Delivery<Call>): void {
    switch (delivery.type) {
      case 'request':
        delivery.settle(this.turn);
        return;
      case 'state':
        this.stateChanged(delivery.state);
        return;
      case 'watchEvent': {
        const type = watchEventName(delivery.eventType);
        if (type === null) return;
        const zxid = delivery.zxid > 0 ? delivery.zxid : null;
        this.notifyWatchers(delivery.watchers, { type, path: this.options.strip(delivery.path), zxid });
        return;
      }
      case 'watchNotice': {
        const { notice, watchers } = delivery;
        this.notifyWatchers(
          watchers,
          notice === 'restored' ? { type: 'restored' } : { type: 'lost', cause: notice },
        );
        return;
      }
    }
  }

  private notifyWatchers(watchers: readonly object[], event: WatchEvent): void {
    callEach(watchers as readonly WatchCallback[], event, this.options.onCallbackError);
  }

  private stateChanged(state: ClientState): void {
    this.isConnected = state.name === 'connected';
    if (state.name === 'expired' || state.name === 'auth-failed' || state.name === 'closed') {
      if (this.ticking !== null) clearInterval(this.ticking);
      this.ticking = null;
      this.records?.stop();
      this.probing?.hangUp();
      // The client may end before `start` is called. Set the flag, so that a later `start` does not start the timer.
      this.started = true;
    }
    this.options.onState(state);
    this.confirmation.check();
  }
}
