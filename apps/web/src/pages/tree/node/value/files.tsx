import { REQUEST_BYTES_MAX } from '@vivarium/contract';
import { type Bytes, fileNameOf } from '@vivarium/values';
import { Download, Ellipsis, Upload } from 'lucide-react';
import { useRef } from 'react';
import { bytesOfText } from '../../../../shared/http/bytes.ts';
import { nameOf } from '../../../../shared/path.ts';
import { useStore } from '../../../../shared/store.ts';
import { Button } from '../../../../shared/ui/controls/button.tsx';
import { saveText } from '../../../../shared/ui/output/save-file.ts';
import { Menu, type MenuItem } from '../../../../shared/ui/overlays/menu.tsx';
import { editorCommands } from '../code/commands.ts';
import { useCopyValueItem } from './copy-item.ts';
import { useValueTexts } from './en.ts';

/** Bytes of a setData request besides its path and its data. */
const REQUEST_BYTES = 20;

/** Returns the size of the largest value that a request to this path can carry. */
export function dataBytesMax(path: string): number {
  return REQUEST_BYTES_MAX - REQUEST_BYTES - bytesOfText(path).length;
}

export interface LoadedFile {
  readonly name: string;
  readonly bytes: Bytes;
}

interface LoadProps {
  readonly disabledReason?: string | null;
  readonly path: string;
  readonly onFile: (file: LoadedFile) => void;
  /** Receives the sentence that says why a file was not loaded. */
  readonly onRefuse: (reason: string) => void;
}

/** Lets the user choose a file for the value at `path`. A file that is too large is refused without being read. */
function useFileChoice({ path, onFile, onRefuse }: LoadProps) {
  const t = useValueTexts();
  const input = useRef<HTMLInputElement>(null);
  const read = async (file: File): Promise<void> => {
    const { name, size } = file;
    const limit = dataBytesMax(path);
    if (size > limit) return onRefuse(t('file.large', { name, size, limit }));
    const buffer = await file.arrayBuffer().catch(() => null);
    if (buffer === null) onRefuse(t('file.unreadable', { name }));
    else onFile({ name, bytes: new Uint8Array(buffer) });
  };
  const field = (
    <input
      ref={input}
      type="file"
      hidden
      onChange={({ target }) => {
        if (target.files?.[0] !== undefined) void read(target.files[0]);
        // Otherwise choosing the same file again would send no event.
        target.value = '';
      }}
    />
  );
  return { field, choose: () => input.current?.click() };
}

export function LoadButton(props: LoadProps) {
  const { field, choose } = useFileChoice(props);
  return (
    <>
      <Button variant="quiet" disabledReason={props.disabledReason ?? null} onClick={choose}>
        <Upload size={14} aria-hidden /> {useValueTexts()('file.load')}
      </Button>
      {field}
    </>
  );
}

interface ValueMenuProps extends LoadProps {
  readonly shows: readonly MenuItem[];
  readonly canLoad: boolean;
  /** Null if the value cannot be downloaded. */
  readonly stored: Bytes | null;
}

/** The menu above a value: its displays, the commands of its editor, and loading and saving a file. */
export function ValueMenu(props: ValueMenuProps) {
  const { path, stored, canLoad, disabledReason = null } = props;
  const t = useValueTexts();
  const { field, choose } = useFileChoice(props);
  const items = [
    useCopyValueItem(stored?.length ? () => stored : null),
    ...props.shows,
    ...useStore(editorCommands, (state) => state),
    ...(canLoad ? [{ id: 'load', text: t('file.load'), disabledReason, run: choose }] : []),
    ...(stored?.length ? [{ id: 'save', text: t('file.save'), run: () => download(path, stored) }] : []),
  ];
  return (
    <>
      <Menu label={t('menu')} face={<Ellipsis size={15} aria-hidden />} items={items} />
      {canLoad ? field : null}
    </>
  );
}

function download(path: string, stored: Bytes): void {
  saveText(fileNameOf(nameOf(path), stored), stored, 'application/octet-stream');
}

/** Saves the stored bytes of a value as a file. */
export function SaveButton({ path, stored }: { readonly path: string; readonly stored: Bytes }) {
  const t = useValueTexts();
  return (
    <Button variant="quiet" onClick={() => download(path, stored)}>
      <Download size={14} aria-hidden /> <span className="unseen-on-phone">{t('file.save')}</span>
    </Button>
  );
}
