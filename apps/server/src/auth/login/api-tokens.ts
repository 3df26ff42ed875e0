import { join } from 'node:path';
import Type, { type Static } from 'typebox';
import type { Principal } from '../../base/principal.ts';
import { type AuditedList, SharedList } from '../../storage/files/shared-list.ts';
import { hashSecret, randomSecret } from '../random-secret.ts';
import { API_TOKEN_BEGIN } from '../secrets.ts';
import { terminalAuthor } from './change-authors.ts';

const NAME = /^[a-z0-9][a-z0-9._-]{0,62}$/;

const tokenSchema = Type.Object({
  /** Access rules refer to the token as `token:NAME`. */
  name: Type.String(),
  /** Hash of the token. The token itself is not stored. */
  digest: Type.String(),
  /** Creation time, ISO 8601. */
  since: Type.String(),
  until: Type.String(),
});
export type ApiToken = Readonly<Static<typeof tokenSchema>>;

/** Returns whether a token can have this name. */
export function isTokenName(name: string): boolean {
  return NAME.test(name);
}

/** Tokens with which programs use the API, in `api-tokens.json` of the data folder. */
export class ApiTokens {
  readonly #file: SharedList<typeof tokenSchema>;
  readonly #nowMs: () => number;

  constructor(dataDir: string, nowMs: () => number) {
    this.#file = new SharedList(join(dataDir, 'api-tokens.json'), tokenSchema);
    this.#nowMs = nowMs;
  }

  get changes(): AuditedList {
    return this.#file;
  }

  /** Returns the tokens; none if the file cannot be used, which is then reported. */
  usable(): readonly ApiToken[] {
    return this.#file.usableEntries();
  }

  list(): readonly ApiToken[] {
    return this.#file.entries();
  }

  /** Creates a token, and revokes an older one with the same name. */
  async add(name: string, lifetimeMs: number): Promise<string> {
    const token = API_TOKEN_BEGIN + randomSecret();
    const nowMs = this.#nowMs();
    const entry: ApiToken = {
      name,
      digest: hashSecret(token),
      since: new Date(nowMs).toISOString(),
      until: new Date(nowMs + lifetimeMs).toISOString(),
    };
    await this.#file.change((tokens, note) => {
      const others = tokens.filter((each) => each.name !== name);
      const op = others.length === tokens.length ? 'token add' : 'token replace';
      note({ ...terminalAuthor(), op, about: `token:${name}` });
      return [...others, entry];
    });
    return token;
  }

  /** Revokes a token. Returns false if it did not exist. */
  async remove(name: string): Promise<boolean> {
    let isFound = false;
    await this.#file.change((tokens, note) => {
      isFound = tokens.some((each) => each.name === name);
      if (isFound) note({ ...terminalAuthor(), op: 'token remove', about: `token:${name}` });
      return tokens.filter((each) => each.name !== name);
    });
    return isFound;
  }

  /** Returns the entry of a token; null if it is unknown or has expired. */
  find(token: string): ApiToken | null {
    return this.#withDigest(hashSecret(token), this.list());
  }

  #withDigest(wanted: string, tokens: readonly ApiToken[]): ApiToken | null {
    const found = tokens.find((each) => each.digest === wanted);
    return found === undefined || Date.parse(found.until) <= this.#nowMs() ? null : found;
  }

  /** Resolves an API token to its principal; null if the token is unknown or has expired. */
  readonly program = (token: string): Principal | null => {
    const found = this.find(token);
    if (found === null) return null;
    const id = `token:${found.name}`;
    const isWelcome = (): boolean => this.#withDigest(found.digest, this.usable()) !== null;
    return { who: id, rights: [], person: { id, name: found.name, groups: [] }, isWelcome };
  };
}
