import type { ZooKeeper } from '@vivarium/client';
import type { KindSource } from '../../tree/node-kind.ts';
import type { ReplicaSource } from '../../tree/replica.ts';
import type { TreeReader } from '../../tree/tree-reader.ts';
import type { SessionLogins } from '../acl/identity.ts';
import type { Quotas } from './quotas.ts';

/** Another session than the dashboard's, which has its own logins and ephemeral nodes. */
export interface WriteSession {
  /** @throws SHELL_ENDED if the session has ended and had logins of its own */
  readonly client: () => ZooKeeper;
  readonly hasOwnLogin: () => boolean;
  /** Empty if there is none. */
  readonly chroot: string;
  readonly tree: TreeReader;
  readonly replica: ReplicaSource;
  readonly kindOf: KindSource;
  readonly identity: Pick<SessionLogins, 'identities'>;
  readonly quotas: Quotas;
}
