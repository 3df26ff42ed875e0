import { createRequestBytes, setRequestBytes, type ZooKeeper } from '@vivarium/client';
import { type AclView, isMaskedAcl } from '@vivarium/contract';
import { hex64, type Stat } from '@vivarium/jute';
import { sha256 } from '../../storage/audit/audit-log.ts';
import { clientTree } from '../../tree/client-tree.ts';
import { dataOrStat, orNull } from '../../tree/tree-reader.ts';
import { isOpenAcl, isStoredAs, isWider, withoutSecrets } from '../acl/acl-rules.ts';
import { NO_LOGIN, type SessionIdentities } from '../acl/lock-out.ts';
import { hasMark, withoutMark } from '../acl/unfinished-mark.ts';
import { NO_STAT } from '../jobs/read-subtree.ts';
import { type CurrentNode, isSameData } from '../plans/current-node.ts';
import {
  base64,
  bytesOf,
  type ChangeStep,
  type CreateStep,
  type ExpectedStat,
  type WriteStep,
} from '../plans/step.ts';
import {
  type Recreation,
  readersOf,
  traitsOf,
  type UndoStep,
  unheardCreate,
  withFacts,
} from '../undo/undo-step.ts';
import { createOptions } from '../znodes/create-options.ts';
import type { JobWrite } from './job-writes.ts';
import type { MultiWrite } from './joined-writes.ts';

// The four writes to a znode, each with its request, audit record and undo, for single edits, Shell and jobs alike. After
// a lost reply, each recognises its result by the content, not by the version alone, or it could undo another client's.

/** The result of a write. That of a create names the znode, to which the server may have added a number. */
export type WrittenStat = Stat & { path?: string };

/** @param acl the step's ACL, possibly with the temporary entry of `UnfinishedMark` */
export function createWrite(step: Omit<CreateStep, 'op'>, acl = step.acl): JobWrite<WrittenStat> {
  const { path, kind, ttlMs } = step;
  const data = bytesOf(step.data);
  const options = createOptions(kind, ttlMs, acl);
  // Removing the temporary entry is a change of the ACL.
  const aversion = hasMark(acl) ? 1 : 0;
  const sent = sha256(data ?? '');
  const sentBytes = data?.length ?? 0;
  const operation: MultiWrite<Stat> = {
    path,
    bytes: sentBytes,
    addTo: (multi) => multi.create(path, data, options),
    result: (czxid) => ({ ...NO_STAT, czxid }),
  };
  return {
    intent: { op: 'create', path, expectsVersion: null, oldSha256: null, newSha256: sent },
    requestBytes: createRequestBytes(path, sentBytes, acl, ttlMs),
    write: (client) => client.create(path, data, options).then((made) => ({ ...made.stat, path: made.path })),
    // The czxid may have to be read after a multi, which another ACL could forbid.
    operation: kind === 'persistent' && isOpenAcl(acl) ? operation : undefined,
    back: (lastZxid) => Object.assign(unheardCreate(path, data, lastZxid, sent), { sentBytes, aversion }),
    undo: ({ czxid, path: made = path }) => ({
      op: 'delete',
      path: made,
      version: 0,
      aversion,
      czxid: hex64(czxid),
      sentBytes,
      write: { data: step.data, ...readersOf(step.acl) },
    }),
    checkOutcome: (client) => ifHolds(client, path, data, { version: 0 }),
  };
}

export function dataWrite(
  {
    path,
    data: change,
    isAtomic,
  }: Pick<ChangeStep, 'path' | 'isAtomic'> & { data?: { after: string | null } },
  current: CurrentNode,
): JobWrite<Stat> {
  const stored = change?.after ?? null;
  const { version, czxid, aversion } = current.stat;
  const data = bytesOf(stored);
  const sent = sha256(data ?? '');
  const oldData = current.value.is === 'known' ? current.value.data : null;
  const old = base64(oldData);
  const undoStep = {
    op: 'setData',
    path,
    data: old,
    ...(isAtomic && { isAtomic }),
    version: version + 1,
    czxid: hex64(czxid),
    sentBytes: data?.length ?? 0,
    write: { aversion, ...readersOf(current.acl.entries) },
  } as const;
  return {
    intent: {
      op: 'setData',
      path,
      expectsVersion: version,
      oldSha256: sha256(oldData ?? ''),
      newSha256: sent,
    },
    expects: { czxid, aversion },
    oldBytes: current.stat.dataLength,
    requestBytes: setRequestBytes(path, undoStep.sentBytes),
    write: (client) => client.setData(path, data, { version }),
    atomic: isAtomic && { addTo: (multi) => multi.setData(path, data, { version }), result: (stat) => stat },
    back: () => ({ ...undoStep, sentSha256: sent }),
    undo: () => withFacts(undoStep, { data: stored }),
    checkOutcome: (client) => ifHolds(client, path, data, { czxid, version: version + 1 }),
  };
}

