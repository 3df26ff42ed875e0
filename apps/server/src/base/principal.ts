import { type Right, right } from '@vivarium/contract';

export const RIGHTS: readonly Right[] = right.anyOf.map((each) => each.const);

/** The person or session on whose behalf a request is made. */
export interface Principal {
  /** Name in audit records: the person's id, or a session alias such as `page-1` if nobody signed in. */
  readonly who: string;
  readonly rights: readonly Right[];
  /** The signed-in person; missing if the session was opened with the one-time URL printed in the terminal. */
  readonly person?: Person;
  /** Whether the account, provider or API token that identified the person is still valid. A job can outlive it. */
  readonly isWelcome?: () => boolean;
}

/** Somebody who signed in, or a program with an API token. */
export interface Person {
  /** Id as written in access rules: `user:ada@example.com`, `local:ada` or `token:ci`. */
  readonly id: string;
  /** Name to show. */
  readonly name: string;
  readonly groups: readonly string[];
  /** Set if the provider left out the groups because the person has too many. */
  readonly areGroupsOmitted?: true;
}

/** Returns the person's id, which is stable across sessions, or the session alias if nobody signed in. */
export function idOf({ person, who }: Pick<Principal, 'person' | 'who'>): string {
  return person?.id ?? who;
}

/** Whether a program with an API token is asking. */
export function isToken({ person }: Principal): boolean {
  return person?.id.startsWith('token:') === true;
}

/** Whether a command of the data directory's owner is asking. */
export function isTerminal({ who }: Principal): boolean {
  return who.startsWith('terminal:');
}

/**
 * Decides whether somebody has a right on an ensemble. For a write, the right must also cover `path` and its subtree.
 * `ensemble` is null for a right on the server itself. Every route and every write calls this function.
 */
export type Authorizer = (
  principal: Principal,
  right: Right,
  ensemble: string | null,
  path?: string,
) => boolean;

/** A `Authorizer` permission check that is bound to one ensemble, or to the server itself. */
export type EnsembleAuthorizer = (principal: Principal, right: Right, path?: string) => boolean;

/**
 * Maps a right to a broader right that includes it. This applies only to sessions opened with the URL that the server
 * prints in the terminal, not to users with an account.
 */
const INCLUDED_IN: Partial<Record<Right, Right>> = {
  export: 'view',
  reveal: 'view',
  audit: 'view',
  inspect: 'view',
  unlock: 'edit',
  maintain: 'edit',
  admin: 'connections',
  backup: 'operate',
};

/** Whether a route with this right changes the ensemble. */
export function isWrite(right: Right | 'open' | undefined): boolean {
  return right === 'edit' || right === 'operate' || right === 'maintain';
}

/** Permission check that uses only the rights stored in the session. These rights apply to every ensemble and path. */
export const authorizerForSession: Authorizer = ({ rights }, right) =>
  rights.includes(right) || rights.includes(INCLUDED_IN[right] ?? right);
