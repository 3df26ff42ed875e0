/** Host and port of a server. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

const FIRST_BACK_OFF_MS = 100;
const LONGEST_BACK_OFF_MS = 3_000;

/**
 * Chooses the next server of a connect string, and the delay before connecting. The list is shuffled for each client.
 * The first pass through the list has no delay. In later passes each attempt is delayed, and the delay doubles with
 * every pass.
 */
export class HostList {
  private given: readonly Endpoint[] = [];
  private readonly spares: () => readonly Endpoint[];
  private readonly random: () => number;
  private next = 0;
  private asked = 0;
  private failures = 0;

  /**
   * `random` returns numbers in [0, 1). `spares` returns the servers that each pass tries after `hosts`. If `hosts` is
   * null, call `replace` before the first attempt.
   */
  constructor(
    hosts: readonly Endpoint[] | null,
    random: () => number,
    spares: () => readonly Endpoint[] = () => [],
  ) {
    this.spares = spares;
    this.random = random;
    if (hosts !== null) this.replace(hosts);
  }

  replace(hosts: readonly Endpoint[]): void {
    if (hosts.length === 0) throw new RangeError('a connect string needs at least one server');
    const shuffled = [...hosts];
    for (let i = shuffled.length - 1; i > 0; i--) {
      const j = Math.floor(this.random() * (i + 1));
      [shuffled[i], shuffled[j]] = [shuffled[j] as Endpoint, shuffled[i] as Endpoint];
    }
    this.given = shuffled;
  }

  private get hosts(): readonly Endpoint[] {
    return [...this.given, ...this.spares()];
  }

  get size(): number {
    return this.hosts.length;
  }

  /**
   * Returns the next server to ask whether it has a quorum. Used while the client is connected in read-only mode. Does
   * not affect which server `take` returns next.
   */
  other(): Endpoint {
    this.asked = (this.asked + 1) % this.hosts.length;
    return this.hosts[this.asked] as Endpoint;
  }

  /** Makes `server` the next one to dial, if it is in the list. */
  prefer(server: Endpoint): void {
    const at = this.hosts.findIndex(({ host, port }) => host === server.host && port === server.port);
    if (at >= 0) this.next = at;
  }

  /** Returns the server to dial now and advances to the next one. */
  take(): Endpoint {
    const { hosts } = this;
    const at = this.next < hosts.length ? this.next : 0;
    this.next = at + 1;
    return hosts[at] as Endpoint;
  }

  /**
   * Counts a failed attempt and returns the delay before the next one, in ms, at most `longestMs`. Half of the delay is
   * random, so that clients do not all reconnect at once.
   */
  failed(longestMs: number): number {
    this.failures += 1;
    const rounds = Math.floor(this.failures / this.hosts.length);
    if (rounds === 0) return 0;
    const full = Math.min(FIRST_BACK_OFF_MS * 2 ** Math.min(rounds - 1, 16), LONGEST_BACK_OFF_MS, longestMs);
    return full / 2 + (full / 2) * this.random();
  }

  /** Resets the reconnect delay. Call after a stable connection was lost, so that the client reconnects immediately. */
  succeeded(): void {
    this.failures = 0;
  }
}
