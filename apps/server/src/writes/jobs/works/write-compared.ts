import { OPEN_ACL } from '@vivarium/client';
import type { AclView } from '@vivarium/contract';
import { hex64, type Stat } from '@vivarium/jute';
import { sha256 } from '../../../storage/audit/audit-log.ts';
import type { Inverse } from '../../guard/inverse.ts';
import type { UndoLedger } from '../../guard/undo-ledger.ts';
import type { UploadNode } from '../../transfer/upload-file.ts';
import { isMasked } from '../../znodes/znode-writer.ts';
import type { Job } from '../job.ts';
import { type JobWrite, writeAll } from '../job-writes.ts';
import type { TreeMaker } from '../tree-maker.ts';
import { aclInverse, aclWrite } from './acl-write.ts';
import type { Compared, Found } from './compare-nodes.ts';
import { base64 } from './delete-tree.ts';
import type { Tools } from './tools.ts';

/** Creates the imported or restored nodes that do not exist yet, parents first. */
export async function createMissing(
  job: Job,
  compared: readonly Compared[],
  maker: TreeMaker,
  ledger: UndoLedger,
): Promise<void> {
  for (const { path, node, difference } of compared)
    if (difference !== 'create') maker.counters.see({ ...node, path }, false);
  const missing = compared.filter(({ difference }) => difference === 'create');
  const faithful = missing.filter(({ node }) => !isMasked(node.acl ?? []));
  for (const { path } of missing.filter((each) => !faithful.includes(each))) fail(job, path, 'INVALIDACL');
  const results = await maker.make(
    faithful.map(({ path, node: { data, acl, kind, ttlMs, hasChildren, counter } }) => {
      return { path, data, acl: acl ?? OPEN_ACL, kind, ttlMs, hasChildren, counter };
    }),
  );
  for (const [at, { path }] of faithful.entries()) {
    const result = results[at];
    if (result === undefined) continue;
    if ('code' in result) fail(job, path, result.code);
    else if (result.value === null) job.add('same');
    else {
      job.add('created');
      ledger.did({ op: 'delete', path, version: 0, czxid: result.value });
    }
  }
}

interface Over {
  readonly planned: JobWrite<Stat>;
  /** Returns the write that undoes `planned`. `version` is the node's version after `planned` was applied. */
  readonly back: (version: number) => Inverse | null;
  readonly left: (stat: Stat) => number;
  /** Called after the write. */
  readonly after?: (stat: Stat) => void;
}

/**
 * Handles existing nodes that differ from the imported or restored version. Overwrites them if `isWanted` is true.
 * Nodes that are not overwritten are reported as `kept`.
 */
export async function writeOver(
  job: Job,
  tools: Tools,
  compared: readonly Compared[],
  isWanted: boolean,
  maker: TreeMaker,
  ledger: UndoLedger,
): Promise<void> {
  const others = compared.filter(({ difference }) => difference === 'change' || difference === 'conflict');
  const changed = others.filter(({ difference }) => isWanted && difference === 'change');
  for (const { path, difference } of others) {
    if (changed.some((each) => each.path === path)) continue;
    job.add('kept');
    job.item('kept', path, { detail: difference });
  }
  for (const each of changed) {
    const { path, node, now } = each;
    if (now === null) continue;
    const steps: Over[] = [];
    if (!each.isDataSame) steps.push(dataOver(path, node, now));
    if (!each.isAclSame && node.acl !== null) {
      const wanted = node.acl;
      const acl = await maker.aclForNow(wanted, node);
      const over = aclOver(path, acl, now);
      const after = ({ aversion: version }: Stat) =>
        maker.finishLater({ path, acl: wanted, version, back: over.back });
      steps.push(acl === wanted ? over : { ...over, after });
    }
    const results = await writeAll(
      job,
      tools,
      ledger,
      steps.map(({ planned }) => planned),
    );
    for (const [at, { back, left, after }] of steps.entries()) {
      const result = results[at];
      if (result === undefined || 'code' in result) continue;
      const inverse = back(left(result.value));
      if (inverse !== null) ledger.did(inverse);
      after?.(result.value);
    }
    const refused = results.find((result) => 'code' in result);
    if (refused !== undefined && 'code' in refused) fail(job, path, refused.code);
    else job.add('changed');
  }
}

function dataOver(path: string, { data }: UploadNode, now: Found): Over {
  const { version } = now.stat;
  const czxid = hex64(now.stat.czxid);
  const back = (left: number): Inverse => ({
    op: 'setData',
    path,
    data: base64(now.data),
    version: left,
    czxid,
  });
  return {
    planned: {
      intent: {
        op: 'setData',
        path,
        expectsVersion: version,
        oldSha256: sha256(now.data ?? ''),
        newSha256: sha256(data ?? ''),
      },
      write: (client) => client.setData(path, data, { version }),
      back: () => back(version + 1),
      checkOutcome: async (client) => {
        const stat = await client.exists(path);
        return stat !== null && stat.version > version ? { value: stat } : null;
      },
    },
    back,
    left: (stat) => stat.version,
  };
}

function aclOver(path: string, wanted: readonly AclView[], now: Found): Over {
  const before = { path, stat: now.stat, acl: now.acl };
  return {
    planned: aclWrite(before, wanted),
    back: (left) => aclInverse(before, left),
    left: (stat) => stat.aversion,
  };
}

function fail(job: Job, path: string, code: string): void {
  job.add('failed');
  job.item('failed', path, { detail: code });
}
