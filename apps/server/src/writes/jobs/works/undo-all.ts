import type { UndoBody } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import { inParallel } from '../../../base/in-parallel.ts';
import { sha256 } from '../../../storage/audit/audit-log.ts';
import { clientTree } from '../../../tree/client-tree.ts';
import { type Inverse, isUnheard, type NodeInverse } from '../../guard/inverse.ts';
import type { UndoLedger } from '../../guard/undo-ledger.ts';
import { isMasked } from '../../znodes/znode-writer.ts';
import type { Job } from '../job.ts';
import { type JobWrite, WRITES_AT_ONCE, writeAll } from '../job-writes.ts';
import { catchUp, readNode, type Walked } from '../read-subtree.ts';
import { TreeMaker } from '../tree-maker.ts';
import { base64, inverseOf as madeAgain } from './delete-tree.ts';
import type { Tools } from './tools.ts';
import { parentsIn } from './undo-plan.ts';

const IN_FLIGHT = 32;

/** An undo step that changes or deletes an existing node. */
type Written = Exclude<NodeInverse, { op: 'create' }>;

/** A write that carries out an undo step. `undone` takes the write's result and returns the step that reverts it. */
interface Taking {
  readonly planned: JobWrite<unknown>;
  readonly undone: (value: unknown) => Inverse | null;
}

/**
 * Undoes the writes of another job in reverse order. A step applies only if the znode is still as that job left it.
 * Failed steps are stored, so that the undo can be retried.
 */
export async function undoAll(job: Job, tools: Tools): Promise<void> {
  const { id } = job.spec.body as UndoBody;
  job.names('undone', 'same', 'failed');
  // Jobs never set quotas, so this filter only narrows the type.
  const steps = (await tools.undo.read(id)).filter((step) => step.op !== 'setQuota');
  const parents = parentsIn(steps);
  job.expect(steps.length);
  await catchUp(job, tools);
  const ledger = await tools.undo.begin(job.id);
  const maker = new TreeMaker(job, tools, ledger);
  try {
    // A killed job may have left its temporary ACL entry on some nodes. Authenticate as that entry's user.
    await maker.identify();
    const sources = { ...tools, client: maker.client, tree: clientTree(maker.client) };
    const left = new Set<NodeInverse>();
    for (let at = 0; at < steps.length; at += WRITES_AT_ONCE) {
      const batch = steps.slice(at, at + WRITES_AT_ONCE);
      for (const step of await createAgain(job, batch, parents, maker, ledger)) left.add(step);
      for (const step of await takeBack(job, sources, ledger, batch)) left.add(step);
      job.advance(batch.length);
    }
    // If some children of a node could not be recreated, leave the temporary ACL entry (`UnfinishedMark`) on that node.
    // Its final ACL might stop a retry from creating the children.
    const unfinished = parentsIn([...left]);
    await maker.finish((path) => unfinished.has(path));
    if (left.size === 0) await tools.undo.forget(id);
    else {
      const again = steps.filter(
        (step) => left.has(step) || (step.op === 'create' && unfinished.has(step.path)),
      );
      await tools.undo.keep(id, again.reverse());
    }
  } finally {
    maker.close();
    job.offer(await ledger.close());
  }
}

/** Creates deleted nodes again. Returns the failed steps. */
async function createAgain(
  job: Job,
  batch: readonly NodeInverse[],
  parents: ReadonlySet<string>,
  maker: TreeMaker,
  ledger: UndoLedger,
): Promise<NodeInverse[]> {
  const steps = batch.filter((step) => step.op === 'create');
  const results = await maker.make(
    steps.map((step) => ({ ...step, data: bytes(step.data), hasChildren: parents.has(step.path) })),
  );
  return steps.filter(({ path }, at) => {
    const result = results[at] ?? { code: 'INTERNAL' };
    if ('code' in result) {
      job.add('failed');
      job.item('failed', path, { detail: result.code });
      return true;
    }
    if (result.value === null) job.add('same');
    else {
      job.add('undone');
      ledger.did({ op: 'delete', path, version: 0, czxid: result.value });
    }
    return false;
  });
}

