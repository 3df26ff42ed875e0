import { boundsText, outageText } from '@vivarium/base';
import type { FailoverSummary } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { formatTime } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { useFailoverTexts } from './en.ts';
import type { ElectionStep } from './explanation.ts';
import css from './failover.module.css';
import lanesCss from './lanes.module.css';

interface ExplanationPaneProps {
  readonly summary: FailoverSummary;
  readonly steps: readonly ElectionStep[];
  /** Position of the replay. Later steps are dimmed. */
  readonly tMs: number | null;
  /** Start of an outage since the failover, which the lanes show beside these sentences. */
  readonly laterOutageMs: number | null;
  readonly toolbar: ReactNode;
  readonly children: ReactNode;
}

/** Lists the sentences about an election. Their numbers also stand above the lanes. */
export function ExplanationPane({
  summary,
  steps,
  tMs,
  laterOutageMs,
  toolbar,
  children,
}: ExplanationPaneProps) {
  const tFailover = useFailoverTexts();
  const t = useTranslate();
  const { id, state, electionMs, gapMs } = summary;
  return (
    <Pane title={t('failover.marks')} className={css.explanation} end={toolbar}>
      {laterOutageMs === null ? null : (
        <p className="note">{tFailover('earlier', { time: formatTime(laterOutageMs) })}</p>
      )}
      <ol className={css.steps} data-testid="failover-numbers" data-id={id} data-state={state}>
        {steps.map((step, index) => (
          <li
            key={step.about}
            data-bad={step.isBad}
            data-ahead={tMs !== null && tMs < (step.tMs ?? Number.POSITIVE_INFINITY)}
            {...(step.about === 'winner' && { 'data-testid': 'election-ms', 'data-ms': electionMs })}
            {...(step.about === 'writes' && { 'data-testid': 'gap-ms', 'data-ms': gapMs })}
          >
            <span className={lanesCss.number} data-number={index + 1} />
            <p>
              {step.text}{' '}
              {step.about === 'writes' && outageText(summary, t) !== null ? (
                <Method summary={summary} />
              ) : null}
            </p>
          </li>
        ))}
      </ol>
      {children}
    </Pane>
  );
}

/** Says how the outage was measured, with its bounds unless the lower one is next to nothing. */
function Method({ summary: { gapBy, gapBoundsMs: bounds } }: { readonly summary: FailoverSummary }) {
  const t = useTranslate();
  if (gapBy === null) return null;
  return (
    <span className="label">
      {t(`failover.by.${gapBy}`)}
      {bounds === undefined || bounds.min < 100 ? null : boundsText(bounds, t)}
    </span>
  );
}
