import type { MemberView } from '@vivarium/contract';
import { spanText } from '../../shared/i18n/span-text.ts';
import { isSilent } from '../../shared/member/appearance.ts';
import { sparkline, topOf, useAnswerTimes } from './answer-times.ts';
import { useEnsembleTexts } from './en.ts';
import css from './ensemble.module.css';

const WIDTH_PX = 72;
const HEIGHT_PX = 16;

/**
 * Shows a member's uptime and a chart of its response times. The charts of all members share one scale, so that a slow
 * member stands out.
 */
export function Pulse({ member }: { readonly member: MemberView }) {
  const et = useEnsembleTexts();
  const all = useAnswerTimes();
  const { d, tip } = sparkline(all.get(member.id) ?? [], topOf(all), WIDTH_PX, HEIGHT_PX);
  const { uptimeMs, answerMs } = member;
  return (
    <span className={css.pulse} data-old={isSilent(member)}>
      {uptimeMs === null || isSilent(member) ? null : (
        <span className={css.uptime} data-figure="uptime">
          {et('uptime', { span: spanText(uptimeMs, et) })}
        </span>
      )}
      {answerMs === null ? null : (
        <span className={css.answer} title={et('answer.what')} data-figure="answer">
          <svg
            width={WIDTH_PX}
            height={HEIGHT_PX}
            viewBox={`0 0 ${WIDTH_PX} ${HEIGHT_PX}`}
            preserveAspectRatio="xMaxYMid slice"
            aria-hidden="true"
          >
            <path d={d} className={css.spark} />
            {tip === null ? null : <circle cx={tip.x - 1.5} cy={tip.y} r={1.75} className={css.sparkTip} />}
          </svg>
          <span className="unseen">{et('answer')} </span>
          <span className={css.answerMs}>
            {isSilent(member) ? '—' : `${answerMs < 10 ? answerMs.toFixed(1) : Math.round(answerMs)} ms`}
          </span>
        </span>
      )}
    </span>
  );
}
