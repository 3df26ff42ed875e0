import { createHmac, createSecretKey, type KeyObject } from 'node:crypto';
import { KeyFile } from './files/key-file.ts';

const ALIAS_CHARS = 8;
/** Number of cached aliases. Without the cache, each list of sessions computes one HMAC for every session. */
const CACHED_MAX = 50_000;
/** Least number of recently used aliases that can be resolved. It must exceed the number of open sessions. */
const RETAINED_MIN = 200_000;

/**
 * Creates aliases to show in place of session ids. A session id must stay secret, because the session's password is
 * derived from the id.
 */
export class SessionAliases {
  readonly #key: KeyObject;
  readonly #capacity: number;
  #ids = new Map<string, bigint>();
  /** The content of `#ids` when it was last full. */
  #olderIds = new Map<string, bigint>();
  readonly #cached = new Map<bigint, string>();

  private constructor(key: string, retained: number) {
    this.#capacity = retained;
    // A text key would be converted again for each alias.
    this.#key = createSecretKey(key, 'utf8');
  }

  /**
   * Loads the HMAC key from `file`, or creates and stores one. The key is stored so that aliases in links stay valid
   * after a restart.
   */
  static async open(file: string, retained = RETAINED_MIN): Promise<SessionAliases> {
    return new SessionAliases(await new KeyFile(file).readOrCreate(), retained);
  }

  of(session: bigint): string {
    const id = BigInt.asUintN(64, session);
    const cached = this.#cached.get(id);
    if (cached !== undefined) return cached;
    const digest = createHmac('sha256', this.#key).update(id.toString(16)).digest('hex');
    const alias = `s-${digest.slice(0, ALIAS_CHARS)}`;
    if (this.#ids.size >= this.#capacity) {
      this.#olderIds = this.#ids;
      this.#ids = new Map();
      // A cached alias would not enter the new map at its next use.
      this.#cached.clear();
    }
    this.#ids.set(alias, id);
    if (this.#cached.size >= CACHED_MAX) this.#cached.clear();
    this.#cached.set(id, alias);
    return alias;
  }

  /** Returns the session id for an alias; null if `of` has not returned this alias since startup, or only long ago. */
  idOf(alias: string): bigint | null {
    return this.#ids.get(alias) ?? this.#olderIds.get(alias) ?? null;
  }
}
