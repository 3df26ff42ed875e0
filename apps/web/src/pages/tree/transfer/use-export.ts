import type { ExportBody, Fault, JobView } from '@vivarium/contract';
import { exportMutation } from '../../../shared/api/transfer.ts';
import { useDownload } from '../../../shared/jobs/use-download.ts';
import { useJobEnd, useJobSubmit } from '../../../shared/jobs/use-job.ts';

interface ExportControls {
  readonly start: (body: ExportBody) => void;
  readonly job: JobView | undefined;
  readonly fault: Fault | null;
}

/** Runs an export, and downloads its file as soon as that is whole. */
export function useExport(onSaved?: (job: JobView) => void): ExportControls {
  const { submit, job, fault } = useJobSubmit(exportMutation);
  const download = useDownload();
  useJobEnd(job, (ended) => {
    if (ended.state === 'done') void download.submit(ended.id, { onSuccess: () => onSaved?.(ended) });
  });
  return { start: (body) => void submit(body), job, fault: fault ?? download.fault };
}
