import type { FailoverSummary } from '@vivarium/contract';
import { Pause, Play } from 'lucide-react';
import { startText } from '../../shared/failover/start-text.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Button, SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { recentTime } from './election-list.tsx';
import { type FailoverTranslate, useFailoverTexts } from './en.ts';
import { timeOf } from './mark-list.tsx';
import type { TimeAxis } from './time-axis.ts';
import { REPLAY_MS, type ReplayControls } from './use-replay.ts';

interface ReplayBarProps {
  readonly summary: FailoverSummary | undefined;
  readonly fileName: string | undefined;
  readonly isLive: boolean;
  readonly axis: TimeAxis;
  readonly replay: ReplayControls;
  readonly onLive: () => void;
  readonly onZoom: () => void;
}

/** Says whether the diagram shows the present, a replay or the end of a record, and switches between them. */
export function ReplayBar({ summary, fileName, isLive, axis, replay, onLive, onZoom }: ReplayBarProps) {
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  const present = useStream(({ link }) => (link.state === 'live' ? 'live' : 'stale'));
  const { tMs, isPlaying, toggle } = replay;
  const shows = isLive ? present : tMs === null ? 'record' : 'replay';
  const time = summary && startText(summary, t, fileName === undefined ? recentTime : formatTimestamp);
  return (
    <>
      <h2 className="unseen" data-testid="shows">
        {tFailover(`shows.${shows}`)}
      </h2>
      <SegmentedControl
        label={tFailover('shows')}
        value={isLive ? 'live' : 'record'}
        options={[
          { value: 'live', text: tFailover(`shows.${present}`) },
          ...(time === undefined ? [] : [{ value: 'record', text: time }]),
        ]}
        onChoose={(next) => (next === 'live' ? onLive() : isLive && onZoom())}
      />
      {summary === undefined ? null : (
        <Button variant="quiet" title={tFailover('keys')} onClick={toggle}>
          {isPlaying ? <Pause size={14} /> : <Play size={14} />}
          {tFailover(isPlaying ? 'pause' : tMs === null ? 'replay' : 'play')}
        </Button>
      )}
      {fileName === undefined ? null : (
        <span className="label">{tFailover('opened', { name: fileName })}</span>
      )}
      {tMs === null ? null : (
        <>
          <b className="mono" data-testid="playhead">
            {timeOf(tMs)}
          </b>
          <span className="label unseen-on-phone">
            {tMs > axis.toTMs && (summary?.clientRecovery || summary?.highestClientTotal)
              ? null
              : paceText(axis, tFailover)}
          </span>
        </>
      )}
    </>
  );
}

function paceText({ fromTMs, toTMs, breaks, placeOf }: TimeAxis, t: FailoverTranslate): string | null {
  const ratio = (REPLAY_MS * (placeOf(toTMs) - placeOf(fromTMs))) / (toTMs - fromTMs);
  const n = Math.round(Math.max(ratio, 1 / ratio));
  return n === 1 || breaks.length > 0 ? null : t(ratio > 1 ? 'slower' : 'faster', { n });
}
