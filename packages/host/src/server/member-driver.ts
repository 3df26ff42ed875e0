import { type DiskOrder, type MemberInput, type Notice, Outbox } from '@vivarium/engine';
import { LatencyMeter } from '../metrics/latency-meter.ts';
import { now } from './clock.ts';
import type { MemberPort } from './member-port.ts';

/**
 * Tick interval during an election, ms. Also, if an input arrives more than this long after the last tick, the member
 * gets an extra tick before the input.
 */
const TICK_MS = 10;
/**
 * Tick interval while the member serves, ms. It is longer than `TICK_MS`, because each tick wakes the CPU and a serving
 * member has no short deadlines.
 */
const SERVING_TICK_MS = 50;
/**
 * Flush as soon as this many clients have unsent replies, instead of waiting for the end of the event loop turn;
 * otherwise the first client would wait too long.
 */
const UNSENT_CLIENTS_MAX = 16;
/**
 * Log records wait for the end of the event loop turn, so that the writes of all clients in that turn share one sync.
 * At this size they are written at once, so that the disk works while the member handles more requests.
 */
const UNWRITTEN_BYTES_MAX = 64 * 1024;
/**
 * Records are also written at once when they come from this many inputs. Clients with one request under way would
 * otherwise all wait for the same sync, and the thread would have nothing to do meanwhile.
 */
const UNWRITTEN_INPUTS_MAX = 48;
/**
 * While each turn adds several records, they wait for further turns, but no longer than this, ms. The thread is busy
 * anyway, and a sync takes as much CPU time as ten requests. A lone write never waits.
 */
const HOLD_MS_MAX = 1;

/** Handlers for the output that the member's state machine leaves in its outbox after each input. */
export interface OutboxSinks {
  /** Sends replies and executes the requested operations on client connections. */
  readonly clients: (outbox: Outbox) => void;
  /** Executes the requested operations on links to other members and sends the queued bytes. */
  readonly links: (outbox: Outbox) => void;
  /** Starts the requested disk operations. The member receives their results later, as inputs. */
  readonly disk: (orders: DiskOrder[]) => void;
  readonly events: (events: Outbox['events']) => void;
  readonly notice: (notice: Notice) => void;
  /** Called on each tick, to drop client connections that have stayed half closed for too long. */
  readonly tick: (atMs: number) => void;
  /** Called once if the member throws. */
  readonly failed: (cause: Error) => void;
}

/**
 * Passes inputs to a member's state machine one at a time and executes the I/O that it requests ("orders") after each
 * step. If a step throws, the member is stopped: its state is unknown, so it must not reply to anyone.
 */
export class MemberDriver {
  readonly outbox = new Outbox();
  /** Measures how late the tick timer fires. A tick is late if other work kept the thread busy. */
  readonly lag = new LatencyMeter();
  private readonly member: MemberPort;
  private readonly sinks: OutboxSinks;
  private timer: NodeJS.Timeout | null = null;
  private lastTickMs = Number.NEGATIVE_INFINITY;
  private isServing = false;
  private stepping = false;
  private sending = false;
  private ended = false;
  /** Number of unwritten log records at the end of the last turn, and when the first of them were held back. */
  private heldRecords = 0;
  private heldSinceMs = 0;
  /** Number of inputs that added the unwritten log records. */
  private unwrittenInputs = 0;

  constructor(member: MemberPort, sinks: OutboxSinks) {
    this.member = member;
    this.sinks = sinks;
  }

  start(): void {
    this.tick();
    this.tickAgain();
  }

  /** Ignores all further inputs. */
  stop(): void {
    this.ended = true;
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
  }

  readonly step = (input: MemberInput): void => {
    if (this.ended) return;
    // If the last tick is too old, tick first, so that the member knows the current time when it handles the input.
    if (input.at.monotonicMs - this.lastTickMs > TICK_MS) this.tick();
    this.run(input);
  };

  private tickAgain(): void {
    if (this.timer !== null) clearTimeout(this.timer);
    if (this.ended) return;
    const inMs = this.isServing ? SERVING_TICK_MS : TICK_MS;
    const dueMs = now().monotonicMs + inMs;
    this.timer = setTimeout(() => {
      this.lag.add(Math.max(0, now().monotonicMs - dueMs));
      this.tick();
      this.tickAgain();
    }, inMs);
  }

