import { type InheritedAcl, lacksHashes } from '@vivarium/contract';
import { parentOf } from '@vivarium/jute';
import { withShownAcl } from '../../auth/access/acl-hashes.ts';
import type { MaskDeps } from '../../auth/access/masks.ts';
import { recordReveal } from '../../auth/access/record-reveal.ts';
import { visibilityOf } from '../../auth/access/visibility.ts';
import { apiError } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import { readChildLists } from '../../tree/child-lists.ts';
import type { LargestNodesList } from '../../tree/largest-nodes.ts';
import type { NameFinder } from '../../tree/name-finder.ts';
import { statViewOf } from '../../tree/stat-view.ts';
import type { SessionLogins } from '../../writes/acl/identity.ts';
import { aclRisks, withHashes } from '../../writes/acl/lock-out.ts';
import { requestedAcl } from '../../writes/acl/requested-acl.ts';
import type { ZnodeWriter } from '../../writes/execution/znode-writer.ts';
import { requireConfirmed } from '../../writes/guard/confirmations.ts';
import type { GuardedWrites } from '../../writes/guard/guarded-writes.ts';
import type { HarmCheck } from '../../writes/guard/harm-check.ts';
import { checkNewPath } from '../../writes/znodes/write-limits.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, implementSomeRoutes, type Routes, type SomeHandlers } from './implement.ts';
import { type ReadersDeps, readersAt } from './readers-at.ts';

interface TreeReadingDeps extends ReadersDeps, MaskDeps {
  readonly names: Pick<NameFinder, 'find'>;
  readonly largest: Pick<LargestNodesList, 'list'>;
}

const treeReading = (deps: TreeReadingDeps) =>
  ({
    'GET /api/tree/children': async ({ query: { path, after, order = 'name', descending, at } }) => {
      const { reader } = await readersAt(deps, at);
      return reader.children(path, after, { order, isDescending: descending === 'true' });
    },
    'POST /api/tree/lists': async ({ body: { paths, depth } }) => ({
      pages: await readChildLists((await readersAt(deps, undefined)).reader, paths, depth),
    }),
    'GET /api/tree/node': async (request) => {
      const { path, at, reveal } = request.query;
      const { permitReveal } = visibilityOf(deps, request.principal, at === undefined ? undefined : {});
      const isRevealed = reveal === 'true' && permitReveal(path);
      const { reader, unmasked } = await readersAt(deps, at);
      const node = await (isRevealed ? unmasked : reader).node(path);
      if (isRevealed) await recordReveal(deps, [path], authorOf(request));
      return withShownAcl(deps, request.principal, node);
    },
    'POST /api/tree/find': ({ body }) => deps.names.find(body),
    'POST /api/tree/matches': async (request) => {
      const { principal, body } = request;
      const { at } = body;
      const { unmasked } = await readersAt(deps, at);
      const { hides, hasMask, hadMask } = visibilityOf(deps, principal, at === undefined ? undefined : {});
      const masks = { unsearched: hides, unshown: at === undefined ? hasMask : hadMask };
      const matches = await unmasked.matches(body, masks);
      // A match in a value has the text around it.
      const revealed = matches.flatMap(({ what, path }) =>
        what === 'data' && masks.unshown(path) ? path : [],
      );
      await recordReveal(deps, revealed, authorOf(request));
      return { matches };
    },
    'GET /api/tree/largest': () => deps.largest.list(),
    'GET /api/tree/access': async ({ principal, query }) =>
      withShownAcl(deps, principal, await (await readersAt(deps, query.at)).reader.access(query.path)),
  }) satisfies SomeHandlers<'tree'>;

export const treeReadingRoutes = (deps: TreeReadingDeps): Routes =>
  implementSomeRoutes('tree', treeReading(deps));

interface TreeRouteDeps extends TreeReadingDeps {
  readonly writer: ZnodeWriter;
  readonly writes: GuardedWrites;
  readonly identity: SessionLogins;
  readonly findHarm: HarmCheck;
}

export const treeRoutes = (deps: TreeRouteDeps): Routes =>
  implementRoutes('tree', {
    ...treeReading(deps),
    'GET /api/tree/size-check': async ({ query: { op, path, bytes } }) => ({
      warnings: await deps.writer.forecastSize(op, path, Number(bytes)),
    }),
    'GET /api/tree/inherited-acl': ({ principal, query: { parent } }) =>
      inheritedAcl(deps, principal, parent),
    'POST /api/tree/create': async (request) => {
      const { acl: own, ...body } = request.body;
      const author = authorOf(request, body.guard);
      checkNewPath(body.path);
      requireConfirmed(aclRisks(own ?? [], deps.writes.keeperRelease), body.guard);
      // The path of a sequential znode may end in a slash.
      const parent = parentOf(`${body.path}0`);
      const chosen = own ? withHashes(own) : (await inheritedAcl(deps, author, parent)).acl;
      const acl = await requestedAcl(deps, author, parent, chosen);
      if (acl.length === 0) {
        // Do not ask for an ACL if the guard will reject the write anyway.
        deps.writes.permit(body.path, author);
        throw apiError('ACL_NEEDED');
      }
      const { value: made, ...offer } = await deps.writer.create({ ...body, acl }, author);
      return { path: made.path, ...offer };
    },
    'POST /api/tree/set': async (request) => {
      const { body } = request;
      const author = authorOf(request, body.guard);
      const maskedPath = deps.rules().hasMask(body.path) ? body.path : undefined;
      const harm = await deps.findHarm({ save: [body.path] }, author);
      deps.writes.confirm(body.path, { maskedPath, ...harm }, author);
      const { value: stat, ...offer } = await deps.writer.set(body, author);
      return { stat: statViewOf(stat), ...offer };
    },
    'POST /api/tree/delete': async (request) => {
      const { body } = request;
      const author = authorOf(request, body.guard);
      deps.writes.confirm(body.path, await deps.findHarm({ delete: [body.path] }, author), author);
      const { undo } = await deps.writer.delete(body, author);
      return { path: body.path, ...(undo === undefined ? {} : { undo }) };
    },
    'POST /api/tree/acl': async (request) => {
      const author = authorOf(request, request.body.guard);
      const { path, acl } = request.body;
      deps.writes.permit(path, author);
      const body = { ...request.body, acl: await requestedAcl(deps, author, path, withHashes(acl)) };
      const risks = aclRisks(body.acl, deps.writes.keeperRelease, await deps.identity.identities());
      deps.writes.confirm(path, { ...risks, ...(await deps.findHarm({ acl: [path] }, author)) }, author);
      const { value: stat, undo } = await deps.writer.setAcl(body, author);
      // Offer no undo if the new ACL locks the dashboard out, because the dashboard could not change the ACL back.
      // Some releases of ClickHouse Keeper keep an open entry, so a predicted lock-out may not occur.
      const canUndo = risks.lockOut === null || !(await deps.identity.isLockedOut(path));
      return { stat: statViewOf(stat), undo: canUndo ? (undo ?? null) : null };
    },
  });

/** Returns an empty ACL if the user must choose one, which includes a parent whose hashes they may not see. */
async function inheritedAcl(
  deps: TreeRouteDeps,
  principal: Principal,
  parent: string,
): Promise<InheritedAcl> {
  const shown = withShownAcl(deps, principal, await deps.identity.inheritedAcl(parent));
  return { path: shown.path, acl: lacksHashes(shown) ? [] : shown.acl };
}
