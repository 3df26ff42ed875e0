import { Link } from '@tanstack/react-router';
import type { EnsembleView, MemberView } from '@vivarium/contract';
import { isAnswering, lacksOtherAddresses, servesClients, totalClientsOf } from '@vivarium/timeline';
import type { ChartName } from '../../shared/charts/chart-kinds.ts';
import { chartTitle } from '../../shared/charts/chart-title.ts';
import { useChartTexts } from '../../shared/charts/en.ts';
import { Sparkline } from '../../shared/charts/sparkline.tsx';
import { latencyMetricOf, type Trend, trendOf, useLastHour } from '../../shared/charts/trend.ts';
import { valueText } from '../../shared/charts/value-text.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useMemberTexts } from '../../shared/member/en.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { UnknownValue } from '../../shared/ui/table/table.tsx';
import css from './key-figures.module.css';

interface Figure {
  readonly title: string;
  readonly note?: string;
  /** Null if the figure is not known now. */
  readonly text: string | null;
  readonly values: Trend['values'];
}

/** Shows the ensemble's clients, request rate, latency and znode count, each with its trend in the last hour. */
export function KeyFigures() {
  const t = useTranslate();
  const tChart = useChartTexts();
  const tMember = useMemberTexts();
  const isLive = useStream(({ link }) => link.state === 'live');
  const page = useLastHour();
  const counter = useStream(({ ensemble, link }) =>
    link.state === 'live' ? countingMember(ensemble) : undefined,
  );
  // The last samples outlive an outage's start, but rates and times are current only while a member serves.
  const isServing = useStream(
    ({ ensemble, link }) =>
      link.state === 'live' &&
      ensemble?.members.some((member) => servesClients(member) && isAnswering(member)) === true,
  );
  const clients = useStream(({ ensemble }) => ensemble && countClients(ensemble));
  const latency = page?.members.length ? latencyMetricOf(page) : 'latencyMs';
  const sampled = (name: ChartName, unit: 'count' | 'ms', current?: number | null): Figure => {
    const trend = trendOf(page, name);
    // The status poll is more recent than the last sample.
    const value = current === undefined ? (isServing ? trend.current : null) : current;
    return {
      ...chartTitle(name, page, tChart),
      values: trend.values,
      text: value === null ? null : valueText(value, unit, t),
    };
  };
  const figures: Figure[] = [
    {
      ...sampled('connections', 'count', isLive ? clients : null),
      title: tMember('clients'),
      note: tMember('clients.hint'),
    },
    sampled('packetsReceivedPerSecond', 'count'),
    sampled(latency, 'ms'),
    sampled('znodes', 'count', counter?.nodeCount ?? null),
  ];
  return (
    <div className={css.figures} data-testid="key-figures">
      {figures.map(({ title, note, text, values }) => (
        <Link
          key={title}
          to="/c/$conn/metrics"
          params={{ conn: currentEnsemble }}
          className={css.figure}
          title={note}
          data-stale={!isServing}
        >
          <span className="label cut">{title}</span>
          <b className="figure">{text ?? <UnknownValue />}</b>
          <Sparkline values={values} className={css.trend} />
        </Link>
      ))}
    </div>
  );
}

/** Returns the clients of the whole ensemble; null if a member's count is unknown, or if the member is. */
function countClients({ members, standing: { verdict } }: EnsembleView): number | null {
  const isPartial =
    ('unobserved' in verdict && verdict.unobserved !== undefined) || lacksOtherAddresses(verdict, members);
  return isPartial ? null : totalClientsOf(members);
}

/** Returns the member whose znode count is shown: the leader, or else the answering member with the most znodes. */
function countingMember(ensemble: EnsembleView | null): MemberView | undefined {
  const counted =
    ensemble?.members.filter((member) => isAnswering(member) && member.nodeCount !== null) ?? [];
  const [largest] = counted.toSorted((a, b) => (b.nodeCount ?? 0) - (a.nodeCount ?? 0));
  return counted.find(({ id }) => id === ensemble?.standing.leader) ?? largest;
}
