import { createHash, randomBytes } from 'node:crypto';
import type { ZooKeeper } from '@vivarium/client';
import type { AclView } from '@vivarium/contract';
import { readStored } from '../state/read-stored.ts';
import { replaceFile } from '../state/replace-file.ts';

const USER = 'vivarium-unfinished';
const PASSWORD = /^[0-9a-f]{64}$/;
const ALL_PERMS = 31;

/**
 * Temporary ACL entry that a job adds to a node whose final ACL might forbid creating its children. The entry grants
 * all permissions to an identity whose password exists only in this data folder. So if the server is killed and the
 * entry remains, nobody else has more access than the final ACL gives.
 */
export class UnfinishedMark {
  readonly entry: AclView;
  readonly #credentials: string;

  private constructor(password: string) {
    this.#credentials = `${USER}:${password}`;
    const digest = createHash('sha1').update(this.#credentials).digest('base64');
    this.entry = { scheme: 'digest', id: `${USER}:${digest}`, perms: ALL_PERMS };
  }

  /** Reads or creates the password. It is stored, so that a restarted server can finish the nodes. */
  static async open(file: string): Promise<UnfinishedMark> {
    const kept = (await readStored(file)) ?? '';
    if (PASSWORD.test(kept)) return new UnfinishedMark(kept);
    const password = randomBytes(32).toString('hex');
    await replaceFile(file, password);
    return new UnfinishedMark(password);
  }

  /** Gives a session access to marked nodes. @throws AUTHFAILED, which ends the session */
  identify(client: ZooKeeper): Promise<void> {
    return client.addAuth('digest', this.#credentials);
  }
}

/**
 * Whether an ACL contains the temporary entry of `UnfinishedMark`. Only the user name is compared, because servers hide
 * the digest's hash from clients that lack the admin permission.
 */
export function hasMark(acl: readonly AclView[]): boolean {
  return acl.some(isMark);
}

export function withoutMark(acl: readonly AclView[]): AclView[] {
  return acl.filter((entry) => !isMark(entry)).map(({ scheme, id, perms }) => ({ scheme, id, perms }));
}

function isMark({ scheme, id }: AclView): boolean {
  return scheme === 'digest' && id.startsWith(`${USER}:`);
}
