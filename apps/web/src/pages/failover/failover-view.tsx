import { isSuperseded, lastedText, laterOutageMs } from '@vivarium/base';
import type { EnsembleView, MemberOutage, OutageList, FailoverView as Recording } from '@vivarium/contract';
import { FAILOVERS_KEPT } from '@vivarium/timeline';
import { type ReactNode, useMemo, useState } from 'react';
import { keyMarks, listedMarks, stepFrom } from '../../shared/failover/key-marks.ts';
import { useFailover } from '../../shared/failover/use-failover.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useNowMs } from '../../shared/stores/clock.ts';
import { useMotion } from '../../shared/stores/motion.ts';
import { isLeaderless, useStream } from '../../shared/stores/stream-store.ts';
import { useTickMs } from '../../shared/stores/tick.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import type { FailoverSearch } from '../../shared/url/page-search.ts';
import { liveChart, recordedChart } from './chart.ts';
import { ClientsPane } from './clients-pane.tsx';
import { CopyIncident } from './copy-incident.tsx';
import { DiagramPane } from './diagram-pane.tsx';
import { useFailoverTexts } from './en.ts';
import { EventsPane } from './events-pane.tsx';
import { explain } from './explanation.ts';
import { ExplanationPane } from './explanation-pane.tsx';
import css from './failover.module.css';
import { FailoverHeading } from './heading.tsx';
import { describeElection, describeOutage } from './incident-markdown.ts';
import { timeOfElection, timeOfOutage } from './incident-time.ts';
import { type OpenedRecording, PageTools } from './page-tools.tsx';
import { phaseStep } from './phase-step.ts';
import { usePlannedText } from './planned-mark.tsx';
import { ReplayBar } from './replay-bar.tsx';
import { timeAxis } from './time-axis.ts';
import { usePlayerKeys } from './use-player-keys.ts';
import { useReplay } from './use-replay.ts';

/** The lanes of a running election are redrawn ten times a second for this long, and then once a second, ms. */
const SMOOTH_MS = 15_000;
const WITHOUT_PHASES: FailoverSearch = { show: undefined, mark: undefined, votes: undefined, vs: undefined };

interface FailoverViewProps {
  readonly ensemble: EnsembleView;
  readonly outages: OutageList;
  /** A selected outage of a member that caused no election. */
  readonly outage: MemberOutage | undefined;
  /** Undefined before the first election, and while its record is fetched. */
  readonly view: Recording | undefined;
  readonly error: Error | null;
  /** Set if the record comes from a file. */
  readonly fileName: string | undefined;
  /** Whether no later election has been recorded. */
  readonly isLatest: boolean;
  /** Whether the address names the election, so that the lanes zoom into it. */
  readonly isChosen: boolean;
  /** Whether the address names an election that has no record. */
  readonly isMissing: boolean;
  readonly search: FailoverSearch;
  readonly onGo: (next: FailoverSearch) => void;
  readonly onLive: () => void;
  /** Zooms from the live lanes into the latest election. */
  readonly onZoom: () => void;
  readonly onOpen: (opened: OpenedRecording) => void;
  /** The list of elections. */
  readonly children: ReactNode;
}

