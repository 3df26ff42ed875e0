import type { ZooKeeper } from '@vivarium/client';
import { apiError } from '../../base/faults.ts';
import type { ShellClient } from '../../source/connection/shell-client.ts';
import { clientTree } from '../../tree/client-tree.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import type { ReplicaSource } from '../../tree/replica.ts';
import { ZnodeReader } from '../../tree/znode-reader.ts';
import { identitiesOf } from '../acl/identity.ts';
import { ZnodeWriter } from '../execution/znode-writer.ts';
import type { GuardedWrites } from '../guard/guarded-writes.ts';
import type { UndoStore } from '../undo/undo-store.ts';
import { Quotas } from '../znodes/quotas.ts';

import type { WriteSession } from '../znodes/write-session.ts';

export type ShellWriters = WriteSession & { readonly writer: ZnodeWriter };
export type SessionOpener = (client: ShellClient) => ShellWriters;

interface SessionOpenerOptions {
  /** Returns the dashboard's own client. */
  readonly usual: () => ZooKeeper;
  readonly writes: GuardedWrites;
  readonly undo: UndoStore;
  readonly replica: ReplicaSource;
  readonly isMasked: MaskPredicate;
  readonly chroot: string;
  readonly wallMs: () => number;
}

export function sessionOpener(options: SessionOpenerOptions): SessionOpener {
  const { usual, writes, undo, replica, isMasked, chroot, wallMs } = options;
  return (own) => {
    const client = (): ZooKeeper => {
      if (!['closed', 'expired', 'auth-failed'].includes(own.state.name)) return own;
      // A job can outlast the session. With other logins, it would have other permissions and another `auth` ACL.
      if (own.hasOwnLogin) throw apiError('SHELL_ENDED');
      return usual();
    };
    const tree = clientTree(client);
    const reader = new ZnodeReader({ tree, replica, wallMs });
    return {
      client,
      hasOwnLogin: () => own.hasOwnLogin,
      chroot,
      tree,
      // The replica shows what the dashboard's login may read.
      replica: () => null,
      kindOf: reader.kindOf,
      identity: {
        identities: async () => ({ identities: await identitiesOf(client()), digestIds: own.digestIds }),
      },
      writer: new ZnodeWriter({ client, reader, shown: reader.masked(isMasked), writes, undo }),
      quotas: new Quotas(client, writes, undo, chroot !== ''),
    };
  };
}
