import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { AclView, AuthBody, IdentityView } from '@vivarium/contract';
import { digestIdOf } from '@vivarium/jute';
import type { AuditLog } from '../audit/audit-log.ts';
import type { EnsembleClients } from '../connection/ensemble-clients.ts';
import { refuse } from '../faults.ts';
import type { Author } from '../guard/author.ts';
import { type LockOut, lockOutOf } from '../guard/lock-out.ts';

const TRY_MS = 8_000;

export interface IdentityOptions {
  readonly client: () => ZooKeeper;
  readonly clients: EnsembleClients;
  readonly audit: AuditLog;
  readonly connection: string;
}

/** Manages the logins of the dashboard's own session. Forwards credentials to ZooKeeper, and keeps `digest` hashes. */
export class Identity {
  readonly #options: IdentityOptions;
  readonly #digestIds: string[] = [];

  constructor(options: IdentityOptions) {
    this.#options = options;
  }

  async read(): Promise<IdentityView> {
    return { identities: await identitiesOf(this.#options.client()) };
  }

  /**
   * Returns a lock-out error code if the dashboard could not change the ACL again after setting `acl`; otherwise null.
   */
  async lockOutOf(acl: readonly AclView[]): Promise<LockOut | null> {
    const { clients } = this.#options;
    return lockOutOf(acl, { ...(await this.read()), digestIds: [...clients.digestIds, ...this.#digestIds] });
  }

  /** @throws AUTHFAILED if the members refuse the credentials; the session continues without them */
  async add({ scheme, auth }: AuthBody, { who, from }: Author): Promise<IdentityView> {
    const { client, clients, audit, connection } = this.#options;
    const own = client();
    // ZooKeeper ends a session whose credentials it refuses, so try them on a separate session first.
    const trial = clients.open({ requestDeadlineMs: TRY_MS, sessionTimeoutMs: TRY_MS });
    try {
      await trial.connect();
      await trial.addAuth(scheme, auth);
      // Some servers reply to `addAuth` first and only then end the session, so verify it with a read.
      await trial.exists('/');
    } catch (error) {
      if (error instanceof ZooKeeperError && error.codeName === 'SESSIONEXPIRED') throw refuse('AUTHFAILED');
      throw error;
    } finally {
      void trial.close({ deadlineMs: 500 });
    }
    const entry = { who, from, connection, op: 'addAuth', about: scheme };
    const record = await audit.beginGuard(entry);
    await own.addAuth(scheme, auth);
    if (scheme === 'digest') this.#digestIds.push(digestIdOf(auth));
    await audit.end([[record, 'ok']]).catch(() => undefined);
    return this.read();
  }
}

/** Returns the identities of a session as the servers see them; null before ZooKeeper 3.7. */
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
