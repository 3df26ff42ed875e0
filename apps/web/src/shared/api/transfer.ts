import {
  type ChooseDifferencesBody,
  type ImportPlanBody,
  type JobResult,
  type RouteQuery,
  UPLOAD_TYPE,
  type UploadResult,
} from '@vivarium/contract';
import { postAddress } from '../http/address.ts';
import { post, postMutation } from '../http/call.ts';
import { ApiFault, callFault, responseError } from '../http/fault.ts';
import { keyHeaders } from '../http/key.ts';

export const exportMutation = postMutation('/api/transfer/export');

export const compareMutation = postMutation('/api/transfer/compare');

/** Stores chosen differences as an upload, and starts the plan of its import. */
export async function planDifferences(body: ChooseDifferencesBody): Promise<JobResult> {
  const { upload, root } = await post('/api/transfer/choose-differences', body);
  return planImport({ upload, target: root });
}

/** The format and encoding in which the server reads a file. */
export type UploadFormat = RouteQuery<'POST /api/transfer/upload'>;

interface Upload {
  readonly file: Blob;
  readonly choice: UploadFormat;
  /** Called with the share of the file that has been sent, from 0 to 1. */
  readonly onProgress: (share: number) => void;
}

export const planImport = (body: ImportPlanBody) => post('/api/transfer/import-plan', body);

export const importMutation = postMutation('/api/transfer/import');

/** Uploads a file with XMLHttpRequest, because `fetch` cannot report upload progress. Rejects with `ApiFault`. */
export function upload({ file, choice, onProgress }: Upload): Promise<UploadResult> {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open('POST', postAddress('/api/transfer/upload', choice));
    request.setRequestHeader('content-type', UPLOAD_TYPE);
    for (const [name, value] of Object.entries(keyHeaders())) request.setRequestHeader(name, value);
    request.responseType = 'json';
    request.upload.onprogress = ({ loaded, total }) => onProgress(total === 0 ? 1 : loaded / total);
    request.onerror = () => reject(new ApiFault(callFault('UNREACHABLE')));
    request.onload = () => {
      if (request.status === 200) resolve(request.response as UploadResult);
      else reject(responseError(request.status, request.response));
    };
    request.send(file);
  });
}
