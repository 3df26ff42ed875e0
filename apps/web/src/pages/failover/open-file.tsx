import type { FailoverView } from '@vivarium/contract';
import { FolderOpen } from 'lucide-react';
import { useRef } from 'react';
import { IconButton } from '../../shared/ui/button.tsx';
import { showToast } from '../../shared/ui/toast.ts';
import { useFailoverTexts } from './en.ts';
import { RecordingError, readRecording } from './recording-file.ts';

export interface OpenedRecording {
  readonly name: string;
  readonly view: FailoverView;
}

/** Lets the user open an exported failover recording. */
export function OpenFile({ onOpen }: { readonly onOpen: (opened: OpenedRecording) => void }) {
  const t = useFailoverTexts();
  const input = useRef<HTMLInputElement>(null);
  const open = async (file: File | undefined) => {
    if (file === undefined) return;
    try {
      onOpen({ name: file.name, view: readRecording(await file.text()) });
    } catch (error) {
      if (!(error instanceof RecordingError)) throw error;
      showToast(t(error.fault));
    }
  };
  return (
    <>
      <input
        ref={input}
        type="file"
        accept="application/json,.json"
        hidden
        aria-label={t('open')}
        onChange={({ target }) => {
          void open(target.files?.[0]);
          target.value = '';
        }}
      />
      <IconButton
        icon={FolderOpen}
        label={t('open')}
        variant="quiet"
        onClick={() => input.current?.click()}
      />
    </>
  );
}
