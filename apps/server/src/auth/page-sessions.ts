import { timingSafeEqual } from 'node:crypto';
import type { SignInWay } from '@vivarium/contract';
import type { Principal } from '../base/principal.ts';
import { hashSecret, randomSecret } from './random-secret.ts';

/** Timeouts of sign-in sessions. An open page keeps its session from becoming idle. */
export interface SessionTimes {
  /** Idle timeout: a session ends after this long without use, ms. */
  readonly idleMs: number;
  /** Maximum lifetime of a session, even if it is in use, ms. */
  readonly longestMs: number;
}

/**
 * Kind of client that owns a sign-in session: a browser, or a program such as a script. Only a program can keep its
 * cookie private; a browser sends it to every port of the host.
 */
export type Visitor = 'browser' | 'program';

/** A session that is about to begin. */
export interface NewSession {
  /** The session ends when `isWelcome` of its principal returns false. */
  readonly principal: Principal;
  readonly how: SignInWay;
  readonly visitor: Visitor;
  /** OpenID ID token, sent back at sign-out so that the provider ends its own session too. */
  readonly idToken?: string;
}

export interface OpenSession extends NewSession {
  /**
   * Digest of the second secret, which a browser sends in the header `KEY_HEADER` in addition to the cookie. Null if
   * the client is not a browser.
   */
  readonly key: string | null;
  readonly sinceMs: number;
  usedAtMs: number;
}

/** Secrets that are returned to the client when its sign-in session is opened. */
export interface SessionSecrets {
  /** Value of the cookie. */
  readonly secret: string;
  /** Second secret, which a browser must send in the header `KEY_HEADER`; null if the client is not a browser. */
  readonly key: string | null;
}

/**
 * Maximum number of sign-in sessions. `PERSON_MAX` applies to each person. `NAMELESS_MAX` applies to all anonymous
 * sessions together, which are opened with the sign-in URL that the server prints.
 */
const PERSON_MAX = 5;
const NAMELESS_MAX = 20;

/**
 * The sign-in sessions of the dashboard. Browsers send a cookie to every port of a host, so a server on another port of
 * 127.0.0.1 also receives our cookie. A browser's session therefore has a second secret, which the page stores for its
 * own origin and sends in a header.
 */
export class PageSessions {
  readonly #byId = new Map<string, OpenSession>();
  readonly #nowMs: () => number;
  readonly #times: () => SessionTimes;

  constructor(nowMs: () => number, times: () => SessionTimes) {
    this.#nowMs = nowMs;
    this.#times = times;
  }

  /** Opens a session. If the person has too many sessions, ends the least recently used one. */
  open(session: NewSession): SessionSecrets {
    this.#makeRoom(session.principal.person?.id);
    const nowMs = this.#nowMs();
    const secret = randomSecret();
    const key = session.visitor === 'browser' ? randomSecret() : null;
    this.#byId.set(hashSecret(secret), {
      ...session,
      key: key === null ? null : hashSecret(key),
      sinceMs: nowMs,
      usedAtMs: nowMs,
    });
    return { secret, key };
  }

  /**
   * Finds a session by the digest of its secret and resets its idle timer. Returns null if there is no such session.
   */
  find(id: string): OpenSession | null {
    const session = this.#byId.get(id);
    if (session === undefined) return null;
    const nowMs = this.#nowMs();
    if (this.untilMs(session) <= nowMs || session.principal.isWelcome?.() === false) {
      this.#byId.delete(id);
      return null;
    }
    session.usedAtMs = nowMs;
    return session;
  }

  /** Returns when a session ends if it is not used again. */
  untilMs({ sinceMs, usedAtMs }: OpenSession): number {
    const { idleMs, longestMs } = this.#times();
    return Math.min(sinceMs + longestMs, usedAtMs + idleMs);
  }

  end(id: string): void {
    this.#byId.delete(id);
  }

  #makeRoom(person: string | undefined): void {
    const theirs = [...this.#byId].filter(([, { principal }]) => principal.person?.id === person);
    if (theirs.length < (person === undefined ? NAMELESS_MAX : PERSON_MAX)) return;
    const [oldest] = theirs.sort(([, a], [, b]) => a.usedAtMs - b.usedAtMs);
    if (oldest !== undefined) this.#byId.delete(oldest[0]);
  }
}

/** Compares two digests in constant time. */
export function isSame(a: string, b: string): boolean {
  return timingSafeEqual(Buffer.from(a), Buffer.from(b));
}
