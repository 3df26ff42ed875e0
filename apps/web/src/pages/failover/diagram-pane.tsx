import type { ControlBody, EnsembleView, FailoverView, MemberView } from '@vivarium/contract';
import type { MouseEvent, ReactNode } from 'react';
import { controlText } from '../../shared/control/effect.ts';
import { useControlTexts } from '../../shared/control/en.ts';
import { KillLeader } from '../../shared/control/kill-leader.tsx';
import { useControl } from '../../shared/control/use-control.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { hasCapability } from '../../shared/stores/capabilities.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { type ChartLane, type FailoverChartData, recordedChart } from './chart.ts';
import { useFailoverTexts } from './en.ts';
import type { ElectionStep } from './explanation.ts';
import css from './failover.module.css';
import { ClockAxis, ElectionAxis } from './lane-axis.tsx';
import lanesCss from './lanes.module.css';
import { Lanes } from './lanes.tsx';
import { LaneLegend, MessageLegend, PhaseLegend } from './legends.tsx';
import { LiveRing } from './live-ring.tsx';
import { RecordedRing } from './recorded-ring.tsx';
import type { TimeAxis } from './time-axis.ts';
import type { ReplayControls } from './use-replay.ts';
import { VoteArrows } from './vote-arrows.tsx';
import { drawnVotes } from './votes.ts';

interface DiagramPaneProps {
  readonly ensemble: EnsembleView;
  readonly view: FailoverView | undefined;
  /** An election to draw below, for comparison. */
  readonly other: FailoverView | undefined;
  readonly chart: FailoverChartData;
  readonly axis: TimeAxis;
  readonly steps: readonly ElectionStep[];

  readonly replay: ReplayControls;
  readonly showsPhases: boolean;
  /** Whether no later election has been recorded. Only then do the members have buttons. */
  readonly isLatest: boolean;
  /** Whether a drag across the ring's links cuts them. */
  readonly isCutting: boolean;
  readonly setCutting: (isCutting: boolean) => void;
  readonly onLive: () => void;
  /** The left part of the header. */
  readonly children: ReactNode;
}

/** Shows the ring beside the lanes, with each member's clients and the buttons that kill or start it. */
export function DiagramPane(props: DiagramPaneProps) {
  const { ensemble, view, other, chart, axis, steps, replay, showsPhases, isLatest, onLive } = props;
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  const { act, disabledReason, fault } = useControl(ensemble);
  const { isCutting, setCutting } = props;
  const { live } = chart;
  const hasControls = isLatest && hasCapability(ensemble, 'controls');
  const hasMessages = hasCapability(ensemble, 'memberEvents') && ensemble.members.length > 1;
  const control = (...controls: readonly ControlBody[]): void => {
    onLive();
    setCutting(false);
    act(...controls);
  };
  const stopCutting = ({ currentTarget }: MouseEvent): void => {
    // The clicked button is about to disappear.
    currentTarget.closest('header')?.querySelector('button')?.focus();
    setCutting(false);
  };
  const beside = ({ member }: ChartLane): ReactNode =>
    member !== undefined && hasControls ? (
      <PowerButton {...{ ensemble, member, disabledReason }} onControl={control} />
    ) : null;
  const head = (
    <header className={`row ${css.bar}`}>
      {props.children}
      <div className={`row ${css.tools}`}>
        {isCutting && live !== null ? (
          <>
            <span role="status">{t('links.draw')}</span>
            <Button onClick={stopCutting}>{tFailover('cancel')}</Button>
          </>
        ) : (
          live && <LaneLegend chart={chart} />
        )}
        {hasControls ? <KillLeader ensemble={ensemble} /> : null}
      </div>
    </header>
  );
  return (
    <Pane title={t('failover.title')} head={head} className={css.diagram}>
      <FaultNote fault={fault} />
      <div className={css.drawings}>
        <div className={css.ring} data-testid="ring">
          {live === null && view !== undefined ? (
            <RecordedRing view={view} chart={chart} tMs={replay.tMs ?? Number.POSITIVE_INFINITY} />
          ) : (
            <LiveRing ensemble={ensemble} isCutting={isCutting} onControl={control} />
          )}
          {hasMessages ? <MessageLegend /> : null}
        </div>
        <div className={css.charts}>
          <Lanes chart={chart} label={t('failover.lanes')} beside={beside}>
            {view !== undefined && showsPhases ? <VoteArrows {...{ view, axis, replay }} /> : null}
            {live === null ? (
              <ElectionAxis {...{ axis, steps, replay }} summary={view?.summary} />
            ) : (
              <ClockAxis live={live} records={ensemble.failovers} />
            )}
          </Lanes>
          {other === undefined ? null : (
            <Lanes
              chart={recordedChart({ ensemble, view: other, axis, showsPhases }, replay.tMs ?? undefined)}
              label={tFailover('compared')}
            >
              <p className={`label cut ${lanesCss.numbers}`}>{tFailover('compared')}</p>
              <VoteArrows view={other} axis={axis} />
            </Lanes>
          )}
          {showsPhases ? (
            <PhaseLegend
              hasArrows={[view, other].some((each) => each && drawnVotes(each, axis).length > 0)}
            />
          ) : null}
        </div>
      </div>
    </Pane>
  );
}

interface PowerButtonProps {
  readonly ensemble: EnsembleView;
  readonly member: MemberView;
  readonly disabledReason: string | null;
  readonly onControl: (control: ControlBody) => void;
}

/** Kills a member, or undoes the fault that it has. */
function PowerButton({
  ensemble,
  member: { id, thread, isolated },
  disabledReason,
  onControl,
}: PowerButtonProps) {
  const t = useControlTexts();
  const action =
    thread === 'killed' ? 'restart' : thread === 'paused' ? 'resume' : isolated ? 'rejoin' : 'kill';
  const control: ControlBody = { action, member: id };
  return (
    <Button
      variant={action === 'kill' ? 'quiet' : 'plain'}
      className={lanesCss.power}
      disabledReason={disabledReason}
      aria-label={controlText('act', ensemble, [control], t)}
      onClick={() => onControl(control)}
    >
      {t(action === 'restart' ? 'short.start' : `short.${action}`)}
    </Button>
  );
}
