import { setTimeout as delay } from 'node:timers/promises';
import {
  ConfigError,
  type DeclaredDestination,
  destinationAddress,
  destinationSecret,
} from '@vivarium/config';
import type { AlertDelivery, DeliveryReason } from '@vivarium/contract';
import { nullIf } from '@vivarium/platform';
import { memoized } from '../../base/memoized.ts';
import { CHAT_SERVICES } from './chat-services.ts';
import { postOnce } from './post-once.ts';
import { SendRate } from './send-rate.ts';

/** Delay before each delivery attempt, ms. The message is dropped if the last attempt fails. */
const ATTEMPTS_AFTER_MS = [0, 10_000, 60_000, 300_000, 1_800_000];
/** Longest pause that a destination can demand with `Retry-After`, ms. */
const PAUSE_MAX_MS = 1_800_000;
/** Maximum queue length. When the queue is full, the oldest waiting message is dropped. */
const WAITING_MAX = 50;
/** Slack does not guarantee delivery above one message per second. */
const SLACK_RATES = [{ most: 1, perMs: 1_100 }];

/** Every ensemble has its own channel to a destination, but the service counts their requests together. */
const sendRateOf = memoized(
  ({ kind }: DeclaredDestination) =>
    new SendRate(kind === 'slack' ? SLACK_RATES : (CHAT_SERVICES[kind]?.rates ?? [])),
);

/** A message in the delivery queue. */
interface Message {
  readonly body: () => unknown;
  readonly report: (result: Omit<AlertDelivery, 'to'>) => void;
  readonly subject: string;
  /** Number of scheduled attempts that have failed, and the time of the next one by `performance.now()`. */
  failures: number;
  dueMs: number;
  /** Whether to make an extra attempt before `dueMs`, which does not count if it fails. */
  isEarly: boolean;
}

/**
 * Sends messages to one destination. Those with the same subject keep their order, so that the end of an alert never
 * arrives before its start. A message that waits for its next attempt does not hold back other subjects.
 */
export class AlertChannel {
  #destination: DeclaredDestination;
  readonly #attemptsAfterMs: readonly number[];
  readonly #stop = new AbortController();
  readonly #queue: Message[] = [];
  readonly #dropped = new Set<string>();
  /** Is called with the subjects of the messages that a full queue has dropped, once it is empty again. */
  onDropped: (subjects: readonly string[]) => void = () => undefined;
  #wake = new AbortController();
  #sending: Promise<void> | null = null;
  #fault: DeliveryReason | null = null;

  constructor(destination: DeclaredDestination, attemptsAfterMs: readonly number[] = ATTEMPTS_AFTER_MS) {
    this.#destination = destination;
    this.#attemptsAfterMs = attemptsAfterMs;
  }

  get destination(): DeclaredDestination {
    return this.#destination;
  }

  /** Continues with the same destination as a reloaded file declares it, where it may have another position. */
  adopt(destination: DeclaredDestination): void {
    this.#destination = destination;
  }

  /**
   * Host and port of the alert destination. If its URL cannot be read, this is instead the YAML path of the destination
   * in the configuration file.
   */
  get host(): string {
    try {
      return destinationAddress(this.destination).host;
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      return this.destination.place;
    }
  }

  /** Reason why the destination is unusable, or why the last delivery attempt failed; otherwise null. */
  get fault(): DeliveryReason | null {
    try {
      destinationAddress(this.destination);
      destinationSecret(this.destination);
      return this.#fault;
    } catch (error) {
      return { code: 'badAddress', place: this.destination.place, error: (error as Error).message };
    }
  }

  /** Queues a message. `body` is called before each delivery attempt, and `report` after each attempt. */
  post(body: Message['body'], report: Message['report'], subject: string): void {
    const oldest = this.#queue.length >= WAITING_MAX ? this.#queue.shift() : undefined;
    if (oldest !== undefined) this.#dropped.add(oldest.subject);
    oldest?.report({ state: 'failed', reason: { code: 'queueFull' } });
    this.#sendNow((each) => each.subject === subject);
    this.#queue.push({ body, report, subject, failures: 0, dueMs: this.#dueAfter(0), isEarly: false });
    this.#sending ??= this.#sendAll();
  }

