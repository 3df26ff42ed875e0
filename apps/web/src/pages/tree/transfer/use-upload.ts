import type { Fault, UploadResult } from '@vivarium/contract';
import { useRef, useState } from 'react';
import { type UploadFormat, upload } from '../../../shared/api/transfer.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import { type PickedSource, packFolder } from './picked-folder.ts';

interface UploadState {
  readonly source: PickedSource | null;
  readonly choice: UploadFormat;
  /** The share of the file that has been sent; absent once the server has answered. */
  readonly share?: number;
  readonly result?: UploadResult;
  readonly fault?: Fault | 'unreadable';
}

/** Uploads a file or a folder. Only the last upload counts, so the user can choose another at any time. */
export function useUpload(): UploadState & {
  readonly send: (source: PickedSource, choice: UploadFormat) => Promise<void>;
  readonly clear: () => void;
} {
  const [state, setState] = useState<UploadState>({ source: null, choice: {} });
  const lastRequestId = useRef(0);
  const send = async (source: PickedSource, choice: UploadFormat): Promise<void> => {
    const requestId = ++lastRequestId.current;
    const show = (next: Partial<UploadState>): void => {
      if (requestId === lastRequestId.current) setState({ source, choice, ...next });
    };
    show({ share: 0 });
    const file = source instanceof File ? source : await packFolder(source);
    if (!(file instanceof Blob)) return show({ fault: file });
    const packed = source instanceof File ? {} : ({ packed: 'folder' } as const);
    const named = { name: source.name, encoding: 'detect', ...packed, ...choice } as const;
    await upload({ file, choice: named, onProgress: (share) => show({ share }) }).then(
      (result) => show({ result }),
      (error: unknown) => show({ fault: faultOf(error) }),
    );
  };
  const clear = (): void => {
    lastRequestId.current += 1;
    setState({ source: null, choice: {} });
  };
  return { ...state, send, clear };
}
