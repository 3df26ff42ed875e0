import { useNavigate, useSearch } from '@tanstack/react-router';
import type { SeriesPage } from '@vivarium/contract';
import { useDeferredValue, useMemo } from 'react';
import { chartsOf } from '../../shared/charts/charts.ts';
import { MarkLegend } from '../../shared/charts/mark-legend.tsx';
import { leaderAt, marksOf, withoutStartup } from '../../shared/charts/marks.ts';
import { momentText } from '../../shared/charts/time-ticks.ts';
import { windowOfPage } from '../../shared/charts/time-window.ts';
import { useSeries } from '../../shared/charts/use-series.ts';
import { useBlockedCommands } from '../../shared/four-letter/use-blocked-commands.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Button, SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { EmptyState } from '../../shared/ui/layout/empty-state.tsx';
import { PageHeading } from '../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { ManualLink } from '../../shared/ui/links/manual-link.tsx';
import { VisibilityLink } from '../../shared/ui/links/visibility-link.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { METRIC_RANGES, type MetricRange, type MetricsSearch } from '../../shared/url/metrics-search.ts';
import { ChartPane } from './chart-pane.tsx';
import { useMetricsTexts } from './en.ts';
import css from './metrics.module.css';
import { type MetricsNavigator, useTimeCursor, zoomOut } from './use-time-cursor.ts';

/** Number of charts that fill a laptop's screen. */
const FIRST_CHARTS = 6;

/** Charts the metrics of all members over time. */
export function MetricsPage() {
  const t = useMetricsTexts();
  usePageTitle(t('title'));
  const search: MetricsSearch = useSearch({ from: '/c/$conn/metrics', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/metrics' });
  const go: MetricsNavigator = (next, replace = false) =>
    void navigate({ search: (current: MetricsSearch) => ({ ...current, ...next }), replace });
  const { data, error, isFetchedAfterMount, isFetching } = useSeries(search);
  const isReading = data === undefined || (isFetching && !isFetchedAfterMount);
  const isBlocked = useBlockedCommands().byAny('mntr');
  const tools = (
    <>
      {isBlocked ? <VisibilityLink /> : null}
      {search.from === undefined ? null : <Button onClick={() => zoomOut(go)}>{t('zoomOut')}</Button>}
      <SegmentedControl
        label={t('lines')}
        value={search.by ?? 'member'}
        options={(['member', 'ensemble'] as const).map((value) => ({ value, text: t(`by.${value}`) }))}
        onChoose={(by) => go({ by: by === 'ensemble' ? by : undefined })}
      />
      <SegmentedControl<MetricRange>
        label={t('range')}
        value={search.from === undefined ? (search.range ?? data?.shown ?? null) : null}
        options={METRIC_RANGES.map((value) => ({ value, text: t(`range.${value}`) }))}
        onChoose={(range) => go({ range, from: undefined, to: undefined, cursor: undefined })}
      />
    </>
  );
  return (
    <>
      <PageHeading tools={tools} />
      {data !== undefined && data.page.sinceMs !== null ? (
        <Charts page={data.page} search={search} go={go} error={error} />
      ) : (
        <div className="page">
          <Pane title={t('title')} head={null}>
            {error !== null ? (
              <ErrorNote error={error} />
            ) : isReading ? (
              <EmptyState title={t('reading')} />
            ) : (
              <EmptyState title={t('none')} action={<ManualLink topic="metrics" />}>
                {t('none.hint')}
              </EmptyState>
            )}
          </Pane>
        </div>
      )}
    </>
  );
}

interface ChartsProps {
  readonly page: SeriesPage;
  readonly search: MetricsSearch;
  readonly go: MetricsNavigator;
  /** Set if the charts could not be refreshed. */
  readonly error: Error | null;
}

function Charts({ page: recorded, search, go, error }: ChartsProps) {
  const tMetrics = useMetricsTexts();
  const t = useTranslate();
  const failovers = useStream((state) => state.ensemble?.failovers);
  const fsyncLimitMs = useStream(({ health }) => health?.limits['slow-disk']);
  const page = useMemo(() => withoutStartup(recorded, failovers ?? []), [recorded, failovers]);
  const isAggregated = search.by === 'ensemble';
  const charts = useMemo(
    () => chartsOf(page, isAggregated, { 'slow-disk': fsyncLimitMs }),
    [page, isAggregated, fsyncLimitMs],
  );
  // Paint the charts at the top before the rest of the page is rendered.
  const rendersAllCharts = useDeferredValue(true, false);
  const { fromMs, stepMs, count, sinceMs, polledEveryMs = 0 } = page;
  const marks = useMemo(() => marksOf(page, failovers ?? []), [page, failovers]);
  const newest = useMemo(() => newestStep(page), [page]);
  const timeCursor = useTimeCursor(page, newest, search.cursor, go);
  const chosen = timeCursor.atMs === null ? newest : Math.floor((timeCursor.atMs - fromMs) / stepMs);
  const step = Math.min(count - 1, Math.max(0, chosen));
  const startsInRange = sinceMs !== null && sinceMs >= fromMs;
  const atMs = fromMs + (step + 0.5) * stepMs;
  const timeOf = (ms: number): string => momentText(ms, windowOfPage(page));
  return (
    <>
      <div className={`label row ${css.marks}`}>
        <MarkLegend {...{ page, marks }} />
        <p>
          {startsInRange ? tMetrics('since', { time: timeOf(sinceMs) }) + t('between.sentences') : null}
          {tMetrics('valuesAt', { time: timeOf(atMs) })}
        </p>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
      <section className={`column ${css.page}`} tabIndex={0} aria-label={tMetrics('title')}>
        <ErrorNote error={error} />
        <div className={css.charts}>
          {(rendersAllCharts ? charts : charts.slice(0, FIRST_CHARTS)).map((chart) => (
            <ChartPane
              key={chart.kind.name}
              leader={leaderAt(page, step)}
              onZoomOut={() => zoomOut(go)}
              {...{ chart, page, marks, timeCursor, step }}
            />
          ))}
        </div>
        <p className="label">
          {tMetrics('step', { span: spanText(stepMs, tMetrics) })}
          {t('between.sentences')}
          {polledEveryMs > 1.5 * stepMs
            ? tMetrics('polled', { span: spanText(1_000 * Math.round(polledEveryMs / 1_000), tMetrics) }) +
              t('between.sentences')
            : null}
          <span className="unseen-on-phone">{tMetrics('keys')}</span>
        </p>
      </section>
    </>
  );
}

/** Returns the index of the latest time step in which any member reported a value, or all were out. */
function newestStep({ members, count }: SeriesPage): number {
  const steps = members.flatMap(({ averages }) =>
    Object.values(averages).map((values) => values.findLastIndex((value) => value !== null)),
  );
  const outage = members[0]?.silent.findLast((step) => members.every(({ silent }) => silent.includes(step)));
  const newest = Math.max(outage ?? -1, ...steps);
  return newest < 0 ? count - 1 : newest;
}
