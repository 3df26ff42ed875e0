import { OPEN_ACL } from '@vivarium/client';
import {
  type ImportBody,
  type ImportPlanBody,
  importPlanBody,
  isOpenEntry,
  storedAcl,
} from '@vivarium/contract';
import { movedPath, parentOrNull } from '@vivarium/jute';
import { refuse } from '../../../base/faults.ts';
import { fits } from '../../../base/fits.ts';
import { inParallel } from '../../../base/in-parallel.ts';
import type { UndoLedger } from '../../guard/undo-ledger.ts';
import type { UploadNode } from '../../transfer/upload-file.ts';
import type { Job } from '../job.ts';
import { WRITES_AT_ONCE } from '../job-writes.ts';
import { lookUpIn } from '../raise-counters.ts';
import { catchUp } from '../read-subtree.ts';
import { reportPlanned, SequenceCounters } from '../sequence-counters.ts';
import { TreeMaker } from '../tree-maker.ts';
import { acceptsPath } from './accepts-path.ts';
import { type Compared, compareWithNow, isNews } from './compare-nodes.ts';
import type { Tools } from './tools.ts';
import { createMissing, writeOver } from './write-compared.ts';

const IN_FLIGHT = 32;

/** Lists what an import would do, node by node, without changing anything. */
export async function importPlan(job: Job, tools: Tools): Promise<void> {
  job.names('create', 'change', 'same', 'conflict', 'skipped', 'failed');
  const counters = new SequenceCounters();
  for await (const all of compareAll(job, tools, job.spec.body as ImportPlanBody, job.spec.target, null)) {
    for (const { difference, path, node } of all) counters.see({ ...node, path }, difference === 'create');
    for (const each of all.filter(isNews)) {
      const { difference, path } = each;
      job.add(difference);
      if (difference !== 'same') job.item(difference, path, { detail: detailOf(each) });
    }
  }
  reportPlanned(job, await counters.planned(lookUpIn(job, tools)));
  job.expect(job.view.done);
}

function detailOf({ node, now, difference, isDataSame }: Compared): string | null {
  if (node.isImplied) return 'PARENT';
  if (node.kind === 'ephemeral') return node.kind;
  return difference === 'change' && now?.isMasked && !isDataSame ? 'MASKED' : null;
}

/** Imports the nodes. If the job is resumed, the nodes that it wrote earlier are counted as `same` (unchanged). */
export async function importTree(job: Job, tools: Tools): Promise<void> {
  const body = job.spec.body as ImportBody;
  job.names('created', 'changed', 'same', 'kept', 'skipped', 'failed');
  const planned = tools.jobs.body(body.plan);
  if (!fits(importPlanBody, planned)) throw refuse('PLAN_NOT_READY');
  const plan = tools.jobs.view(body.plan);
  job.expect(plan.done);
  const ledger = await tools.undo.begin(job.id);
  const maker = new TreeMaker(job, tools, ledger);
  try {
    for await (const all of compareAll(job, tools, planned, plan.target, ledger)) {
      const compared = all.filter(isNews);
      await createMissing(job, all, maker, ledger);
      await writeOver(job, tools, compared, body.overwrite, maker, ledger);
      for (const { difference } of compared) {
        if (difference === 'same' || difference === 'skipped') job.add(difference);
      }
    }
    await maker.finish();
  } finally {
    maker.close();
    job.offer(await ledger.close());
  }
}

async function* compareAll(
  job: Job,
  tools: Tools,
  { upload }: ImportPlanBody,
  wanted: string | null,
  ledger: UndoLedger | null,
): AsyncGenerator<Compared[]> {
  const { root, source } = await tools.uploads.head(upload);
  await catchUp(job, tools);
  const target = wanted ?? root;
  // Only Vivarium's own export format distinguishes null data from empty data.
  const compareTo = (node: UploadNode, path: string): Promise<Compared> =>
    compareWithNow(job, tools, path, node, source === 'vivarium', ledger);
  yield await inParallel(ancestorsOf(target), IN_FLIGHT, (node) => compareTo(node, node.path));
  for await (const lines of tools.uploads.nodes(upload, WRITES_AT_ONCE)) {
    const nodes: UploadNode[] = [];
    for (const line of lines) {
      if ('node' in line) {
        const path = movedPath(line.node.path, root, target);
        const node = acceptsPath(job, path) ? storable(job, tools, line.node, path) : null;
        if (node !== null) nodes.push(node);
      } else {
        const { code, line: number, about } = line.failure;
        job.add('failed');
        const isPath = about?.startsWith('/') === true;
        const detail = ['BAD_UPLOAD', number, code, ...(isPath ? [] : [about ?? ''])].join(' ').trimEnd();
        job.item('failed', isPath ? about : '/', { detail });
      }
    }
    const compared = await inParallel(nodes, IN_FLIGHT, (node) =>
      compareTo(node, movedPath(node.path, root, target)),
    );
    yield compared;
    job.advance(lines.length);
  }
}

/**
 * Returns a node as the servers can store it. Returns null, and reports why, if it is one of ClickHouse Keeper's own
 * nodes or Keeper would give it other permissions than the file does.
 */
function storable(job: Job, { writes }: Tools, node: UploadNode, path: string): UploadNode | null {
  if (writes.isKeeperSystem(path)) {
    job.add('skipped');
    job.item('skipped', path, { detail: 'KEEPER_SYSTEM_TREE' });
    return null;
  }
  if (node.acl === null || storedAcl(node.acl, writes.keeperRelease).dropped.length === 0) return node;
  // Beside the open entry, other entries grant nothing more.
  if (node.acl.some(isOpenEntry)) return { ...node, acl: [...OPEN_ACL] };
  job.add('failed');
  job.item('failed', path, { detail: 'KEEPER_DROPS_ACL' });
  return null;
}

/** Returns the ancestors of `target`, top-level node first. The root is not included. */
function ancestorsOf(target: string): UploadNode[] {
  const paths: string[] = [];
  for (let up = parentOrNull(target); up !== null && up !== '/'; up = parentOrNull(up)) paths.unshift(up);
  return paths.map((path) => ({
    path,
    data: null,
    acl: null,
    kind: 'persistent',
    kindKnown: false,
    ttlMs: null,
    isImplied: true,
    hasChildren: true,
  }));
}
