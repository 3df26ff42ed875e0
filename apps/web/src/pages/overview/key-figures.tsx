import { Link } from '@tanstack/react-router';
import type { EnsembleView } from '@vivarium/contract';
import { isAnswering, servesClients } from '@vivarium/timeline';
import { chartTitle } from '../../shared/charts/chart-title.ts';
import { useChartTexts } from '../../shared/charts/en.ts';
import { Sparkline } from '../../shared/charts/sparkline.tsx';
import { latencyMetricOf, trendOf, useLastHour } from '../../shared/charts/trend.ts';
import { valueText } from '../../shared/charts/value-text.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { UnknownValue } from '../../shared/ui/table/table.tsx';
import css from './key-figures.module.css';

/** Shows the ensemble's request rate, latency and znode count, each with its trend in the last hour. */
export function KeyFigures() {
  const t = useTranslate();
  const tChart = useChartTexts();
  const page = useLastHour();
  const znodes = useStream(({ ensemble, link }) => (link.state === 'live' ? znodeCountOf(ensemble) : null));
  // The last samples outlive an outage's start, but rates and times are current only while a member serves.
  const isServing = useStream(
    ({ ensemble, link }) =>
      link.state === 'live' &&
      ensemble?.members.some((member) => servesClients(member) && isAnswering(member)) === true,
  );
  const metrics = [
    { name: 'packetsReceivedPerSecond', unit: 'count' },
    { name: latencyMetricOf(page), unit: 'ms' },
    { name: 'znodes', unit: 'count' },
  ] as const;
  return (
    <div className={css.figures} data-testid="key-figures">
      {metrics.map(({ name, unit }) => {
        const { title, note } = chartTitle(name, page, tChart);
        const { values, current } = trendOf(page, name);
        const sampled = isServing ? current : null;
        // The status poll is more recent than the last sample.
        const value = name === 'znodes' ? znodes : sampled;
        return (
          <Link
            key={name}
            to="/c/$conn/metrics"
            params={{ conn: currentEnsemble }}
            className={css.figure}
            title={note}
            data-stale={!isServing}
          >
            <span className="label">{title}</span>
            <b className="mono">{value === null ? <UnknownValue /> : valueText(value, unit, t)}</b>
            <Sparkline values={values} className={css.trend} />
          </Link>
        );
      })}
    </div>
  );
}

/** Returns the leader's count, or else the highest of a member that answers. */
function znodeCountOf(ensemble: EnsembleView | null): number | null {
  const answering = ensemble?.members.filter(isAnswering) ?? [];
  const counts = answering.flatMap(({ nodeCount }) => nodeCount ?? []);
  const ofLeader = answering.find(({ id }) => id === ensemble?.standing.leader)?.nodeCount;
  return ofLeader ?? (counts.length === 0 ? null : Math.max(...counts));
}
