import type { FailoverMark, FailoverSummary, FailoverView } from '@vivarium/contract';
import { ChevronLeft, ChevronRight, Download, Pause, Play } from 'lucide-react';
import { useMemo, useState } from 'react';
import { inOrder, keyMarks, stepFrom } from '../../shared/failover/key-marks.ts';
import { useFailover } from '../../shared/failover/use-failover.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Button, Choice, IconButton } from '../../shared/ui/button.tsx';
import { saveText } from '../../shared/ui/save-file.ts';
import type { FailoverSearch } from '../../shared/url/page-search.ts';
import { extentOf } from './diagram-shape.ts';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';
import { FailoverDiagram } from './failover-diagram.tsx';
import { LaneFigures } from './lane-figures.tsx';
import { MarkList, timeOf } from './mark-list.tsx';
import { phaseStep } from './phase-step.ts';
import { recordingName, recordingText } from './recording-file.ts';
import { SPEEDS, usePlayer } from './use-player.ts';
import { usePlayerKeys } from './use-player-keys.ts';

export interface RecordPlayerProps {
  readonly view: FailoverView;
  readonly search: FailoverSearch;
  readonly onGo: (next: FailoverSearch) => void;
  /** Other failovers that this one can be compared with. */
  readonly others: readonly FailoverSummary[];
}

/** Plays back a recorded failover step by step, with a list of its events below. */
export function RecordPlayer({ view, search, onGo, others }: RecordPlayerProps) {
  const t = useTranslate();
  const ft = useFailoverTexts();
  const other = useFailover(search.vs === undefined ? null : Number(search.vs)).data;
  const extent = useMemo(() => unionOf(extentOf(view), other && extentOf(other)), [view, other]);
  const showsAll = search.votes === 'all';
  const marks = useMemo(() => (showsAll ? inOrder(view.marks) : keyMarks(view)), [view, showsAll]);
  const [current, setCurrent] = useChosenMark(search);
  const speed = SPEEDS.find((each) => String(each) === search.speed) ?? 0.25;
  const marked = view.marks.find(({ n }) => n === current);
  const player = usePlayer(extent, speed, startOf(search, marked), (tMs) => seek(tMs));
  const look = (mark: FailoverMark | undefined) => {
    if (mark === undefined) return;
    player.seek(mark.tMs);
    setCurrent(mark.n);
    onGo({ ...search, t: undefined, mark: String(mark.n) });
  };
  // Round the playback position as in the URL, so that the page looks the same after a reload.
  const seek = (tMs: number) => {
    const t = tMs.toFixed(1);
    player.seek(Number(t));
    setCurrent(null);
    onGo({ ...search, mark: undefined, t });
  };
  // Between two events, select the earlier one. Select nothing if playback is at the end and no event was chosen.
  const isUntouched = current === null && player.isAtEnd;
  const at = isUntouched
    ? null
    : player.isPlaying || current === null
      ? lastBefore(marks, player.tMs)
      : current;
  const choose = (n: number) => look(view.marks.find((mark) => mark.n === n));
  const step = (by: 1 | -1) => look(stepFrom(marks, at, by));
  usePlayerKeys({
    toggle: player.toggle,
    step,
    phase: (by) => {
      const next = phaseStep(view, player.tMs, by);
      if (next !== null) seek(next);
    },
  });
  return (
    <>
      <FailoverDiagram
        view={view}
        current={at}
        extent={extent}
        tMs={player.isAtEnd ? null : player.tMs}
        label={t('failover.lanes')}
        onSeek={seek}
        onChoose={choose}
      />
      {other === undefined ? null : (
        <FailoverDiagram
          view={other}
          current={null}
          extent={extent}
          tMs={player.isAtEnd ? null : player.tMs}
          label={ft('compared')}
          onChoose={() => undefined}
        />
      )}
      <input
        type="range"
        className={css.scrub}
        aria-label={ft('position')}
        aria-valuetext={timeOf(Math.round(player.tMs))}
        min={extent[0]}
        max={extent[1]}
        step="any"
        value={player.tMs}
        onChange={(event) => seek(Number(event.target.value))}
      />
      <div className={css.tools}>
        <Button onClick={player.toggle} aria-label={ft(player.isPlaying ? 'pause' : 'play')}>
          {player.isPlaying ? <Pause size={14} /> : <Play size={14} />}
        </Button>
        <IconButton icon={ChevronLeft} label={t('failover.back')} onClick={() => step(-1)} />
        <IconButton icon={ChevronRight} label={t('failover.forward')} onClick={() => step(1)} />
        <span className={`mono ${css.clock}`} data-testid="playhead">
          {timeOf(player.tMs)}
        </span>
        <Choice
          label={ft('speed')}
          value={String(speed)}
          onChoose={(next) => onGo({ ...search, speed: next })}
          options={SPEEDS.map((each) => ({ value: String(each), text: `${each}×` }))}
        />
        <Button
          aria-pressed={showsAll}
          onClick={() => onGo({ ...search, votes: showsAll ? undefined : 'all' })}
        >
          {t('failover.allVotes', { n: view.summary.marks })}
        </Button>
        <CompareWith others={others} search={search} onGo={onGo} />
        <Button onClick={() => saveText(recordingName(view), recordingText(view), 'application/json')}>
          <Download size={14} />
          {ft('export')}
        </Button>
        <span className={`label ${css.keys}`}>{ft('keys')}</span>
      </div>
      <LaneFigures view={view} />
      <MarkList view={view} marks={marks} current={at} onChoose={choose} />
    </>
  );
}

/** Returns the event in the URL, or a later choice until the URL has it. Otherwise a quick second key would repeat a step. */
function useChosenMark({ mark }: FailoverSearch): [number | null, (n: number | null) => void] {
  const inUrl = mark === undefined ? null : Number(mark);
  const [pending, setPending] = useState<number | null>();
  if (pending === inUrl) setPending(undefined);
  return [pending === undefined ? inUrl : pending, setPending];
}

function CompareWith({ others, search, onGo }: Pick<RecordPlayerProps, 'others' | 'search' | 'onGo'>) {
  const ft = useFailoverTexts();
  if (others.length === 0) return null;
  return (
    <label className={css.compare}>
      {ft('compare')}
      <select
        value={search.vs ?? ''}
        onChange={({ target }) => onGo({ ...search, vs: target.value || undefined })}
      >
        <option value="">{ft('compareNone')}</option>
        {others.map(({ id, startedAtMs, toEpoch }) => (
          <option key={id} value={id}>
            {`${formatTime(startedAtMs)} · ${toEpoch === null ? ft('epochUnknown') : `e${toEpoch}`}`}
          </option>
        ))}
      </select>
    </label>
  );
}

/**
 * Returns the initial playback position: the one in the URL, or else the time of the selected event. Null means the end
 * of the recording.
 */
function startOf(search: FailoverSearch, marked: FailoverMark | undefined): number | null {
  return search.t === undefined ? (marked?.tMs ?? null) : Number(search.t);
}

function unionOf(
  one: readonly [number, number],
  other: readonly [number, number] | undefined,
): readonly [number, number] {
  return other === undefined ? one : [Math.min(one[0], other[0]), Math.max(one[1], other[1])];
}

function lastBefore(marks: readonly FailoverMark[], tMs: number): number | null {
  return marks.findLast((mark) => mark.tMs <= tMs)?.n ?? null;
}
