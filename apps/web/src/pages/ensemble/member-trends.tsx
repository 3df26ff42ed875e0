import type { MemberView, SeriesPage, StateSpan } from '@vivarium/contract';
import { isAnswering, MINUTE_MS, servesClients, stateName } from '@vivarium/timeline';
import type { ChartName } from '../../shared/charts/chart-kinds.ts';
import { chartTitle } from '../../shared/charts/chart-title.ts';
import { useChartTexts } from '../../shared/charts/en.ts';
import { Sparkline } from '../../shared/charts/sparkline.tsx';
import { latencyMetricOf, pageOfMember, trendOf } from '../../shared/charts/trend.ts';
import { valueText } from '../../shared/charts/value-text.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { formatInteger } from '../../shared/i18n/plural.ts';
import bandCss from '../../shared/member/band.module.css';
import { type Column, UnknownValue } from '../../shared/ui/table/table.tsx';
import { useEnsembleTexts } from './en.ts';
import css from './ensemble.module.css';

/** Returns the latest value of a member's metric; null unless the member is serving. */
export function currentValue(
  lastHour: SeriesPage | undefined,
  member: MemberView,
  name: ChartName,
): number | null {
  if (!servesClients(member) || !isAnswering(member)) return null;
  const { current } = trendOf(lastHour && pageOfMember(lastHour, member.id), name);
  // The status poll has a response time before the first sample is recorded.
  return current ?? (name === 'answerMs' ? member.answerMs : null);
}

/** Returns the table's columns that are drawn from the metrics of the last hour. */
export function useTrendColumns(
  lastHour: SeriesPage | undefined,
): Record<'modes' | 'requests' | 'latency', Column<MemberView>> {
  const t = useTranslate();
  const tChart = useChartTexts();
  const tEnsemble = useEnsembleTexts();
  const latency = latencyMetricOf(lastHour);
  const minutes = lastHour === undefined ? 60 : Math.round((lastHour.count * lastHour.stepMs) / MINUTE_MS);
  return {
    modes: {
      head: minutes < 60 ? tEnsemble('column.minutes', { n: minutes }) : tEnsemble('column.hour'),
      hint: tEnsemble('column.modes.hint'),
      cell: ({ id }) => <ModeStrip lastHour={lastHour} id={id} />,
    },
    requests: {
      head: tEnsemble('column.requests'),
      hint: tChart('note.packetsReceivedPerSecond'),
      title: () => tChart('note.packetsReceivedPerSecond'),
      variant: 'number',
      cell: (member) => {
        const rate = currentValue(lastHour, member, 'packetsReceivedPerSecond');
        const { values } = trendOf(lastHour && pageOfMember(lastHour, member.id), 'packetsReceivedPerSecond');
        return (
          <span className={css.requests}>
            <Sparkline values={values} />
            <span data-testid="request-rate">
              {rate === null ? (
                <UnknownValue />
              ) : (
                formatInteger(rate < 10 ? rate.toFixed(1) : Math.round(rate))
              )}
            </span>
          </span>
        );
      },
    },
    latency: {
      head: latency === 'answerMs' ? tChart('chart.answerMs') : tEnsemble('column.latency'),
      hint: chartTitle(latency, lastHour, tChart).note ?? tEnsemble('column.latency.hint'),
      variant: 'number',
      cell: (member) => {
        const ms = currentValue(lastHour, member, latency);
        return ms === null ? <UnknownValue /> : valueText(ms, 'ms', t);
      },
    },
  };
}

function kindOf(span: StateSpan) {
  const name = stateName(span);
  return name === 'serving' ? (span.mode ?? 'unknown') : name;
}

/** Draws a member's modes and outages over time. Times that were not observed stay empty. */
function ModeStrip({ lastHour, id }: { readonly lastHour: SeriesPage | undefined; readonly id: number }) {
  const t = useTranslate();
  const spans = lastHour?.members
    .find((each) => each.id === id)
    ?.states?.filter((span) => kindOf(span) !== 'unknown');
  if (lastHour === undefined || spans === undefined || spans.length === 0)
    return <span className={css.strip} />;
  const { fromMs, members } = lastHour;
  const toMs = Math.max(...members.map(({ states }) => states?.at(-1)?.toMs ?? fromMs));
  const percentAt = (atMs: number): number => (100 * Math.max(0, atMs - fromMs)) / (toMs - fromMs);
  const words = spans.map((span) => t(`glyph.${kindOf(span)}`));
  return (
    <span className={css.strip} role="img" aria-label={words.join(', ')} data-testid="mode-strip">
      {spans.map((span, index) => (
        <span
          key={span.fromMs}
          className={bandCss.band}
          data-state={kindOf(span)}
          title={`${words[index]} ${formatTime(span.fromMs)}–${formatTime(span.toMs)}`}
          style={{ left: `${percentAt(span.fromMs)}%`, right: `${100 - percentAt(span.toMs)}%` }}
        />
      ))}
    </span>
  );
}