  /** Makes one delivery attempt, bypassing the queue. Returns the reason for a failure; null on success. */
  async try(body: unknown): Promise<DeliveryReason | null> {
    const waitMs = this.#rate.nextMs - performance.now();
    if (waitMs > 0) {
      this.#fault = { code: 'throttled', seconds: Math.ceil(waitMs / 1_000) };
      return this.#fault;
    }
    this.#rate.add(performance.now());
    try {
      const chat = CHAT_SERVICES[this.destination.kind];
      const secret = destinationSecret(this.destination);
      const bare = { address: destinationAddress(this.destination), body };
      const request = (secret === null ? null : chat?.sign?.(bare, secret, Date.now())) ?? bare;
      const { fault, pauseMs = 0 } = await postOnce(request, { chat, secret, stopped: this.#stop.signal });
      this.#fault = fault;
      this.#rate.pausedUntilMs = performance.now() + Math.min(pauseMs, PAUSE_MAX_MS);
      if (fault === null) this.#sendNow(() => true);
    } catch (error) {
      this.#fault = { code: 'badAddress', place: this.destination.place, error: (error as Error).message };
    }
    return this.#fault;
  }

  /** Stops sending the queued messages. */
  async close(): Promise<void> {
    this.#stop.abort();
    this.#wake.abort();
    await this.#sending;
  }

  get #rate(): SendRate {
    return sendRateOf(this.#destination);
  }

  /** Ends the wait of the chosen messages that have failed before. */
  #sendNow(isChosen: (message: Message) => boolean): void {
    for (const message of this.#queue) message.isEarly ||= message.failures > 0 && isChosen(message);
    this.#wake.abort();
  }

  #dueAfter(failures: number): number {
    return performance.now() + (this.#attemptsAfterMs[failures] ?? 0);
  }

  async #sendAll(): Promise<void> {
    while (this.#queue.length > 0 && !this.#stop.signal.aborted) {
      const timeOf = ({ isEarly, dueMs }: Message): number =>
        Math.max(this.#rate.pausedUntilMs, this.#rate.nextMs, isEarly ? 0 : dueMs);
      const next = this.#queue
        .filter((message) => this.#queue.find(({ subject }) => subject === message.subject) === message)
        .reduce((first, each) => (timeOf(each) < timeOf(first) ? each : first));
      const waitMs = timeOf(next) - performance.now();
      this.#wake = new AbortController();
      if (waitMs <= 0) await this.#send(next);
      else await delay(waitMs, null, { signal: this.#wake.signal, ref: false }).catch(nullIf('ABORT_ERR'));
    }
    this.#sending = null;
  }

  async #send(message: Message): Promise<void> {
    const isScheduled = message.dueMs <= performance.now();
    const reason = await this.try(message.body());
    // On shutdown leave the message pending, so that it is sent again after a restart.
    if (this.#stop.signal.aborted) return;
    message.isEarly = false;
    if (isScheduled) {
      message.failures += 1;
      message.dueMs = this.#dueAfter(message.failures);
    }
    const isLast = reason === null || isFinal(reason) || message.failures === this.#attemptsAfterMs.length;
    const index = this.#queue.indexOf(message);
    // A full queue has dropped the message meanwhile, and has reported it as failed.
    if (index === -1 && reason !== null) return;
    if (index !== -1 && isLast) this.#queue.splice(index, 1);
    message.report({
      state: reason === null ? 'sent' : isLast ? 'failed' : 'waiting',
      reason,
    });
    if (reason !== null || this.#queue.length > 0 || this.#dropped.size === 0) return;
    this.onDropped([...this.#dropped]);
    this.#dropped.clear();
  }
}

/** Whether the destination has refused the message itself: in its answer, or by a 4xx status other than 408 and 429. */
function isFinal(reason: DeliveryReason): boolean {
  if (reason.code === 'refused') return true;
  return reason.code === 'rejected' && reason.status < 500 && ![408, 429].includes(reason.status);
}
