import type { Right } from '@vivarium/contract';
import { DAY_MS, HOUR_MS } from '@vivarium/timeline';
import type { Principal } from '../base/principal.ts';
import {
  isSame,
  type NewSession,
  type OpenSession,
  PageSessions,
  type SessionSecrets,
  type SessionTimes,
  type Visitor,
} from './page-sessions.ts';
import { hashSecret, randomSecret } from './random-secret.ts';

/** Lifetime of the token in a one-time sign-in URL, ms. */
export const TOKEN_MS = 12 * HOUR_MS;
/** Idle timeout of a login session, ms. A session is not idle while one of its pages is open. */
export const IDLE_MS = DAY_MS;
/** Maximum lifetime of a login session, even if it is in use, ms. */
export const SESSION_MS = 30 * DAY_MS;
const TICKET_MS = 30_000;
const TICKETS_MAX = 100;
const SPENT_MAX = 1_000;
/** Prefix of every API token, by which people and secret scanners recognise one. */
export const API_TOKEN_BEGIN = 'vivarium_';

interface Token {
  readonly rights: readonly Right[];
  readonly untilMs: number;
}

export interface SecretsOptions {
  /** Returns the timeouts of login sessions. Default: one day idle, 30 days in total. */
  readonly times?: () => SessionTimes;
  /** Resolves an API token to its principal; null if it is invalid. Default: no token is valid. */
  readonly program?: (token: string) => Principal | null;
}

/**
 * Creates and checks the secrets for signing in. A token from the printed URL works once and opens a session. A session
 * can request tickets. Each ticket opens one socket or one download within 30 s. Only digests of the secrets are
 * stored, so timing a look-up reveals nothing about a secret.
 */
export class SignInSecrets {
  readonly #tokens = new Map<string, Token>();
  /** Used and expired sign-in tokens. Presenting one makes the server print a new sign-in URL. */
  readonly #spent = new Set<string>();
  readonly #sessions: PageSessions;
  readonly #program: (token: string) => Principal | null;
  readonly #tickets = new Map<string, { readonly session: string; readonly untilMs: number }>();
  readonly #nowMs: () => number;
  /** Owners of the tokens that last as long as this process. */
  readonly #ownTokens = new Map<string, Principal>();
  #serial = 0;

  constructor(nowMs: () => number, { times, program }: SecretsOptions = {}) {
    this.#nowMs = nowMs;
    this.#sessions = new PageSessions(nowMs, times ?? (() => ({ idleMs: IDLE_MS, longestMs: SESSION_MS })));
    this.#program = program ?? (() => null);
  }

  /** Creates a one-time sign-in token for a session with the given rights. Default: all rights. */
  newToken(rights: Iterable<Right> = ['view', 'edit', 'operate', 'connections']): string {
    const nowMs = this.#nowMs();
    for (const [old, { untilMs }] of this.#tokens) if (untilMs <= nowMs) this.#spend(old);
    const token = randomSecret();
    this.#tokens.set(hashSecret(token), { rights: [...rights], untilMs: nowMs + TOKEN_MS });
    return token;
  }

  /** Creates an API token that is never stored, and so ends with this process. */
  newProcessToken(principal: Principal): string {
    const token = API_TOKEN_BEGIN + randomSecret();
    this.#ownTokens.set(hashSecret(token), principal);
    return token;
  }

  /** Exchanges a sign-in token for a login session. Returns null if the token is unknown, used or expired. */
  redeem(token: string, visitor: Visitor = 'program'): SessionSecrets | null {
    const bought = hashSecret(token);
    const entry = this.#tokens.get(bought);
    if (entry === undefined) return null;
    this.#spend(bought);
    if (entry.untilMs <= this.#nowMs()) return null;
    this.#serial += 1;
    const principal = { who: `page-${this.#serial}`, rights: entry.rights };
    return this.open({ principal, how: 'address', visitor });
  }

  /** Opens a login session for a user who has already been authenticated. */
  open(session: NewSession): SessionSecrets {
    return this.#sessions.open(session);
  }

  /** Whether a sign-in token has already been used or has expired. */
  isSpent(token: string): boolean {
    return this.#spent.has(hashSecret(token));
  }

  /**
   * Returns the owner of a login session or an API token; null if `secret` is invalid. Resets the session's idle
   * timeout.
   */
  session(secret: string | undefined): Principal | null {
    if (secret === undefined) return null;
    if (isApiToken(secret)) return this.#ownTokens.get(hashSecret(secret)) ?? this.#program(secret);
    return this.details(secret)?.principal ?? null;
  }

  /** Returns the session with this secret, including when it expires; null if there is no such session. */
  details(secret: string): (OpenSession & { readonly untilMs: number }) | null {
    const session = this.#sessions.find(hashSecret(secret));
    return session === null ? null : { ...session, untilMs: this.#sessions.untilMs(session) };
  }

  /**
   * Checks `key`, a second secret that a browser must send in a header in addition to its session cookie (`secret`).
   * Sessions of non-browser clients need no key.
   */
  hasKey(secret: string, key: string | undefined): boolean {
    const wanted = this.#sessions.find(hashSecret(secret))?.key;
    if (wanted === undefined) return false;
    return wanted === null || (key !== undefined && isSame(hashSecret(key), wanted));
  }

  /** Ends a login session. Its WebSockets notice this within a second. */
  end(secret: string): void {
    this.#sessions.end(hashSecret(secret));
  }

  newTicket(secret: string): string {
    const nowMs = this.#nowMs();
    for (const [key, ticket] of this.#tickets) if (ticket.untilMs <= nowMs) this.#tickets.delete(key);
    const oldest = this.#tickets.keys().next().value;
    if (this.#tickets.size >= TICKETS_MAX && oldest !== undefined) this.#tickets.delete(oldest);
    const ticket = randomSecret();
    this.#tickets.set(hashSecret(ticket), { session: hashSecret(secret), untilMs: nowMs + TICKET_MS });
    return ticket;
  }

  /** Consumes a one-time ticket. Returns true if it was valid and was issued to the login session `secret`. */
  useTicket(ticket: string, secret: string): boolean {
    const key = hashSecret(ticket);
    const entry = this.#tickets.get(key);
    this.#tickets.delete(key);
    if (entry === undefined || entry.untilMs <= this.#nowMs()) return false;
    return isSame(entry.session, hashSecret(secret));
  }

  #spend(token: string): void {
    this.#tokens.delete(token);
    this.#spent.add(token);
    const [oldest] = this.#spent;
    if (this.#spent.size > SPENT_MAX && oldest !== undefined) this.#spent.delete(oldest);
  }
}

export function isApiToken(secret: string): boolean {
  return secret.startsWith(API_TOKEN_BEGIN);
}
