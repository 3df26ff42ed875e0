import type { FailoverView } from '@vivarium/contract';
import { markSentence, namesOf } from '../../shared/failover/mark-sentence.ts';
import { useExplainReason, useTranslate } from '../../shared/i18n/language.ts';
import { percent } from './chart.ts';
import css from './lanes.module.css';
import { timeOf } from './mark-list.tsx';
import type { TimeAxis } from './time-axis.ts';
import type { ReplayControls } from './use-replay.ts';
import { drawnVotes } from './votes.ts';

interface VoteArrowsProps {
  readonly view: FailoverView;
  readonly axis: TimeAxis;
  readonly replay?: ReplayControls;
}

/** Draws each vote from its sender's lane to its receiver's. A vote that the receiver adopted is bold. */
export function VoteArrows({ view, axis, replay }: VoteArrowsProps) {
  const t = useTranslate();
  const explain = useExplainReason();
  const nameOf = namesOf(view);
  const rows = new Map(
    view.lanes.map(({ member }, index) => [member, percent((index + 0.5) / view.lanes.length)]),
  );
  return (
    <svg className={css.votes} aria-hidden="true">
      <marker
        id="vote-tip"
        viewBox="0 0 6 6"
        refX="6"
        refY="3"
        markerWidth="5"
        markerHeight="5"
        orient="auto"
      >
        <path d="M0 0 6 3 0 6z" />
      </marker>
      {drawnVotes(view, axis)
        .filter(({ from, member }) => rows.has(from) && rows.has(member))
        .map((vote) => (
          // biome-ignore lint/a11y/noStaticElementInteractions: the list of events does the same by keyboard.
          <line
            key={vote.n}
            x1={percent(axis.placeOf(vote.sentTMs ?? vote.tMs))}
            y1={rows.get(vote.from)}
            x2={percent(axis.placeOf(vote.tMs))}
            y2={rows.get(vote.member)}
            markerEnd="url(#vote-tip)"
            data-won={vote.won}
            data-current={vote.n === replay?.mark}
            onClick={() => replay?.seek(vote)}
          >
            <title>{`${timeOf(vote.tMs)} ${markSentence(vote, nameOf, t, explain)}`}</title>
          </line>
        ))}
    </svg>
  );
}
