/** Kinds of messages between members. */
export type ParticleKind = 'proposal' | 'ack' | 'commit' | 'inform' | 'vote';

/** Several messages of one kind on one link in one direction. */
export interface Flow {
  readonly sign: ParticleKind;
  readonly from: number;
  readonly to: number;
  readonly count: number;
  /** Text of a vote; null for other messages. */
  readonly label: string | null;
}

export interface Particle {
  readonly sign: ParticleKind;
  readonly from: number;
  readonly to: number;
  readonly startMs: number;
  readonly landMs: number;
  /** Time at which the particle disappears. The particle of a vote stays longer, so that its label can be read. */
  readonly goneMs: number;
  readonly label: string | null;
}

/** Maximum number of particles per second on one link in one direction. */
export const SHOWN_PER_SECOND_MAX = 120;
const FLIGHT_MS: Record<ParticleKind, number> = {
  proposal: 300,
  ack: 240,
  commit: 300,
  inform: 360,
  vote: 420,
};
const VOTE_STAYS_MS = 2_400;
/**
 * Each link has a token bucket that limits how many particles are drawn in a burst. This is its smallest
 * capacity; the capacity is larger if a batch of messages covers a longer time.
 */
const BUCKET_MIN = 24;
/** How long a link counts as busy after its last batch of messages, ms. Batches arrive about once a second. */
const BUSY_MS = 2_000;

interface LinkState {
  tokens: number;
  /** Arrival time of the last batch of messages. The batch had `seen` messages, of which `shown` are drawn. */
  atMs: number;
  seen: number;
  shown: number;
}

/**
 * Animates messages between members as particles. The caller supplies the clock. Messages over the rate limit are
 * counted but not drawn.
 */
export class ParticleField {
  /** Called after messages were added. */
  onAdded: () => void = () => undefined;
  #flying: Particle[] = [];
  readonly #links = new Map<string, LinkState>();

  /** Adds one particle per message, up to the rate limit. Their start times are spread evenly over `spanMs`. */
  add(flow: Flow, nowMs: number, spanMs: number): void {
    const link = this.#link(flow.from, flow.to, nowMs, spanMs);
    link.seen += flow.count;
    // Votes are exempt from the rate limit and are always drawn: there are few, and each one matters.
    const most = flow.sign === 'vote' ? flow.count : Math.min(flow.count, Math.floor(link.tokens));
    if (flow.sign !== 'vote') link.tokens -= most;
    link.shown += most;
    for (let index = 0; index < most; index += 1) {
      const startMs = nowMs + (spanMs * index) / most;
      const landMs = startMs + FLIGHT_MS[flow.sign];
      const goneMs = flow.sign === 'vote' ? landMs + VOTE_STAYS_MS : landMs;
      const { sign, from, to, label } = flow;
      this.#flying.push({ sign, from, to, startMs, landMs, goneMs, label });
    }
    this.onAdded();
  }

  get isFlying(): boolean {
    return this.#flying.length > 0;
  }

  /** Returns the time until the next particle is visible; 0 if one is visible now. */
  idleMs(nowMs: number): number {
    return Math.max(0, Math.min(...this.#flying.map(({ startMs }) => startMs)) - nowMs);
  }

  /** Removes expired particles and returns the others, including those that have not started yet. */
  advance(nowMs: number): readonly Particle[] {
    this.#flying = this.#flying.filter((particle) => particle.goneMs > nowMs);
    return this.#flying;
  }

  /** Returns the sampling factor of the busiest link: n if only 1 in n messages is drawn, 1 if all are drawn. */
  thinning(nowMs: number): number {
    let most = 1;
    for (const { atMs, seen, shown } of this.#links.values()) {
      if (nowMs - atMs < BUSY_MS && seen > shown)
        most = Math.max(most, Math.round(seen / Math.max(1, shown)));
    }
    return most;
  }

  /** Removes all particles, for example when the page is hidden. */
  drop(): void {
    this.#flying = [];
    this.#links.clear();
  }

  #link(from: number, to: number, nowMs: number, spanMs: number): LinkState {
    const key = `${from}>${to}`;
    const most = Math.max(BUCKET_MIN, (SHOWN_PER_SECOND_MAX * spanMs) / 1_000);
    let link = this.#links.get(key);
    if (link === undefined) {
      link = { tokens: most, atMs: nowMs, seen: 0, shown: 0 };
      this.#links.set(key, link);
    }
    if (link.atMs === nowMs) return link;
    const refill = ((nowMs - link.atMs) * SHOWN_PER_SECOND_MAX) / 1_000;
    link.tokens = Math.min(most, link.tokens + Math.max(0, refill));
    Object.assign(link, { atMs: nowMs, seen: 0, shown: 0 });
    return link;
  }
}
