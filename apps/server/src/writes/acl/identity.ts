import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import {
  type AclView,
  type AuthBody,
  type IdentityView,
  type InheritedAcl,
  isMaskedAcl,
  isOpenEntry,
} from '@vivarium/contract';
import { digestIdOf, Perms } from '@vivarium/jute';
import { nullIf } from '@vivarium/platform';
import type { Author } from '../../base/author.ts';
import { apiError, FaultError, isTransient } from '../../base/faults.ts';
import type { EnsembleClients } from '../../source/connection/ensemble-clients.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import { clientTree } from '../../tree/client-tree.ts';
import { inheritableAcl } from './inherited-acl.ts';
import { lockOutOf, permsOf, provenIdentities, type SessionIdentities } from './lock-out.ts';
import { nearestAcl } from './nearest-acl.ts';
import { withoutMark } from './unfinished-mark.ts';

const TRY_MS = 8_000;

export interface IdentityOptions {
  readonly client: () => ZooKeeper;
  readonly clients: EnsembleClients;
  readonly audit: AuditLog;
  readonly connection: () => string;
}

/**
 * Adds credentials (`addAuth`) to the dashboard's own ZooKeeper session. Remembers the hashes of `digest` credentials,
 * so that it can recognise them in an ACL.
 */
export class SessionLogins {
  readonly #options: IdentityOptions;
  readonly #digestIds: string[] = [];

  constructor(options: IdentityOptions) {
    this.#options = options;
  }

  async read(): Promise<IdentityView> {
    return { identities: await identitiesOf(this.#options.client()) };
  }

  /** Returns the identities, and the permissions that a znode's ACL gives them if those are certain. */
  async at(path: string): Promise<IdentityView> {
    const us = await this.identities();
    const identities = us.identities && [...us.identities];
    try {
      const { acl } = await this.#options.client().getACL(path);
      // Servers hide hashes only from a session without the admin permission, so such an entry is not ours.
      const possible = acl.map((entry) =>
        isMaskedAcl([entry]) && (entry.perms & Perms.admin) !== 0 ? { ...entry, perms: 0 } : entry,
      );
      const certain = possible.filter((entry) => !isMaskedAcl([entry]));
      const [most, least] = [
        permsOf(possible, us),
        certain.length === 0 ? 0 : permsOf(certain, provenIdentities(us)),
      ];
      return most === least ? { identities, perms: most } : { identities };
    } catch (error) {
      if (error instanceof ZooKeeperError && !isTransient(error)) return { identities };
      throw error;
    }
  }

  /** Whether the dashboard cannot change the ACL that a znode has now, or cannot read it. */
  async isLockedOut(path: string): Promise<boolean> {
    const check = async (): Promise<boolean> => {
      const acl = await this.nearestAcl(path);
      return acl === null || lockOutOf(acl, await this.identities()) !== null;
    };
    return (await check().catch(nullIf(ZooKeeperError, FaultError))) ?? true;
  }

  async identities(): Promise<SessionIdentities> {
    return { ...(await this.read()), digestIds: this.digestIds };
  }

  /** Returns the ACL of a znode or of its nearest existing ancestor; null if it cannot be read. */
  async nearestAcl(path: string): Promise<readonly AclView[] | null> {
    return (await nearestAcl(clientTree(this.#options.client), path)).acl;
  }

  /** Returns the ACL that new children of `parent` get: its own or, if it is missing, that of its nearest ancestor. */
  async inheritedAcl(parent: string): Promise<InheritedAcl> {
    const { path, acl: read } = await nearestAcl(clientTree(this.#options.client), parent);
    const acl = read && withoutMark(read);
    const inherited = acl?.some(isOpenEntry) ? acl : inheritableAcl(acl, await this.identities());
    return { path, acl: [...(inherited ?? [])] };
  }

  get digestIds(): readonly string[] {
    return [...this.#options.clients.digestIds, ...this.#digestIds];
  }

  /** @throws FOUND_MEMBER, or AUTHFAILED if the members refuse the credentials; the session continues without them */
  async add({ scheme, auth }: AuthBody, { who, from }: Author): Promise<IdentityView> {
    const { client, clients, audit, connection } = this.#options;
    const own = client();
    // ZooKeeper ends a session whose credentials it refuses, so try them on a separate session first.
    const trial = clients.open({ requestDeadlineMs: TRY_MS, sessionTimeoutMs: TRY_MS });
    try {
      await trial.connect();
      await clients.beforeLogin(trial);
      await trial.addAuth(scheme, auth);
      // Some servers reply to `addAuth` before they end the session, so read a znode to check that the session is
      // alive.
      await trial.exists('/');
    } catch (error) {
      if (error instanceof ZooKeeperError && error.codeName === 'SESSIONEXPIRED')
        throw apiError('AUTHFAILED');
      throw error;
    } finally {
      void trial.close({ deadlineMs: 500 });
    }
    await clients.beforeLogin(own);
    const entry = { who, from, connection: connection(), op: 'addAuth' as const, about: scheme };
    const record = await audit.beginGuard(entry);
    await own.addAuth(scheme, auth);
    if (scheme === 'digest') this.#digestIds.push(digestIdOf(auth));
    await audit.end([[record, 'ok']]);
    return this.read();
  }
}

/** Returns the identities that the server has for a session; null if the server is older than ZooKeeper 3.7. */
export async function identitiesOf(client: ZooKeeper): Promise<IdentityView['identities']> {
  try {
    return (await client.whoAmI()).map(({ scheme, user }) => ({ scheme, id: user }));
  } catch (error) {
    const isOld =
      error instanceof ZooKeeperError && ['UNIMPLEMENTED', 'MARSHALLINGERROR'].includes(error.codeName);
    if (isOld) return null;
    throw error;
  }
}
