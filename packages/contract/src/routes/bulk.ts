import {
  aclPlanBody,
  aclTreeBody,
  copyPlanBody,
  copyTreeBody,
  deletePlanBody,
  deleteTreeBody,
} from '../jobs/bulk.ts';
import { editBody, editPlanBody } from '../jobs/edit.ts';
import { jobResult } from '../jobs/job.ts';
import { SELECTION_BYTES_MAX } from '../limits.ts';
import { replaceBody, replacePlanBody, searchBody, sizesBody } from '../tree/search.ts';
import type { RouteTable } from './route.ts';

/** Jobs on a whole subtree. */
export const bulkRoutes = {
  'POST /api/bulk/delete-plan': { right: 'view', isPublic: true, body: deletePlanBody, response: jobResult },
  'POST /api/bulk/delete': {
    right: 'edit',
    isPublic: true,
    body: deleteTreeBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
  },
  'POST /api/bulk/copy-plan': {
    right: 'view',
    isPublic: true,
    body: copyPlanBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
  },
  'POST /api/bulk/copy': {
    right: 'edit',
    isPublic: true,
    body: copyTreeBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
    timeout: 'patient',
  },
  'POST /api/bulk/acl-plan': { right: 'view', isPublic: true, body: aclPlanBody, response: jobResult },
  'POST /api/bulk/acl': {
    right: 'edit',
    isPublic: true,
    body: aclTreeBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
  },
  'POST /api/bulk/search': { right: 'view', isPublic: true, body: searchBody, response: jobResult },
  'POST /api/bulk/replace-plan': {
    right: 'view',
    isPublic: true,
    body: replacePlanBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
  },
  'POST /api/bulk/replace': {
    right: 'edit',
    isPublic: true,
    body: replaceBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
    timeout: 'patient',
  },
  'POST /api/bulk/edit-plan': {
    right: 'edit',
    isPublic: true,
    body: editPlanBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
  },
  'POST /api/bulk/edit': {
    right: 'edit',
    isPublic: true,
    body: editBody,
    response: jobResult,
    timeout: 'patient',
  },
  'POST /api/bulk/sizes': { right: 'view', body: sizesBody, response: jobResult },
} satisfies RouteTable;
