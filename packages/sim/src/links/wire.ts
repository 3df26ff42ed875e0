import type { EventQueue } from '../clock/event-queue.ts';
import type { SimPrng } from '../prng/prng.ts';

/** Callbacks for one end of a wire. */
export interface WireEndpoint {
  opened(): void;
  received(bytes: Uint8Array): void;
  /** Called at most once, as the last call. `refused`: nobody listens at the other end. */
  closed(cause: string, refused: boolean): void;
  /** Called when everything sent has arrived. */
  drained?(): void;
}

interface Item {
  readonly dueUs: number;
  /** Bytes to deliver; null marks the end of the stream. */
  readonly bytes: Uint8Array | null;
  readonly isWhole: boolean;
}

/** Bytes in transit in one direction. */
interface Direction {
  readonly from: string;
  readonly to: string;
  readonly items: Item[];
  lastDueUs: number;
}

/** The part of the simulated network that a connection (`Wire`) depends on. */
export interface Medium {
  readonly schedule: EventQueue;
  readonly prng: SimPrng;
  latencyUs(from: string, to: string): number;
  isBlocked(from: string, to: string): boolean;
  forget(wire: Wire): void;
}

export type WireSide = 0 | 1;

/** Observes the traffic on a simulated connection; `side` is the sender. */
export interface Tap {
  sent(side: WireSide, bytes: Uint8Array): void;
  arrived(side: WireSide, bytes: number): void;
}

/** A simulated TCP connection: it delivers bytes in order, and loses data only when it closes. */
export class Wire {
  readonly nodes: readonly [string, string];
  tap: Tap | null = null;
  private readonly medium: Medium;
  private readonly ends: [WireEndpoint | null, WireEndpoint | null];
  private readonly directions: readonly [Direction, Direction];

  constructor(medium: Medium, from: string, to: string, dialler: WireEndpoint) {
    this.medium = medium;
    this.nodes = [from, to];
    this.ends = [dialler, null];
    this.directions = [
      { from, to, items: [], lastDueUs: 0 },
      { from: to, to: from, items: [], lastDueUs: 0 },
    ];
  }

  get isOpen(): boolean {
    return this.ends[0] !== null || this.ends[1] !== null;
  }

  accept(endpoint: WireEndpoint): void {
    this.ends[1] = endpoint;
    this.medium.schedule.after(this.medium.latencyUs(this.nodes[1], this.nodes[0]), () =>
      this.ends[0]?.opened(),
    );
  }

  send(side: WireSide, bytes: Uint8Array): void {
    if (this.ends[side] !== null && bytes.length > 0) this.push(side, bytes);
  }

  /** Like `send`, but the bytes arrive in one piece. */
  sendWhole(side: WireSide, bytes: Uint8Array): void {
    if (this.ends[side] !== null) this.push(side, bytes, true);
  }

  /** Closes this end. The other end learns of it after all sent bytes. */
  close(side: WireSide): void {
    if (this.ends[side] === null) return;
    this.ends[side] = null;
    this.push(side, null);
  }

  /**
   * Ends this side abruptly. If `losesTail`, the bytes that it sent and that are still in transit are lost. If
   * `isSilent`, the other side is not notified.
   */
  vanish(side: WireSide, losesTail: boolean, isSilent: boolean): void {
    if (this.ends[side] === null) return;
    this.ends[side] = null;
    if (losesTail) this.directions[side].items.length = 0;
    if (!isSilent) this.push(side, null);
  }

  /** Breaks the connection for both ends. Bytes in transit are lost. */
  reset(cause: string): void {
    for (const side of [0, 1] as const) {
      const end = this.ends[side];
      this.ends[side] = null;
      this.directions[side].items.length = 0;
      if (end !== null) this.medium.schedule.after(0, () => end.closed(cause, false));
    }
    this.medium.forget(this);
  }

  /** Reports a failed connection attempt to the side that dialled. */
  refuse(cause: string, refused: boolean): void {
    const end = this.ends[0];
    this.ends[0] = null;
    this.medium.forget(this);
    end?.closed(cause, refused);
  }

  /** Delivers the bytes that are due in both directions. Call it again when a blocked link is unblocked. */
  pump(): void {
    this.deliver(0);
    this.deliver(1);
  }

  private push(side: WireSide, bytes: Uint8Array | null, isWhole = false): void {
    const direction = this.directions[side];
    const { schedule } = this.medium;
    if (bytes !== null) this.tap?.sent(side, bytes);
    const latencyUs = this.medium.latencyUs(direction.from, direction.to);
    direction.lastDueUs = Math.max(direction.lastDueUs, schedule.nowUs + latencyUs);
    direction.items.push({ dueUs: direction.lastDueUs, bytes, isWhole });
    schedule.at(direction.lastDueUs, () => this.deliver(side));
  }

  private deliver(side: WireSide): void {
    const direction = this.directions[side];
    const { items } = direction;
    const { schedule, prng } = this.medium;
    const receiver: WireSide = side === 0 ? 1 : 0;
    for (let item = items[0]; item !== undefined && item.dueUs <= schedule.nowUs; item = items[0]) {
      if (this.medium.isBlocked(direction.from, direction.to)) return;
      items.shift();
      const end = this.ends[receiver];
      if (end === null) continue;
      if (item.bytes === null) {
        this.ends[receiver] = null;
        this.medium.forget(this);
        end.closed('closed by the other end', false);
        continue;
      }
      if (!item.isWhole && item.bytes.length > 1 && prng.chance(1, 16)) {
        // Split the chunk, because no receiver may rely on whole packets.
        const cut = prng.between(1, item.bytes.length - 1);
        this.tap?.arrived(side, cut);
        end.received(item.bytes.subarray(0, cut));
        this.tap?.arrived(side, item.bytes.length - cut);
        this.ends[receiver]?.received(item.bytes.subarray(cut));
      } else {
        this.tap?.arrived(side, item.bytes.length);
        end.received(item.bytes);
      }
      if (items.length === 0) this.ends[side]?.drained?.();
    }
  }
}
