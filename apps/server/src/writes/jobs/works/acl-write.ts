import type { AclView } from '@vivarium/contract';
import { hex64, type Stat } from '@vivarium/jute';
import { sha256 } from '../../../storage/audit/audit-log.ts';
import type { Inverse } from '../../guard/inverse.ts';
import { isMasked } from '../../znodes/znode-writer.ts';
import type { JobWrite } from '../job-writes.ts';

/** A znode before its ACL is replaced. */
export interface AclBefore {
  readonly path: string;
  readonly stat: Stat;
  /** The current ACL; null if the dashboard may not read it. */
  readonly acl: readonly AclView[] | null;
}

/** Returns a write that replaces an ACL. The write fails if the ACL has changed since it was read. */
export function aclWrite(before: AclBefore, wanted: readonly AclView[]): JobWrite<Stat> {
  const { path, stat, acl } = before;
  const version = stat.aversion;
  return {
    intent: {
      op: 'setACL',
      path,
      expectsVersion: version,
      oldSha256: acl === null ? null : sha256(JSON.stringify(acl)),
      newSha256: sha256(JSON.stringify(wanted)),
    },
    write: (client) => client.setACL(path, wanted, { version }),
    back: () => aclInverse(before, version + 1),
    checkOutcome: async (client) => {
      const now = await client.exists(path);
      return now !== null && now.aversion > version ? { value: now } : null;
    },
  };
}

/**
 * Returns the write that restores the old ACL; null if the old ACL could not be read in full.
 *
 * @param version the node's `aversion` after the write that is to be undone
 */
export function aclInverse({ path, stat, acl }: AclBefore, version: number): Inverse | null {
  if (acl === null || isMasked(acl)) return null;
  return { op: 'setACL', path, acl: [...acl], version, czxid: hex64(stat.czxid) };
}
