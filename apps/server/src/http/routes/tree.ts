import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import {
  accessView,
  aclBody,
  aclResult,
  childrenPage,
  childrenQuery,
  createBody,
  createResult,
  deleteBody,
  deleteResult,
  findNodesQuery,
  foundNodes,
  largestNodes,
  nodeQuery,
  nodeView,
  readDataBody,
  readDataResult,
  readNodeQuery,
  setBody,
  setResult,
} from '@vivarium/contract';
import { isHidden, maskedNode } from '../../auth/access/masks.ts';
import { PATIENT_TIMEOUT_MS } from '../../base/timeouts.ts';
import type { Deps } from '../../main/deps.ts';
import { withHashes } from '../../writes/guard/lock-out.ts';
import { confirmedLockOut } from './acl-lock-out.ts';
import { authorOf, guardOf } from './author-of.ts';
import { readersIn } from './readers-in.ts';

/** Request body limit: 1 MB of znode data as base64, its path, and headroom. */
const BODY_BYTES = 2 * 1_048_576;

/**
 * Routes /api/tree: reading and writing znodes. A znode path is passed in the query string or the request body, never
 * as part of the URL path.
 */
export const treeRoutes =
  (deps: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    const readersAt = readersIn(deps);
    app.get(
      '/children',
      { config: { right: 'view' }, schema: { querystring: childrenQuery, response: { 200: childrenPage } } },
      async (request) => {
        const { path, after, order = 'name', descending, at } = request.query;
        const { reader } = await readersAt(at);
        return reader.children(path, after, { order, isDescending: descending === 'true' });
      },
    );
    app.get(
      '/node',
      { config: { right: 'view' }, schema: { querystring: readNodeQuery, response: { 200: nodeView } } },
      async (request) => {
        const { path, at, reveal } = request.query;
        const isMasked = await isHidden(deps, path, authorOf(request), reveal === 'true');
        const node = await (await readersAt(at)).reader.node(path);
        return isMasked ? maskedNode(node) : node;
      },
    );
    app.get(
      '/find',
      { config: { right: 'view' }, schema: { querystring: findNodesQuery, response: { 200: foundNodes } } },
      (request) => deps.names.find(request.query.name),
    );
    app.post(
      '/data',
      { config: { right: 'view' }, schema: { body: readDataBody, response: { 200: readDataResult } } },
      async ({ body }) => {
        const data = await (await readersAt(body.at)).reader.dataOf(body.paths);
        const { hides } = deps.rules();
        return { data: data.map((each, at) => (hides(body.paths[at] ?? '/') ? null : each)) };
      },
    );
    app.get('/largest', { config: { right: 'view' }, schema: { response: { 200: largestNodes } } }, () =>
      deps.largest.list(),
    );
    app.get(
      '/access',
      { config: { right: 'view' }, schema: { querystring: nodeQuery, response: { 200: accessView } } },
      async ({ query }) => (await readersAt(query.at)).reader.access(query.path),
    );
    app.post(
      '/create',
      {
        config: { right: 'edit' },
        bodyLimit: BODY_BYTES,
        // Use the long timeout, because thousands of missing parents may have to be created.
        handlerTimeout: PATIENT_TIMEOUT_MS,
        schema: { body: createBody, response: { 200: createResult } },
      },
      async (request) => {
        const { acl, ...rest } = request.body;
        const body = acl === undefined ? rest : { ...rest, acl: withHashes(acl) };
        const { value: path, ...offer } = await deps.writer.create(body, authorOf(request, body.guard));
        return { path, ...offer };
      },
    );
    app.post(
      '/set',
      {
        config: { right: 'edit' },
        bodyLimit: BODY_BYTES,
        schema: { body: setBody, response: { 200: setResult } },
      },
      async (request) => {
        const { body } = request;
        const { value: stat, ...offer } = await deps.writer.set(body, authorOf(request, body.guard));
        return { stat, ...offer };
      },
    );
    app.post(
      '/delete',
      { config: { right: 'edit' }, schema: { body: deleteBody, response: { 200: deleteResult } } },
      async (request) => {
        const { body } = request;
        const { undo } = await deps.writer.delete(body, authorOf(request, body.guard));
        return { path: body.path, ...(undo === undefined ? {} : { undo }) };
      },
    );
    app.post(
      '/acl',
      { config: { right: 'edit' }, schema: { body: aclBody, response: { 200: aclResult } } },
      async (request) => {
        const author = authorOf(request, request.body.guard);
        const body = { ...request.body, acl: withHashes(request.body.acl) };
        deps.writes.permit(body.path, author);
        const lockOut = await confirmedLockOut(deps, { acl: body.acl, guard: guardOf(request, body.guard) });
        const { value: stat, undo } = await deps.writer.setAcl(body, author);
        // Offer no undo if the new ACL locks the dashboard out, because the dashboard could not change the ACL back.
        return { stat, undo: lockOut === null ? (undo ?? null) : null };
      },
    );
  };
