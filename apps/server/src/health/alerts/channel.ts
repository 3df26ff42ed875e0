import { setTimeout as delay } from 'node:timers/promises';
import { type DeclaredDestination, destinationAddress } from '@vivarium/config';
import type { AlertDelivery, DeliveryReason } from '@vivarium/contract';
import { deliveryOutcome } from './delivery-outcome.ts';
import { postOnce } from './post-once.ts';

/** Delay before each delivery attempt, ms. The message is dropped if the last attempt fails. */
const ATTEMPTS_AFTER_MS = [0, 10_000, 60_000, 300_000, 1_800_000];
/** Maximum queue length. When the queue is full, the oldest waiting message is dropped. */
const WAITING_MAX = 50;

/** A message in the delivery queue. */
interface Letter {
  readonly body: () => unknown;
  readonly report: (result: Omit<AlertDelivery, 'to'>) => void;
}

/** Sends messages to one destination in order, so that the end of an alert never arrives before its start. */
export class Channel {
  readonly kind: DeclaredDestination['kind'];
  readonly #destination: DeclaredDestination;
  readonly #attemptsAfterMs: readonly number[];
  readonly #stop = new AbortController();
  readonly #letters: Letter[] = [];
  #sending: Promise<void> | null = null;
  #fault: DeliveryReason | null = null;

  constructor(destination: DeclaredDestination, attemptsAfterMs: readonly number[] = ATTEMPTS_AFTER_MS) {
    this.kind = destination.kind;
    this.#destination = destination;
    this.#attemptsAfterMs = attemptsAfterMs;
  }

  /**
   * Host and port of the alert destination. If its URL cannot be read, this is instead the YAML path of the destination
   * in the configuration file.
   */
  get host(): string {
    try {
      return destinationAddress(this.#destination).host;
    } catch {
      return this.#destination.place;
    }
  }

  /** Reason why the last delivery attempt failed; null if it did not fail. */
  get fault(): DeliveryReason | null {
    return this.#fault;
  }

  /** Whether no message is queued or being sent. */
  get isIdle(): boolean {
    return this.#letters.length === 0;
  }

  /** Queues a message. `body` is called before each delivery attempt, and `report` after each attempt. */
  post(body: Letter['body'], report: Letter['report']): void {
    if (this.#letters.length >= WAITING_MAX)
      this.#letters.splice(1, 1)[0]?.report({ state: 'failed', ...deliveryOutcome({ code: 'queueFull' }) });
    this.#letters.push({ body, report });
    this.#sending ??= this.#sendAll();
  }

  /** Makes one delivery attempt, bypassing the queue. Returns the reason for a failure; null on success. */
  async try(body: unknown): Promise<DeliveryReason | null> {
    try {
      this.#fault = await postOnce(destinationAddress(this.#destination), body, this.#stop.signal);
    } catch (error) {
      this.#fault = { code: 'badAddress', place: this.#destination.place, error: (error as Error).message };
    }
    return this.#fault;
  }

  /** Stops sending the queued messages. */
  async close(): Promise<void> {
    this.#stop.abort();
    await this.#sending;
  }

  async #sendAll(): Promise<void> {
    // A message stays at the head of the queue while it is being sent.
    for (let [letter] = this.#letters; letter !== undefined; [letter] = this.#letters) {
      await this.#send(letter);
      this.#letters.shift();
      if (this.#stop.signal.aborted) return;
    }
    this.#sending = null;
  }

  async #send({ body, report }: Letter): Promise<void> {
    const { signal } = this.#stop;
    for (const [at, afterMs] of this.#attemptsAfterMs.entries()) {
      await delay(afterMs, null, { signal, ref: false }).catch(() => undefined);
      if (signal.aborted) return;
      const reason = await this.try(body());
      // On shutdown leave the message pending, so that it is sent again after a restart.
      if (signal.aborted) return;
      const isLast = at === this.#attemptsAfterMs.length - 1;
      report({ state: reason === null ? 'sent' : isLast ? 'failed' : 'waiting', ...deliveryOutcome(reason) });
      if (reason === null) return;
    }
  }
}
