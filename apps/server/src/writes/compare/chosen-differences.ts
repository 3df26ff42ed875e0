import { Readable } from 'node:stream';
import { inParallel } from '@vivarium/base';
import { OPEN_ACL, walk } from '@vivarium/client';
import {
  type AclView,
  type ChooseDifferencesBody,
  COMPARISON_QUERY,
  type CompareBody,
  compareBody,
  type JobItem,
  type UploadResult,
} from '@vivarium/contract';
import { commonAncestor, joinPath, matcherBelow, movedPath } from '@vivarium/jute';
import { permitAclCopy } from '../../auth/access/acl-hashes.ts';
import { recordMaskedUse } from '../../auth/access/record-reveal.ts';
import { requireReveal, visibilityOf } from '../../auth/access/visibility.ts';
import type { Author } from '../../base/author.ts';
import { apiError, noRight } from '../../base/faults.ts';
import { matchesSchema } from '../../base/matches-schema.ts';
import { bulkReader, valueBytes } from '../../tree/tree-reader.ts';
import { isReadByAnyone } from '../acl/acl-rules.ts';
import { nearestAcl } from '../acl/nearest-acl.ts';
import { type EnsembleHandle, type EnsembleHandles, systemPathOf } from '../jobs/ensemble-handles.ts';
import type { JobRunner } from '../jobs/job-runner.ts';
import { readNode, type SubtreeNode } from '../jobs/read-subtree.ts';
import type { UploadStore } from '../jobs/uploads.ts';
import { aclText, dataField } from '../transfer/node-line.ts';

const READS_IN_FLIGHT = 128;

export interface ChoiceDeps {
  readonly ensembleHandles: EnsembleHandles;
  readonly jobs: JobRunner;
  readonly uploads: UploadStore;
}

interface DifferenceSelection {
  readonly author: Author;
  readonly here: EnsembleHandle;
  readonly other: EnsembleHandle;
  readonly compared: CompareBody;
  readonly withAcls: boolean;
  /** Takes a path of the other side. */
  readonly isExcluded: (path: string) => boolean;
  /** The last zxid of this side and of the other one when the comparison began. */
  readonly zxids: readonly number[];
}

/**
 * Stores the other side's state of the chosen differences as an upload. Importing it applies them, with the review,
 * approval and undo of any import.
 *
 * @throws PLAN_NOT_READY, NO_RIGHT, SUBTREE_CHANGED, NOAUTH, HASH_HIDDEN, and the errors of `UploadStore.save`
 */
export async function storeChosen(
  { ensembleHandles, jobs, uploads }: ChoiceDeps,
  { id, paths, withAcls, excluded = [] }: ChooseDifferencesBody,
  author: Author,
): Promise<UploadResult> {
  const { state, digest } = jobs.view(id);
  const compared = jobs.body(id, 'compare');
  if (state !== 'done' || !matchesSchema(compareBody, compared)) throw apiError('PLAN_NOT_READY');
  const [here, other] = [ensembleHandles.current, ensembleHandles.other(compared, author)];
  if (other !== here && !other.may(author, 'export')) throw noRight('export');
  const wanted = new Set(paths);
  const chosen = (await jobs.allItems(id)).filter(
    ({ what, path }) => wanted.has(path) && what !== 'uncompared',
  );
  if (chosen.length !== wanted.size) throw apiError('BAD_REQUEST');
  const items = chosen.filter(({ what }) => what !== 'onlyHere');
  const deleted = chosen.flatMap(({ what, path }) => (what === 'onlyHere' ? path : []));
  await checkStillMissing(other, compared, deleted);
  const root = commonAncestor(paths);
  if (!here.may(author, 'edit', root)) throw noRight('edit');
  const isExcluded = matcherBelow(compared.otherPath, excluded);
  const choice = {
    author,
    here,
    other,
    compared,
    withAcls,
    isExcluded,
    zxids: (digest ?? '').split(' ').map(Number),
  };
  const { hasMask, masksBelow } = other.rules();
  const isMaskedThere = (path: string): boolean =>
    hasMask(movedPath(path, compared.path, compared.otherPath));
  const masked = new Set<string>();
  async function* lines(): AsyncGenerator<Buffer> {
    const text = (objects: readonly object[]): Buffer =>
      Buffer.from(objects.map((each) => `${JSON.stringify(each)}\n`).join(''));
    yield text([{ format: 'vivarium-znodes', version: 2, root, connection: other.connection() }]);
    let nodes = 0;
    for (const item of items)
      for await (const { found } of readExportLines(choice, item)) {
        nodes += found.length;
        for (const { path } of found) if (isMaskedThere(path)) masked.add(path);
        requireReveal(masked.size === 0 || other.may(author, 'reveal'));
        yield text(found);
      }
    yield text([{ end: true, nodes, missed: [], isPartial: true }]);
  }
  const saved = await uploads.save(
    Readable.from(lines()),
    here.client,
    {},
    { masked: masksBelow('/') ? masked : undefined },
  );
  const source = movedPath(root, compared.path, compared.otherPath);
  if (masked.size > 0) await recordMaskedUse(other, source, author);
  if (deleted.length > 0)
    uploads.deletions.set(saved.upload, {
      paths: deleted,
      zxid: choice.zxids[0] ?? 0,
      root: compared.path,
      excluded,
    });
  if (withAcls) uploads.withAcls.add(saved.upload);
  uploads.origins.set(
    saved.upload,
    `${COMPARISON_QUERY}${other === here ? '' : `${compared.ensemble}: `}${source}`,
  );
  return saved;
}