  private tick(): void {
    if (this.ended) return;
    const at = now();
    this.lastTickMs = at.monotonicMs;
    this.run({ type: 'tick', at });
    this.sinks.tick(at.monotonicMs);
  }

  private run(input: MemberInput): void {
    if (this.ended) return;
    try {
      if (this.stepping) throw new Error(`input ${input.type} came in the middle of a step`);
      this.stepping = true;
      const recordsBefore = this.unwrittenRecords();
      this.member.step(input, this.outbox);
      this.stepping = false;
      if (this.unwrittenRecords() > recordsBefore) this.unwrittenInputs += 1;
      this.settle();
    } catch (error) {
      this.fail(error);
    }
  }

  private fail(error: unknown): void {
    this.stop();
    this.sinks.failed(error instanceof Error ? error : new Error(String(error)));
  }

  private settle(): void {
    const { outbox, sinks } = this;
    if (this.unwrittenInputs >= UNWRITTEN_INPUTS_MAX) this.write();
    else this.settleDisk();
    if (outbox.notices.length > 0) for (const notice of outbox.notices.splice(0)) sinks.notice(notice);
    if (outbox.clientOrders.length > 0) sinks.clients(outbox);
    if (outbox.linkOrders.length > 0) sinks.links(outbox);
    if (outbox.replies.size >= UNSENT_CLIENTS_MAX) this.send();
    if (!outbox.isEmpty) this.sendSoon();
    if (outbox.events.length > 0) this.emitEvents(outbox.events.splice(0));
  }

  /** Starts the disk operations that cannot wait. A snapshot's later chunks do not depend on the log, and overtake it. */
  private settleDisk(): void {
    const { diskOrders } = this.outbox;
    const urgent = diskOrders.find((order) => !mayWait(order));
    if (urgent === undefined) return;
    const overtakes = urgent.type === 'snapshotChunk' && !urgent.first && urgent === diskOrders.at(-1);
    if (overtakes) this.sinks.disk(diskOrders.splice(-1));
    else this.write();
  }

  private emitEvents(events: Outbox['events']): void {
    const mode = events.findLast((event) => event.type === 'modeChanged')?.mode;
    const isServing = mode === undefined ? this.isServing : mode !== 'looking' && mode !== 'read-only';
    if (isServing !== this.isServing) {
      this.isServing = isServing;
      if (this.timer !== null) this.tickAgain();
    }
    this.sinks.events(events);
  }

  /** Schedules the output for the end of this event loop turn, to batch it into one write per connection and log. */
  private sendSoon(): void {
    if (this.sending) return;
    this.sending = true;
    setImmediate(() => {
      this.sending = false;
      if (this.ended) return;
      try {
        if (this.holdRecords()) this.sendSoon();
        else this.write();
        this.send();
      } catch (error) {
        this.fail(error);
      }
    });
  }

  /** Call at the end of a turn. Returns true if the log records should wait for the next one; see `HOLD_MS_MAX`. */
  private holdRecords(): boolean {
    const records = this.unwrittenRecords();
    if (records - this.heldRecords < 2) return false;
    const nowMs = now().monotonicMs;
    if (this.heldRecords === 0) this.heldSinceMs = nowMs;
    this.heldRecords = records;
    return nowMs - this.heldSinceMs < HOLD_MS_MAX;
  }

  private unwrittenRecords(): number {
    const order = this.outbox.diskOrders.at(-1);
    return order?.type === 'append' ? order.lastZxid - order.firstZxid + 1 : 0;
  }

  /** Starts pending disk operations now. After `stop` it does nothing: a step that threw may have left half a record. */
  write(): void {
    const { diskOrders } = this.outbox;
    this.heldRecords = 0;
    this.unwrittenInputs = 0;
    if (!this.ended && diskOrders.length > 0) this.sinks.disk(diskOrders.splice(0));
  }

  /** Flushes pending output to clients and members now, instead of at the end of this event loop turn. */
  send(): void {
    const { outbox, sinks } = this;
    if (outbox.replies.size > 0) sinks.clients(outbox);
    if (outbox.linkBytes.size > 0) sinks.links(outbox);
  }
}

function mayWait(order: DiskOrder): boolean {
  return order.type === 'append' && order.records.length < UNWRITTEN_BYTES_MAX;
}
