import { FAULT_TEXTS, type Fault, UPLOAD_TYPE, type UploadResult } from '@vivarium/contract';
import { postAddress } from '../../../shared/wire/address.ts';
import { ApiFault } from '../../../shared/wire/fault.ts';
import { keyHeaders } from '../../../shared/wire/key.ts';

/** Uploads a file with XMLHttpRequest, because `fetch` cannot report upload progress. Rejects with `ApiFault`. */
export function upload(file: Blob, onShare: (share: number) => void): Promise<UploadResult> {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    const fail = (fault: Fault, status?: number) => reject(new ApiFault(fault, status));
    request.open('POST', postAddress('/api/transfer/upload'));
    request.setRequestHeader('content-type', UPLOAD_TYPE);
    for (const [name, value] of Object.entries(keyHeaders())) request.setRequestHeader(name, value);
    request.responseType = 'json';
    request.upload.onprogress = ({ loaded, total }) => onShare(total === 0 ? 1 : loaded / total);
    request.onerror = () => fail({ code: 'UNREACHABLE', ...FAULT_TEXTS.UNREACHABLE });
    request.onload = () => {
      if (request.status === 200) resolve(request.response as UploadResult);
      else if (isFault(request.response)) fail(request.response, request.status);
      else fail({ code: 'INTERNAL', ...FAULT_TEXTS.INTERNAL });
    };
    request.send(file);
  });
}

function isFault(body: unknown): body is Fault {
  return typeof body === 'object' && body !== null && 'code' in body && 'meaning' in body;
}