/** Shows the present or one election, and keeps the ring, the lanes and the sentences at the same moment. */
export function FailoverView(props: FailoverViewProps) {
  const { ensemble, view, outage, error, fileName, isLatest, search, onZoom, onOpen } = props;
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  const summary = view?.summary;
  const isRunning = isLatest && summary?.state === 'running';
  const nowMs = useClock(isRunning ? summary.startedAtMs : null);
  const showsPhases =
    view !== undefined && (search.show ?? search.mark ?? search.votes ?? search.vs) !== undefined;
  const go = (next: FailoverSearch): void =>
    props.onGo({ ...search, show: showsPhases ? 'phases' : undefined, ...next });
  const other = useFailover(search.vs === undefined ? null : Number(search.vs)).data;
  const untilMs = isRunning ? nowMs : (summary?.startedAtMs ?? 0);
  const axis = useMemo(
    () => timeAxis([view ?? [], other ?? []].flat(), showsPhases, untilMs),
    [view, other, showsPhases, untilMs],
  );
  const replay = useReplay(view, axis, search, go);
  const { tMs, seek } = replay;
  const [isCutting, setCutting] = useState(false);
  const onLive = (): void => {
    if (tMs !== null) seek(null);
    props.onLive();
  };

  const lostAtMs = useStream(({ link, heardAtMs, skewMs }) =>
    link.state === 'live' ? null : (heardAtMs ?? 0) + skewMs,
  );
  const isLive = view === undefined || (isLatest && !props.isChosen && tMs === null && !showsPhases);
  const input = { ensemble, view, axis, showsPhases };
  const chart = isLive ? liveChart(ensemble, nowMs, lostAtMs) : recordedChart(input, tMs ?? undefined);
  const { gapSinceMs } = ensemble.standing;
  const isStuck = useStream((state) => isLeaderless(state) && state.link.state === 'live') && isRunning;
  const isOutdated = isLive && summary !== undefined && isSuperseded(summary, ensemble.standing.epoch);
  const isFrozen = fileName !== undefined || lostAtMs !== null;
  const steps = view === undefined ? [] : explain(view, { t, tFailover, isStuck, isOutdated, isFrozen });
  const laterMs = isLive && summary !== undefined ? laterOutageMs(summary, props.outages) : null;
  const blockedMs =
    isStuck && gapSinceMs !== null ? Math.max(0, nowMs - (summary.gapSinceMs ?? gapSinceMs)) : null;
  const soFar =
    blockedMs === null || blockedMs < 1_000
      ? null
      : t('failover.gapRuns', { took: lastedText(blockedMs, t) });

  const showsAll = search.votes === 'all';
  const marks = useMemo(
    () => (view && (showsAll ? listedMarks(view) : keyMarks(view))) ?? [],
    [view, showsAll],
  );
  const current = replay.mark ?? marks.findLast((mark) => tMs !== null && mark.tMs <= tMs)?.n ?? null;
  const onStep = (by: 1 | -1): void => seek(stepFrom(marks, current, by) ?? tMs);
  usePlayerKeys(
    view && {
      toggle: replay.toggle,
      step: onStep,
      phase: (by) => seek(phaseStep(view, tMs ?? axis.timeAt(1), by) ?? tMs),
    },
  );

  const toolbar = usePhasesButton(showsPhases, go);
  const onPartition = (): void => {
    onLive();
    setCutting(true);
  };
  const others = ensemble.failovers.filter(({ id }) => fileName !== undefined || id !== summary?.id);
  // A file has no activity, and the first election of an ensemble interrupts nothing.
  const election = fileName === undefined && summary?.cause.kind !== 'started' ? view : undefined;
  const plannedElection = usePlannedText(election?.summary);
  const plannedOutage = usePlannedText(outage);
  const incident = outage
    ? { time: timeOfOutage(outage), description: describeOutage(outage, plannedOutage, t, tFailover) }
    : election && {
        time: timeOfElection(election.summary),
        description: describeElection(election, steps, laterMs, plannedElection, t, tFailover),
      };
  return (
    <>
      <FailoverHeading
        {...{ view, isLive, soFar }}
        planned={plannedElection}
        isOutdated={isOutdated || laterMs !== null}
      >
        {incident && <CopyIncident label={ensemble.label} {...incident} />}
        <PageTools {...{ ensemble, view, onOpen, onLive, onPartition }} />
      </FailoverHeading>
      <div className={`page ${css.page}`}>
        <DiagramPane {...{ ...input, other, chart, steps, replay, isLatest, isCutting, setCutting, onLive }}>
          <ReplayBar {...{ summary, fileName, isLive, axis, replay, onLive, onZoom }} />
        </DiagramPane>
        {props.isMissing ? (
          <Pane title={t('failover.marks')} className={css.explanation}>
            <p role="status" className="note">
              {tFailover(props.search.outage === undefined ? 'missing' : 'missingOutage', {
                n: FAILOVERS_KEPT,
              })}
            </p>
          </Pane>
        ) : view === undefined ? (
          ensemble.failovers.length === 0 || outage !== undefined ? null : (
            <Pane title={t('failover.marks')} className={css.explanation}>
              <ErrorNote error={error} />
              {error === null ? <p className="note">{tFailover('loading')}</p> : null}
            </Pane>
          )
        ) : showsPhases ? (
          <EventsPane
            {...{ view, marks, current, others, search, toolbar, onStep }}
            onGo={go}
            onChoose={seek}
          />
        ) : (
          <ExplanationPane summary={view.summary} laterOutageMs={laterMs} {...{ steps, tMs, toolbar }}>
            <ErrorNote error={error} />
          </ExplanationPane>
        )}
        {incident === undefined || showsPhases ? null : <ClientsPane time={incident.time} />}
        {props.children}
      </div>
    </>
  );
}

/** Returns the button that switches between the two panes about an election. It takes the focus along. */
function usePhasesButton(showsPhases: boolean, go: (next: FailoverSearch) => void): ReactNode {
  const t = useFailoverTexts();
  const [isPressed, setPressed] = useState(false);
  return (
    <Button
      variant="quiet"
      className={css.phases}
      aria-pressed={showsPhases}
      autoFocus={isPressed}
      onFocus={() => setPressed(false)}
      onClick={() => {
        setPressed(true);
        go(showsPhases ? WITHOUT_PHASES : { show: 'phases' });
      }}
    >
      {t('phases')}
    </Button>
  );
}

/** Returns the server's time. */
function useClock(runningSinceMs: number | null): number {
  const { isMoving } = useMotion();
  const skewMs = useStream((state) => state.skewMs);
  const slowMs = useNowMs() + skewMs;
  const isSmooth = isMoving && runningSinceMs !== null && slowMs - runningSinceMs < SMOOTH_MS;
  return Math.max(slowMs, useTickMs(isSmooth) + skewMs);
}
