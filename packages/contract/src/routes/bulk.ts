import {
  aclPlanBody,
  aclTreeBody,
  copyPlanBody,
  copyTreeBody,
  deletePlanBody,
  deleteTreeBody,
} from '../bulk.ts';
import { editBody, editPlanBody } from '../edit.ts';
import { jobResult } from '../job.ts';
import { SELECTION_BYTES_MAX } from '../limits.ts';
import { replaceBody, replacePlanBody, searchBody, sizesBody } from '../search.ts';
import type { RouteTable } from './route.ts';

/** Jobs on a whole subtree. */
export const bulkRoutes = {
  'POST /api/bulk/delete-plan': { right: 'view', body: deletePlanBody, response: jobResult },
  'POST /api/bulk/delete': {
    right: 'edit',
    body: deleteTreeBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
  },
  'POST /api/bulk/copy-plan': {
    right: 'view',
    body: copyPlanBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
  },
  'POST /api/bulk/copy': {
    right: 'edit',
    body: copyTreeBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
    timeout: 'patient',
  },
  'POST /api/bulk/acl-plan': { right: 'view', body: aclPlanBody, response: jobResult },
  'POST /api/bulk/acl': {
    right: 'edit',
    body: aclTreeBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
  },
  'POST /api/bulk/search': { right: 'view', body: searchBody, response: jobResult },
  'POST /api/bulk/replace-plan': {
    right: 'view',
    body: replacePlanBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
  },
  'POST /api/bulk/replace': {
    right: 'edit',
    body: replaceBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
    timeout: 'patient',
  },
  'POST /api/bulk/edit-plan': {
    right: 'edit',
    body: editPlanBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
  },
  'POST /api/bulk/edit': { right: 'edit', body: editBody, response: jobResult, timeout: 'patient' },
  'POST /api/bulk/sizes': { right: 'view', body: sizesBody, response: jobResult },
} satisfies RouteTable;