/** Deletes created nodes, and restores data and ACLs. Returns the failed steps. */
async function takeBack(
  job: Job,
  tools: Tools,
  ledger: UndoLedger,
  batch: readonly NodeInverse[],
): Promise<NodeInverse[]> {
  const all = batch.filter((step) => step.op !== 'create');
  // If a node has several undo steps, run them in sequence, because each expects the state that the previous one left.
  const paths = new Set<string>();
  const later: Written[] = [];
  const steps = all.filter((step) => {
    const isFirst = !paths.has(step.path);
    if (isFirst) paths.add(step.path);
    else later.push(step);
    return isFirst;
  });
  const found = await inParallel(steps, IN_FLIGHT, (step) =>
    job.patiently(() => readNode(tools, step.path, WHOLE)),
  );
  const failed: NodeInverse[] = [];
  const fail = (step: NodeInverse, detail: string): void => {
    failed.push(step);
    job.add('failed');
    job.item('failed', step.path, { detail });
  };
  const takings: { readonly step: Written; readonly taking: Taking }[] = [];
  for (const [at, step] of steps.entries()) {
    const now = found[at]?.node ?? null;
    if (isAsBefore(step, now)) job.add('same');
    else if (now === null) fail(step, 'NONODE');
    else {
      const taking = takingOf(step, now);
      if (taking === null) fail(step, now.fault ?? 'RECREATED');
      else takings.push({ step, taking });
    }
  }
  const planned = takings.map(({ taking }) => taking.planned);
  const results = await writeAll(job, tools, ledger, planned);
  for (const [at, { step, taking }] of takings.entries()) {
    const result = results[at] ?? { code: 'INTERNAL' };
    if ('code' in result) {
      fail(step, result.code);
      continue;
    }
    job.add('undone');
    const back = taking.undone(result.value);
    if (back !== null) ledger.did(back);
  }
  return later.length === 0 ? failed : [...failed, ...(await takeBack(job, tools, ledger, later))];
}

const WHOLE = { data: true, acl: true };

/**
 * Whether an undo step is unnecessary. That is the case if the server was killed before it sent the original write, or
 * if an earlier run has already undone that write.
 */
function isAsBefore(step: Written, now: Walked | null): boolean {
  if (now === null) return step.op === 'delete';
  if (step.op === 'delete')
    return step.czxid === null && now.data !== undefined && !isUnheard(step, now.data, now.stat);
  if (hex64(now.stat.czxid) !== step.czxid) return false;
  const isData = step.op === 'setData';
  const version = isData ? now.stat.version : now.stat.aversion;
  if (version <= step.version) return version < step.version;
  return isData
    ? now.data !== undefined && base64(now.data) === step.data
    : JSON.stringify(now.acl) === JSON.stringify(step.acl);
}

/**
 * Returns the write that carries out an undo step. Returns null if the node was recreated since, or if neither its
 * czxid nor its data is available to check that.
 */
function takingOf(step: Written, now: Walked): Taking | null {
  const { path } = step;
  const czxid = hex64(now.stat.czxid);
  if (step.czxid === null ? now.data === undefined : step.czxid !== czxid) return null;
  const { version } = step;
  const about = { path, expectsVersion: version, oldSha256: null };
  if (step.op === 'delete') {
    const back = madeAgain(now);
    return {
      planned: {
        intent: { ...about, op: 'delete', newSha256: null },
        write: (client) => client.delete(path, { version }),
        back: () => back,
        checkOutcome: async (client) => ((await client.exists(path)) === null ? { value: null } : null),
      },
      undone: () => back,
    };
  }
  const isData = step.op === 'setData';
  const back = isData ? dataBack(now, version + 1) : aclBack(now, version + 1);
  const data = isData ? bytes(step.data) : null;
  return {
    planned: {
      intent: { ...about, op: step.op, newSha256: sha256(isData ? (data ?? '') : JSON.stringify(step.acl)) },
      write: (client) =>
        isData ? client.setData(path, data, { version }) : client.setACL(path, step.acl, { version }),
      back: () => back,
      checkOutcome: async (client) => {
        const stat = await client.exists(path);
        const left = isData ? stat?.version : stat?.aversion;
        return left !== undefined && left > version ? { value: stat } : null;
      },
    },
    undone: () => back,
  };
}

function dataBack({ path, stat, data }: Walked, version: number): Inverse | null {
  if (data === undefined) return null;
  return { op: 'setData', path, data: base64(data), version, czxid: hex64(stat.czxid) };
}

function aclBack({ path, stat, acl }: Walked, version: number): Inverse | null {
  if (acl === undefined || isMasked(acl)) return null;
  return { op: 'setACL', path, acl: [...acl], version, czxid: hex64(stat.czxid) };
}

function bytes(text: string | null): Uint8Array | null {
  return text === null ? null : Buffer.from(text, 'base64');
}
