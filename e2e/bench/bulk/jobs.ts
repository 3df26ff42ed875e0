import { type JobView, type UndoResult, UPLOAD_TYPE, type UploadResult } from '@vivarium/contract';
import { nameOf } from '@vivarium/jute';
import type { DashboardClient } from '../../harness/dashboard-client.ts';

// Each function sends the requests of the page, from the preview to the end of the job.

const guard = { reviewed: true };

export async function importFile(api: DashboardClient, file: string, target: string): Promise<JobView> {
  const { upload } = await api.post<UploadResult>('/api/transfer/upload', file, UPLOAD_TYPE);
  const { id: plan } = await api.job('/api/transfer/import-plan', { upload, target });
  return api.job('/api/transfer/import', { plan, overwrite: false, guard });
}

export async function copyTree(api: DashboardClient, path: string, target: string): Promise<JobView> {
  const copy = { kind: 'copy', path, target };
  const { id: plan } = await api.job('/api/bulk/copy-plan', copy);
  return api.job('/api/bulk/copy', { ...copy, plan, guard });
}

export async function deleteTree(api: DashboardClient, path: string): Promise<JobView> {
  const { id: plan, digest } = await api.job('/api/bulk/delete-plan', { path });
  return api.job('/api/bulk/delete', { plan, digest, typedName: nameOf(path), guard });
}

export async function undoJob(api: DashboardClient, id: string): Promise<JobView> {
  await api.get('/api/undo', { id });
  const { job } = await api.post<UndoResult>('/api/undo', { id, guard });
  if (job === null) throw new Error('the undo started no job');
  return api.untilDone(job);
}