/** @throws PRUNE_EMPTY if the other side does not exist at all; SUBTREE_CHANGED if it has one of these paths now */
async function checkStillMissing(
  other: EnsembleHandle,
  { path: root, otherPath }: CompareBody,
  paths: readonly string[],
): Promise<void> {
  if (paths.includes(root)) throw apiError('PRUNE_EMPTY');
  await inParallel(paths, READS_IN_FLIGHT, async (path) => {
    if ((await other.tree.stat(movedPath(path, root, otherPath))) !== 'NONODE')
      throw apiError('SUBTREE_CHANGED');
  });
}

/** Yields the export lines of one item: of the znode if it differs, of its subtree if it is missing. */
async function* readExportLines(
  choice: DifferenceSelection,
  { what, path: top, detail }: JobItem,
): AsyncGenerator<{ found: { path: string }[] }> {
  const { author, here, other, compared, withAcls, zxids } = choice;
  const current = await readNode(here, top, { data: false, acl: true });
  const hasChanged = ({ stat }: SubtreeNode, side: 0 | 1): boolean => stat.mzxid > (zxids[side] ?? 0);
  if (current === null ? what === 'differs' : hasChanged(current.node, 0)) throw apiError('SUBTREE_CHANGED');
  const isPublic = !withAcls && what === 'onlyOther' && isReadByAnyone(await aclAround(here, top));
  const hasCounter = what === 'onlyOther' || detail?.includes('counter') === true;
  const tree = bulkReader(other.tree);
  const { hides } = visibilityOf(other, author);
  const visit = async (source: string) => {
    const read = await readNode({ tree, kindOf: other.kindOf }, source, { data: hides, acl: true });
    if (read?.node.made.kind === 'ephemeral') return null;
    if (read === null || hasChanged(read.node, 1)) throw apiError('SUBTREE_CHANGED');
    const { value, acl, stat, made } = read.node;
    requireReveal(value.is !== 'masked');
    if (value.is !== 'known' || acl.entries === null) throw apiError('NOAUTH', { about: source });
    const keepsOwn = withAcls || (isPublic && !isReadByAnyone(acl.entries));
    if (keepsOwn && acl.is !== 'known') throw apiError('NOAUTH', { about: source });
    if (keepsOwn) permitAclCopy(other, here, author, source, acl.entries);
    const { cversion, numChildren, isKeeper } = stat;
    const difference = {
      path: movedPath(source, compared.otherPath, compared.path),
      ...dataField(value.data),
      // The import replaces an open ACL with the parent's.
      acl: (keepsOwn ? acl.entries : OPEN_ACL).map(aclText),
      ...(made.isKnown ? { kind: made.kind, ttlMs: made.ttlMs } : {}),
      ...(hasCounter ? { stat: { cversion, numChildren, isKeeper } } : {}),
    };
    const children = what === 'onlyOther' ? read.children.map((name) => joinPath(source, name)) : [];
    return {
      found: difference,
      next: children.filter((child) => child !== systemPathOf(other) && !choice.isExcluded(child)),
      bytes: stat.dataLength,
    };
  };
  yield* walk([movedPath(top, compared.path, compared.otherPath)], visit, {
    sizeOf: (path) => valueBytes(tree, path),
  });
}

/** @throws NOAUTH */
async function aclAround(side: EnsembleHandle, path: string): Promise<readonly AclView[]> {
  const { acl } = await nearestAcl(side.tree, path);
  if (acl === null) throw apiError('NOAUTH', { about: path });
  return acl;
}
