import { join } from 'node:path';
import { DAY_MS } from '@vivarium/timeline';
import Type, { type Static } from 'typebox';
import { type AuditedList, type ChangeAuthor, SharedList } from '../../storage/files/shared-list.ts';
import { hashSecret, randomSecret } from '../random-secret.ts';
import { terminalAuthor } from './change-authors.ts';
import { hashPassword, isPassword } from './passwords.ts';

/** Lifetime of a link that lets somebody choose a password, ms. */
export const INVITATION_MS = 3 * DAY_MS;
const NAME = /^[a-z0-9][a-z0-9._@+-]{0,62}$/;

const accountSchema = Type.Object({
  name: Type.String(),
  /** argon2id hash of the password; null until the person has chosen a password. */
  hash: Type.Union([Type.String(), Type.Null()]),
  /** When the password was set, ISO 8601. Login sessions that began before this time are invalid. */
  since: Type.String(),
  /** The pending link for choosing a password; null if the account has no such link. */
  invitation: Type.Union([Type.Object({ digest: Type.String(), untilMs: Type.Number() }), Type.Null()]),
});
export type Account = Readonly<Static<typeof accountSchema>>;

/** Normalises a typed account name; null if it is not a valid name. */
export function accountName(typed: string): string | null {
  const name = typed.trim().toLowerCase();
  return NAME.test(name) ? name : null;
}

/** Accounts of this server, in `accounts.json` of the data folder. */
export class Accounts {
  readonly #file: SharedList<typeof accountSchema>;
  readonly #nowMs: () => number;
  readonly #author: ChangeAuthor;

  /** @param author is named in the audit records of the changes */
  constructor(dataDir: string, nowMs: () => number, author: ChangeAuthor = terminalAuthor()) {
    this.#file = new SharedList(join(dataDir, 'accounts.json'), accountSchema);
    this.#nowMs = nowMs;
    this.#author = author;
  }

  get changes(): AuditedList {
    return this.#file;
  }

  /** Returns the accounts; none if the file cannot be used, which is then reported. */
  usable(): readonly Account[] {
    return this.#file.usableEntries();
  }

  list(): readonly Account[] {
    return this.#file.entries();
  }

  find(name: string): Account | null {
    return this.list().find((each) => each.name === name) ?? null;
  }

  /** Returns the account with this name and password; null if there is none. Always takes the same time. */
  async check(name: string | null, password: string): Promise<Account | null> {
    const found = name === null ? null : this.find(name);
    return (await isPassword(password, found?.hash ?? null)) ? found : null;
  }

  /**
   * Sets an account's password, creating the account if necessary. Invalidates the account's login sessions and its
   * invitation link.
   */
  async setPassword(name: string, password: string): Promise<Account> {
    const account = { name, hash: await hashPassword(password), since: this.#now(), invitation: null };
    await this.#put(account);
    return account;
  }

  /** Creates a one-time link for choosing a password and returns its secret. Invalidates the old password. */
  async invite(name: string): Promise<string> {
    const secret = randomSecret();
    const invitation = { digest: hashSecret(secret), untilMs: this.#nowMs() + INVITATION_MS };
    await this.#put({ name, hash: null, since: this.#now(), invitation });
    return secret;
  }

  /** Returns the account that an invitation link belongs to; null if the link was used or has expired. */
  invited(secret: string): Account | null {
    return this.#invitedIn(this.list(), secret);
  }

  /** Sets a password through an invitation link and returns the account; null if the link was used or has expired. */
  async choosePassword(secret: string, password: string): Promise<Account | null> {
    const hash = await hashPassword(password);
    let chosen: Account | null = null;
    await this.#file.change((accounts) => {
      const invited = this.#invitedIn(accounts, secret);
      if (invited === null) return accounts;
      chosen = { name: invited.name, hash, since: this.#now(), invitation: null };
      return [...accounts.filter(({ name }) => name !== invited.name), chosen];
    });
    return chosen;
  }

  /** Deletes an account. Returns false if it did not exist. */
  async remove(name: string): Promise<boolean> {
    let isFound = false;
    await this.#file.change((accounts, note) => {
      isFound = accounts.some((each) => each.name === name);
      if (isFound) note({ ...this.#author, op: 'account remove', about: `local:${name}` });
      return accounts.filter((each) => each.name !== name);
    });
    return isFound;
  }

  #invitedIn(accounts: readonly Account[], secret: string): Account | null {
    const wanted = hashSecret(secret);
    const isMeant = ({ invitation }: Account): boolean =>
      invitation?.digest === wanted && invitation.untilMs > this.#nowMs();
    return accounts.find(isMeant) ?? null;
  }

  #put(account: Account): Promise<void> {
    return this.#file.change((accounts, note) => {
      const others = accounts.filter(({ name }) => name !== account.name);
      const change = account.hash === null ? 'account invite' : 'account password';
      const op = others.length === accounts.length ? 'account add' : change;
      note({ ...this.#author, op, about: `local:${account.name}` });
      return [...others, account];
    });
  }

  #now(): string {
    return new Date(this.#nowMs()).toISOString();
  }
}