/** A znode whose ACL is replaced. */
export interface AclTarget {
  readonly path: string;
  readonly czxid: Stat['czxid'];
  readonly aversion: number;
  /** The ACL that an undo restores; null if it is unknown, or if the undo deletes the znode. */
  readonly before: readonly AclView[] | null;
}

/** @param us only for `checkOutcome` */
export function aclWrite(
  { path, czxid, aversion, before }: AclTarget,
  acl: readonly AclView[],
  us: SessionIdentities = NO_LOGIN,
): JobWrite<Stat> {
  const wanted = withoutMark(acl);
  const undoStep: UndoStep | null =
    before === null || isMaskedAcl(before)
      ? null
      : {
          op: 'setACL',
          path,
          acl: [...before],
          version: aversion + 1,
          czxid: hex64(czxid),
          ...(isWider(before, wanted) ? { isWider: true } : {}),
        };
  const oldSha256 = before === null ? null : sha256(JSON.stringify(before));
  return {
    intent: {
      op: 'setACL',
      path,
      expectsVersion: aversion,
      oldSha256,
      newSha256: sha256(JSON.stringify(acl)),
    },
    expects: { czxid },
    requestBytes: createRequestBytes(path, 0, acl),
    write: (client) => client.setACL(path, acl, { version: aversion }),
    back: () => undoStep && { ...undoStep, sentAcl: withoutSecrets(wanted) },
    undo: ({ version }) => undoStep && withFacts(undoStep, { version, acl: withoutSecrets(wanted) }),
    checkOutcome: async (client) => {
      const tree = clientTree(() => client);
      const list = orNull(await tree.acl(path));
      // The new ACL may forbid reading it.
      const stat = list?.stat ?? orNull(await tree.stat(path));
      const isOurs = list === null || isStoredAs(withoutMark(list.acl), wanted, us);
      return stat?.czxid === czxid && stat.aversion === aversion + 1 && isOurs ? { value: stat } : null;
    },
  };
}

/** @param isLeaf whether the plan expects that no child has come and gone */
export function deleteWrite(path: string, current: CurrentNode, isLeaf: boolean): JobWrite<Stat> {
  const { stat, value } = current;
  const { version, czxid, aversion, cversion } = stat;
  const oldSha256 = value.is === 'known' ? sha256(value.data ?? '') : null;
  const undoStep = recreationOf(path, current);
  const operation: MultiWrite<Stat> = {
    path,
    bytes: 0,
    addTo: (multi) => multi.delete(path, version),
    result: () => stat,
  };
  return {
    intent: { op: 'delete', path, expectsVersion: version, oldSha256, newSha256: null },
    expects: { czxid, aversion, ...(isLeaf ? { cversion } : {}) },
    needsRead: value.is === 'known',
    oldBytes: stat.dataLength,
    operation,
    requestBytes: setRequestBytes(path, 0),
    write: (client) => sendDelete(client, path, version).then(() => stat),
    back: () => undoStep,
    undo: () => undoStep,
    checkOutcome: async (client) => ((await client.exists(path))?.czxid === czxid ? null : { value: stat }),
  };
}

/** Sends one delete. A client removes the znode of its own chroot only in a multi. */
function sendDelete(client: ZooKeeper, path: string, version: number): Promise<unknown> {
  return path === '/' ? client.multi().delete(path, version).commit() : client.delete(path, { version });
}

/** Returns the undo step for a delete; null if the znode is ephemeral, or if its data or its whole ACL is unknown. */
export function recreationOf(path: string, { stat, made, value, acl }: CurrentNode): Recreation | null {
  const { kind, ttlMs } = made;
  if (kind === 'ephemeral' || value.is !== 'known' || acl.is !== 'known') return null;
  const write = { czxid: hex64(stat.czxid), version: stat.version, aversion: stat.aversion };
  return {
    op: 'create',
    path,
    data: base64(value.data),
    acl: [...acl.entries],
    kind,
    ttlMs,
    ...traitsOf(stat, made),
    write,
  };
}

/** Whether a step would destroy something that cannot be read. Ephemerals do not count: no undo brings them back. */
export function isIrreversible(step: WriteStep, { made, value, acl }: CurrentNode): boolean {
  const isAclHidden = acl.is !== 'known';
  if (step.op === 'delete') return made.kind !== 'ephemeral' && (isAclHidden || value.is !== 'known');
  return step.op === 'change' && step.acl !== undefined && isAclHidden;
}

/** Returns the stat of a znode if it has this data and these fields. Unreadable data counts as the same. */
async function ifHolds(
  client: ZooKeeper,
  path: string,
  data: Uint8Array | null,
  { czxid, version }: ExpectedStat,
): Promise<{ readonly value: Stat } | null> {
  const read = await dataOrStat(
    clientTree(() => client),
    path,
  );
  if (typeof read === 'string') return null;
  const { stat } = read;
  const isSame = read.data === undefined || isSameData(read.data, data);
  return isSame && stat.version === version && stat.czxid === (czxid ?? stat.czxid) ? { value: stat } : null;
}
