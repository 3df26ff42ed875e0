import type { EnsembleView, FailoverView } from '@vivarium/contract';
import { Download, Ellipsis } from 'lucide-react';
import { useRef } from 'react';
import { askControl } from '../../shared/control/ask-control.ts';
import { useControlTexts } from '../../shared/control/en.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { hasCapability } from '../../shared/stores/capabilities.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { pauseMotion, useMotion } from '../../shared/stores/motion.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { saveText } from '../../shared/ui/output/save-file.ts';
import { Menu, type MenuItem } from '../../shared/ui/overlays/menu.tsx';
import { showToast } from '../../shared/ui/overlays/toast.ts';
import { useFailoverTexts } from './en.ts';
import { RecordingError, readRecording, recordingName, recordingText } from './recording-file.ts';

export interface OpenedRecording {
  readonly name: string;
  readonly view: FailoverView;
}

interface PageToolsProps {
  readonly ensemble: EnsembleView;
  readonly view: FailoverView | undefined;
  readonly onOpen: (opened: OpenedRecording) => void;
  readonly onLive: () => void;
  /** Lets the user drag across the ring's links to cut them. */
  readonly onPartition: () => void;
}

/** Exports the shown election. Its menu opens an exported one, and simulates network faults. */
export function PageTools({ ensemble, view, onOpen, onLive, onPartition }: PageToolsProps) {
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  const tControl = useControlTexts();
  const disabledReason = useRightDisabledReason('operate');
  const { isPaused, isReduced } = useMotion();
  const input = useRef<HTMLInputElement>(null);
  const open = async (file: File | undefined) => {
    if (file === undefined) return;
    try {
      onOpen({ name: file.name, view: readRecording(await file.text()) });
    } catch (error) {
      if (!(error instanceof RecordingError)) throw error;
      showToast(tFailover(error.fault));
    }
  };
  const { verdict } = ensemble.standing;
  const faults: MenuItem[] = [
    {
      id: 'isolate',
      group: 'faults',
      text: tControl('isolateLeader'),
      disabled: verdict.kind !== 'led',
      disabledReason,
      run: () => {
        onLive();
        if (verdict.kind === 'led') askControl({ action: 'isolate', member: verdict.leader });
      },
    },
    { id: 'partition', group: 'faults', text: t('links.tool'), disabledReason, run: onPartition },
  ];
  const motion: MenuItem = {
    id: 'motion',
    text: t(isPaused ? 'motion.resume' : 'motion.pause'),
    disabledReason: isReduced ? t('motion.reduced') : null,
    run: () => pauseMotion(!isPaused),
  };
  const hasLinks = ensemble.members.length > 1;
  return (
    <>
      {view === undefined ? null : (
        <Button onClick={() => saveText(recordingName(view), recordingText(view), 'application/json')}>
          <Download size={14} />
          {tFailover('export')}
        </Button>
      )}
      <Menu
        label={tFailover('more')}
        face={<Ellipsis size={16} />}
        variant="quiet"
        items={[
          ...(hasLinks && hasCapability(ensemble, 'controls') ? faults : []),
          { id: 'open', text: tFailover('open'), run: () => input.current?.click() },
          ...(hasLinks && hasCapability(ensemble, 'memberEvents') ? [motion] : []),
        ]}
      />
      <input
        ref={input}
        type="file"
        accept="application/json,.json"
        hidden
        onChange={({ target }) => {
          void open(target.files?.[0]);
          target.value = '';
        }}
      />
    </>
  );
}
