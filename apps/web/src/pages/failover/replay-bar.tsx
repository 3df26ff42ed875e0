import type { FailoverSummary } from '@vivarium/contract';
import { Pause, Play } from 'lucide-react';
import { startText } from '../../shared/failover/start-text.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Button } from '../../shared/ui/button.tsx';
import { type FailoverTranslate, useFailoverTexts } from './en.ts';
import css from './failover.module.css';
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
}

/** Says whether the diagram shows the present, a replay or the end of a record, and switches between them. */
export function ReplayBar({ summary, fileName, isLive, axis, replay, onLive }: ReplayBarProps) {
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  const present = useStream(({ link }) => (link.state === 'live' ? 'live' : 'stale'));
  const { tMs, isPlaying, toggle } = replay;
  const shows = isLive ? present : tMs === null ? 'record' : 'replay';
  return (
    <>
      <h2 className={css.shows} data-testid="shows" data-shows={shows}>
        {tFailover(`shows.${shows}`)}
      </h2>
      {summary === undefined ? null : (
        <Button className={css.play} title={tFailover('keys')} onClick={toggle}>
          {isPlaying ? <Pause size={14} /> : <Play size={14} />}
          {tFailover(isPlaying ? 'pause' : tMs === null ? 'replay' : 'play')}
        </Button>
      )}
      {isLive ? null : <Button onClick={onLive}>{tFailover('toLive')}</Button>}
      {fileName === undefined ? null : <span>{tFailover('opened', { name: fileName })}</span>}
      {shows === 'record' && summary !== undefined ? (
        <span className="mono">{startText(summary, t, formatTimestamp)}</span>
      ) : null}
      {tMs === null ? null : (
        <>
          <span>{tMs > axis.toTMs && summary?.clients ? null : paceText(axis, tFailover)}</span>
          <b className="mono" data-testid="playhead">
            {timeOf(tMs)}
          </b>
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
