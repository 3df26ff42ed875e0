import type {
  AclTreeBody,
  ApproveBody,
  CopyTreeBody,
  DeletePlanBody,
  DeleteTreeBody,
  ExportBody,
  ImportBody,
  ImportPlanBody,
  JobView,
  jobResult,
  ResumeBody,
  RouteBody,
  RoutePath,
  SearchBody,
  SizesBody,
} from '@vivarium/contract';
import { noteJob } from '../stores/live.ts';
import { saveFrom } from '../ui/save-file.ts';
import { getAddress } from '../wire/address.ts';
import { api } from '../wire/api.ts';
import { get, post } from '../wire/call.ts';

type JobPath = RoutePath<'POST', { response: typeof jobResult }>;

/** Posts a job request and adds the returned job to the store at once, before the WebSocket reports it. */
async function started<Path extends JobPath>(path: Path, body: RouteBody<`POST ${Path}`>): Promise<JobView> {
  const { job } = await post<JobPath>(path, body);
  noteJob(job);
  return job;
}

export const jobsApi = {
  items: (id: string, from: number, signal?: AbortSignal) =>
    get('/api/jobs/items', { id, from: String(from) }, signal),
  /**
   * Downloads a job's file. A download link cannot send the authentication header, so a single-use ticket in the URL
   * authenticates the request.
   */
  async download(id: string): Promise<void> {
    const { ticket } = await api.ticket();
    saveFrom(getAddress('/api/jobs/file', { id, ticket }), `znodes-${id}.jsonl`);
  },
  cancel: (id: string) => started('/api/jobs/cancel', { id }),
  approve: (body: ApproveBody) => started('/api/jobs/approve', body),
  resume: (body: ResumeBody) => started('/api/jobs/resume', body),
  deletePlan: (body: DeletePlanBody) => started('/api/bulk/delete-plan', body),
  delete: (body: DeleteTreeBody) => started('/api/bulk/delete', body),
  copy: (body: CopyTreeBody) => started('/api/bulk/copy', body),
  acl: (body: AclTreeBody) => started('/api/bulk/acl', body),
  search: (body: SearchBody) => started('/api/bulk/search', body),
  sizes: (body: SizesBody) => started('/api/bulk/sizes', body),
  export: (body: ExportBody) => started('/api/transfer/export', body),
  importPlan: (body: ImportPlanBody) => started('/api/transfer/import-plan', body),
  import: (body: ImportBody) => started('/api/transfer/import', body),
};
