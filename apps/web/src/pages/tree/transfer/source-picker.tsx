import { type ChangeEvent, useEffect, useEffectEvent, useRef, useState } from 'react';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { useTransferTexts } from '../../../shared/transfer/en.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { dialogCss as css } from '../../../shared/ui/overlays/dialog.tsx';
import { bytesOf, chosenFolder, droppedFiles, type PickedSource } from './picked-folder.ts';
import own from './transfer.module.css';

interface SourcePickerProps {
  readonly source: PickedSource | null;
  readonly onPick: (source: PickedSource) => void;
}

/** Lets the user choose or drop the file or folder to import. */
export function SourcePicker({ source, onPick }: SourcePickerProps) {
  const t = useTransferTexts();
  const tCommon = useTranslate();
  const fileInput = useRef<HTMLInputElement>(null);
  const folderInput = useRef<HTMLInputElement>(null);
  const isOver = useDrop(onPick);
  const choose = ({ target }: ChangeEvent<HTMLInputElement>): void => {
    const files = [...(target.files ?? [])];
    // Otherwise the input would not report the same choice again, after the files were edited.
    target.value = '';
    if (files[0] !== undefined) onPick(target.webkitdirectory ? chosenFolder(files) : files[0]);
  };
  const describe = (what: PickedSource): string => {
    if (what instanceof File) return `${escapeInvisible(what.name)} · ${formatBytes(what.size, tCommon)}`;
    const n = what.entries.filter(({ file }) => file !== null).length;
    return t('import.folder', {
      name: escapeInvisible(what.name),
      n,
      size: formatBytes(bytesOf(what), tCommon),
    });
  };
  return (
    <>
      <div className={`row ${own.picker}`} data-over={isOver}>
        <Button onClick={() => fileInput.current?.click()}>{t('import.choose')}</Button>
        <Button onClick={() => folderInput.current?.click()}>{t('import.chooseFolder')}</Button>
        <output className="soft">{source === null ? t('import.noFile') : describe(source)}</output>
        <input
          ref={fileInput}
          type="file"
          hidden
          aria-label={t('import.file')}
          accept=".zip,.jsonl,.ndjson,.json,.yaml,.yml,.txt,.properties,.tsv,.gz"
          onChange={choose}
        />
        <input ref={folderInput} type="file" hidden {...{ webkitdirectory: '' }} onChange={choose} />
      </div>
      {source !== null && 'lacksEmptyFolders' in source ? (
        <p className={css.note}>{t('import.noEmptyFolders')}</p>
      ) : null}
    </>
  );
}

/** Takes files that are dropped anywhere, because a browser opens one that misses its aim. Returns whether any hover. */
function useDrop(onPick: (source: PickedSource) => void): boolean {
  const [isOver, setOver] = useState(false);
  const pick = useEffectEvent(onPick);
  useEffect(() => {
    const handle = (event: DragEvent): void => {
      const { type, dataTransfer } = event;
      if (dataTransfer?.types.includes('Files') !== true) return;
      event.preventDefault();
      setOver(type === 'dragover');
      if (type === 'drop') void droppedFiles(dataTransfer).then((source) => source && pick(source));
    };
    const listening = new AbortController();
    for (const type of ['dragover', 'dragleave', 'drop'] as const)
      window.addEventListener(type, handle, { signal: listening.signal });
    return () => listening.abort();
  }, []);
  return isOver;
}
