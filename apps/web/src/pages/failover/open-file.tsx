import type { EnsembleView } from '@vivarium/contract';
import { FolderOpen } from 'lucide-react';
import { useRef, useState } from 'react';
import { causeSentence, FailoverNumbers } from '../../shared/failover/failover-summary.tsx';
import { namesOf } from '../../shared/failover/mark-sentence.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Button, IconButton } from '../../shared/ui/button.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { say } from '../../shared/ui/toast.ts';
import type { FailoverSearch } from '../../shared/url/page-search.ts';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';
import { type OpenedRecording, openedRecording } from './opened-file.ts';
import { RecordPlayer } from './record-player.tsx';
import { RecordingError, readRecording } from './recording-file.ts';

/** Lets the user open an exported failover recording. */
export function OpenFile() {
  const ft = useFailoverTexts();
  const input = useRef<HTMLInputElement>(null);
  const open = async (file: File | undefined) => {
    if (file === undefined) return;
    try {
      openedRecording.set({ name: file.name, view: readRecording(await file.text()) });
    } catch (error) {
      if (!(error instanceof RecordingError)) throw error;
      say(ft(error.fault));
    }
  };
  return (
    <>
      <input
        ref={input}
        type="file"
        accept="application/json,.json"
        hidden
        aria-label={ft('open')}
        onChange={({ target }) => {
          void open(target.files?.[0]);
          target.value = '';
        }}
      />
      <IconButton icon={FolderOpen} label={ft('open')} look="quiet" onClick={() => input.current?.click()} />
    </>
  );
}

/** A failover recording opened from a file, shown beside the recordings of this ensemble. */
export function OpenedFile({
  opened,
  ensemble,
}: {
  readonly opened: OpenedRecording;
  readonly ensemble: EnsembleView;
}) {
  const t = useTranslate();
  const ft = useFailoverTexts();
  const [search, setSearch] = useState<FailoverSearch>({});
  const { view } = opened;
  return (
    <Pane
      title={t('failover.title')}
      caption={ft('opened', { name: opened.name })}
      className={css.record}
      end={<Button onClick={() => openedRecording.set(null)}>{ft('close')}</Button>}
    >
      <p className={`note ${css.wait}`}>{causeSentence(view.summary, namesOf(view), t)}</p>
      <FailoverNumbers summary={view.summary} />
      <RecordPlayer view={view} search={search} onGo={setSearch} others={ensemble.failovers} />
    </Pane>
  );
}
