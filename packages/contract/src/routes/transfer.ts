import { chooseDifferencesBody, compareBody } from '../jobs/compare.ts';
import { jobResult } from '../jobs/job.ts';
import { exportBody, importBody, importPlanBody, uploadQuery, uploadResult } from '../jobs/transfer.ts';
import { SELECTION_BYTES_MAX, UPLOAD_TYPE } from '../limits.ts';
import type { RouteTable } from './route.ts';

/** Export, import and comparison of subtrees. */
export const transferRoutes = {
  'POST /api/transfer/export': {
    right: 'export',
    isPublic: true,
    body: exportBody,
    response: jobResult,
    bodyLimit: SELECTION_BYTES_MAX,
  },
  'POST /api/transfer/upload': {
    right: 'view',
    isPublic: true,
    query: uploadQuery,
    response: uploadResult,
    takes: UPLOAD_TYPE,
    bodyLimit: 268_435_456,
    timeout: 'transfer',
  },
  // An upload that the first release stored is converted by this request.
  'POST /api/transfer/import-plan': {
    right: 'view',
    isPublic: true,
    body: importPlanBody,
    response: jobResult,
    timeout: 'patient',
  },
  'POST /api/transfer/compare': { right: 'view', body: compareBody, response: jobResult },
  'POST /api/transfer/choose-differences': {
    right: 'edit',
    body: chooseDifferencesBody,
    response: uploadResult,
    bodyLimit: 4_194_304,
    timeout: 'transfer',
  },
  'POST /api/transfer/import': {
    right: 'edit',
    isPublic: true,
    body: importBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
    timeout: 'patient',
  },
  // The `dryRun` of an import, for a user who may not write.
  'POST /api/transfer/rehearse': {
    right: 'view',
    isPublic: true,
    body: importBody,
    response: jobResult,
    timeout: 'patient',
  },
} satisfies RouteTable;
