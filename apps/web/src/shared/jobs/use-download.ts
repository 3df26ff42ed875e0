import { jobFileMutation } from '../api/jobs.ts';
import { useSubmit } from '../api/use-submit.ts';
import { saveFrom } from '../ui/output/save-file.ts';

/** Returns the submission that saves the file of a job. */
export function useDownload() {
  return useSubmit({
    ...jobFileMutation,
    onSuccess: (address, id) => saveFrom(address, `znodes-${id}.jsonl`),
  });
}
