/** Events that clients of a scenario report. */
export type FactKind =
  | 'connected'
  /** The client crashed: its session and ephemeral nodes remain until the session expires. */
  | 'died'
  | 'sessionLost'
  | 'registered'
  | 'waits'
  | 'holds'
  | 'released'
  | 'leads'
  | 'standsBy'
  | 'published'
  /** A subscriber received a version of the configuration. */
  | 'told'
  | 'joined'
  | 'left'
  /** A group member noticed that another member, named in `about`, joined or left. */
  | 'seesJoin'
  | 'seesLeave'
  | 'put'
  | 'claimed'
  | 'finished';

export interface Fact {
  /** Sequence number. */
  readonly n: number;
  readonly atMs: number;
  /** Name of the client, such as A, B or worker-1. */
  readonly client: string;
  readonly what: FactKind;
  readonly path: string | null;
  /** Related fencing token or zxid. */
  readonly zxid: number | null;
  /** The subject of the event: the node ahead in line, a queue item, a configuration version or a group member. */
  readonly about: string | null;
}

export type FactDetails = Partial<Pick<Fact, 'path' | 'zxid' | 'about'>>;

/** The latest events (facts) that scenario clients reported, oldest first. */
export class FactLog {
  private readonly wallMs: () => number;
  private readonly retained: Fact[] = [];
  private readonly listeners = new Set<(fact: Fact) => void>();
  private readonly limit: number;
  private count = 0;

  /** Keeps the last `limit` facts. */
  constructor(wallMs: () => number, limit = 10_000) {
    this.wallMs = wallMs;
    this.limit = limit;
  }

  get facts(): readonly Fact[] {
    return this.retained;
  }

  add(client: string, what: FactKind, details: FactDetails = {}): void {
    this.count += 1;
    const fact = { n: this.count, atMs: this.wallMs(), client, what, path: null, zxid: null, about: null };
    this.retained.push({ ...fact, ...details });
    if (this.retained.length > this.limit) this.retained.shift();
    for (const listener of [...this.listeners]) listener(this.retained.at(-1) as Fact);
  }

  /** Calls `listener` for every later fact. Returns a function that ends the subscription. */
  subscribe(listener: (fact: Fact) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
}
