import { isIPv6 } from 'node:net';

/** Number of failed sign-ins that triggers the first lockout: per account, and per IP address. */
const ACCOUNT_TRIES = 5;
const ADDRESS_TRIES = 30;
/** The failure count of an account or IP address is reset after this long without a failure or a lockout, ms. */
const FORGOTTEN_MS = 15 * 60_000;
/** Duration of the first lockout, ms. Each further failure doubles it. */
const PAUSE_MS = 60_000;
const PAUSE_MAX_MS = 15 * 60_000;
const REMEMBERED_MAX = 10_000;

interface Failures {
  count: number;
  /** Time at which the lockout ends; in the past if there is none. */
  untilMs: number;
}

/** Throttles password guessing: per account, and per IP address across all accounts. */
export class AttemptLimit {
  readonly #accounts: Counter;
  readonly #addresses: Counter;

  constructor(nowMs: () => number) {
    this.#accounts = new Counter(ACCOUNT_TRIES, nowMs);
    this.#addresses = new Counter(ADDRESS_TRIES, nowMs);
  }

  /**
   * Starts a sign-in attempt. Returns 0 if it may proceed, otherwise the remaining lockout time in ms. An attempt that
   * proceeds counts as failed until `succeeded` is called, so that concurrent attempts count towards the limit too.
   */
  begin(account: string, address: string): number {
    const network = networkOf(address);
    const waitMs = Math.max(this.#accounts.waitMs(account), this.#addresses.waitMs(network));
    if (waitMs > 0) return waitMs;
    this.#accounts.add(account);
    this.#addresses.add(network);
    return 0;
  }

  succeeded(account: string, address: string): void {
    this.#accounts.forget(account);
    this.#addresses.take(networkOf(address));
  }

  /** Returns how many failed attempts an account has left before a lockout. */
  left(account: string): number {
    return this.#accounts.left(account);
  }

  waitMs(account: string, address: string): number {
    return Math.max(this.#accounts.waitMs(account), this.#addresses.waitMs(networkOf(address)));
  }
}

class Counter {
  readonly #free: number;
  readonly #nowMs: () => number;
  readonly #failures = new Map<string, Failures>();

  constructor(free: number, nowMs: () => number) {
    this.#free = free;
    this.#nowMs = nowMs;
  }

  waitMs(caller: string): number {
    return Math.max(0, (this.#find(caller)?.untilMs ?? 0) - this.#nowMs());
  }

  left(caller: string): number {
    return Math.max(0, this.#free - (this.#find(caller)?.count ?? 0));
  }

  add(caller: string): void {
    const count = (this.#find(caller)?.count ?? 0) + 1;
    const pauseMs = count < this.#free ? 0 : Math.min(PAUSE_MAX_MS, PAUSE_MS * 2 ** (count - this.#free));
    // Delete and reinsert, so that the map stays ordered by the time of the last failure.
    this.#failures.delete(caller);
    this.#failures.set(caller, { count, untilMs: this.#nowMs() + pauseMs });
    const [oldest] = this.#failures.keys();
    if (this.#failures.size > REMEMBERED_MAX && oldest !== undefined) this.#failures.delete(oldest);
  }

  /** Subtracts one failure from the count of `caller` (an account or an IP address) and ends its lockout. */
  take(caller: string): void {
    const failures = this.#find(caller);
    if (failures === undefined) return;
    failures.count -= 1;
    failures.untilMs = 0;
  }

  forget(caller: string): void {
    this.#failures.delete(caller);
  }

  #find(caller: string): Failures | undefined {
    const failures = this.#failures.get(caller);
    if (failures === undefined || this.#nowMs() < failures.untilMs + FORGOTTEN_MS) return failures;
    this.#failures.delete(caller);
    return undefined;
  }
}

/** Returns the throttling key of an address: for IPv6 its /64 prefix, because one customer has a whole /64. */
function networkOf(address: string): string {
  if (!isIPv6(address) || address.startsWith('::ffff:')) return address;
  const [head = [], tail = []] = address.split('::').map((part) => (part === '' ? [] : part.split(':')));
  const zeros = Array.from({ length: 8 - head.length - tail.length }, () => '0');
  return [...head, ...zeros, ...tail].slice(0, 4).join(':');
}
