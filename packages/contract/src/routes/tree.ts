import { REQUEST_BYTES_MAX } from '../limits.ts';
import { aclBody, aclResult } from '../tree/acl.ts';
import { matchesBody, matchesResult } from '../tree/matches.ts';
import {
  accessView,
  childLists,
  childListsBody,
  childrenPage,
  childrenQuery,
  findNodesBody,
  foundNodes,
  largestNodes,
  nodeQuery,
  nodeView,
  readNodeQuery,
} from '../tree/node.ts';
import {
  createBody,
  createResult,
  deleteBody,
  deleteResult,
  inheritedAcl,
  inheritedAclQuery,
  setBody,
  setResult,
  sizeCheck,
  sizeCheckQuery,
} from '../writes/write.ts';
import type { RouteTable } from './route.ts';

/** Request body limit: 1 MB of znode data as base64, its path, and headroom. */
const BODY_BYTES = 2 * 1_048_576;
/** Leaves room for the largest value as base64. */
const WRITE_BODY_BYTES = 1.5 * REQUEST_BYTES_MAX;

/**
 * Reading and writing znodes. A znode path is passed in the query string or the request body, never as part of the URL
 * path.
 */
export const treeRoutes = {
  'GET /api/tree/children': {
    right: 'view',
    isPublic: true,
    query: childrenQuery,
    response: childrenPage,
    isOnFirstScreen: true,
  },
  'POST /api/tree/lists': {
    right: 'view',
    body: childListsBody,
    response: childLists,
    isOnFirstScreen: true,
  },
  'GET /api/tree/node': { right: 'view', isPublic: true, query: readNodeQuery, response: nodeView },
  // The text may contain a session id and must stay out of URLs.
  'POST /api/tree/find': { right: 'view', body: findNodesBody, response: foundNodes },
  'POST /api/tree/matches': {
    right: 'view',
    body: matchesBody,
    response: matchesResult,
    bodyLimit: BODY_BYTES,
  },
  'GET /api/tree/largest': { right: 'view', response: largestNodes },
  'GET /api/tree/access': { right: 'view', query: nodeQuery, response: accessView },
  'GET /api/tree/size-check': {
    right: 'edit',
    query: sizeCheckQuery,
    response: sizeCheck,
    timeout: 'patient',
  },
  'GET /api/tree/inherited-acl': { right: 'edit', query: inheritedAclQuery, response: inheritedAcl },
  // Thousands of missing parents may have to be created.
  'POST /api/tree/create': {
    right: 'edit',
    isPublic: true,
    body: createBody,
    response: createResult,
    bodyLimit: WRITE_BODY_BYTES,
    timeout: 'patient',
  },
  'POST /api/tree/set': {
    right: 'edit',
    isPublic: true,
    body: setBody,
    response: setResult,
    bodyLimit: WRITE_BODY_BYTES,
    timeout: 'patient',
  },
  'POST /api/tree/delete': { right: 'edit', isPublic: true, body: deleteBody, response: deleteResult },
  'POST /api/tree/acl': { right: 'edit', isPublic: true, body: aclBody, response: aclResult },
} satisfies RouteTable;
