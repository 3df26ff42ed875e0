import { useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import type { SeriesPage } from '@vivarium/contract';
import { type ReactNode, useMemo } from 'react';
import { AlertsPane } from '../../shared/alerts/alerts-pane.tsx';
import { growthQuery } from '../../shared/api/metrics.ts';
import { useShortText } from '../../shared/health/finding-parts.tsx';
import { useFindings } from '../../shared/health/findings.ts';
import { useChecks } from '../../shared/health/use-checks.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { isQuorumLost, useLive } from '../../shared/stores/live.ts';
import { Button, Choice } from '../../shared/ui/button.tsx';
import { ErrorNote } from '../../shared/ui/fault-note.tsx';
import { ManualLink } from '../../shared/ui/manual-link.tsx';
import { PageHeading } from '../../shared/ui/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import type { MetricRange, MetricsSearch } from '../../shared/url/metrics-search.ts';
import { answerText, summaryText } from './answer-text.ts';
import { type Checks, recordedOf } from './answers.ts';
import type { Question } from './chart-kinds.ts';
import { useMetricsTexts } from './en.ts';
import { leaderAt, marksOf } from './marks.ts';
import css from './metrics.module.css';
import { QuestionPane } from './question-pane.tsx';
import { momentText } from './time-ticks.ts';
import { useSeries } from './use-series.ts';
import { type Go, useTimeHand, zoomOut } from './use-time-hand.ts';

const QUESTIONS: readonly Question[] = ['pace', 'slow', 'growth', 'limits'];

/** If more than this fraction of the time axis predates the recording, the page says when recording began. */
const EMPTY_SHARE = 0.05;

/** Charts the metrics of all members over time. Each section covers one topic, such as latency or growth. */
export function MetricsPage() {
  const mt = useMetricsTexts();
  usePageTitle(mt('title'));
  const search: MetricsSearch = useSearch({ from: '/c/$conn/metrics', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/metrics' });
  const go: Go = (next, replace = false) =>
    void navigate({ search: (now: MetricsSearch) => ({ ...now, ...next }), replace });
  const { data, error } = useSeries(search);
  const tools = (
    <div className={css.tools}>
      {search.from === undefined ? null : <Button onClick={() => zoomOut(go)}>{mt('zoomOut')}</Button>}
      <Choice
        label={mt('lines')}
        value={search.by ?? 'member'}
        options={(['member', 'ensemble'] as const).map((value) => ({ value, text: mt(`by.${value}`) }))}
        onChoose={(by) => go({ by: by === 'ensemble' ? by : undefined })}
      />
      <Choice<MetricRange>
        label={mt('range')}
        value={search.from === undefined ? (data?.shown ?? null) : null}
        options={(data?.offered ?? ['1h']).map((value) => ({ value, text: mt(`range.${value}`) }))}
        onChoose={(range) => go({ range, from: undefined, to: undefined, cursor: undefined })}
      />
    </div>
  );
  if (data !== undefined && data.page.sinceMs !== null)
    return <Charts page={data.page} search={search} go={go} tools={tools} />;
  return (
    <>
      <Heading first={mt('title')} more="" tools={tools} />
      <div className={css.empty}>
        {error === null ? (
          <p>
            {mt(data === undefined ? 'reading' : 'none')}
            {data === undefined ? null : <ManualLink topic="metrics" />}
          </p>
        ) : (
          <ErrorNote error={error} />
        )}
      </div>
    </>
  );
}

interface ChartsProps {
  readonly page: SeriesPage;
  readonly search: MetricsSearch;
  readonly go: Go;
  readonly tools: ReactNode;
}

function Charts({ page, search, go, tools }: ChartsProps) {
  const mt = useMetricsTexts();
  const t = useTranslate();
  const failovers = useLive((now) => now.ensemble?.failovers);
  const present = usePresentChecks();
  const isUnobserved = useLive(
    ({ ensemble }) => ensemble !== null && 'isUncertain' in ensemble.standing.verdict,
  );
  const checks = search.from === undefined ? { ...present, isUnobserved } : null;
  const local = useShortText();
  const growth = useQuery(growthQuery).data;
  const { fromMs, stepMs, count, sinceMs } = page;
  const toMs = fromMs + count * stepMs;
  const window = useMemo(() => ({ fromMs, toMs }), [fromMs, toMs]);
  const marks = useMemo(() => marksOf(page, failovers ?? []), [page, failovers]);
  const fsyncLimitMs = useLive(({ health }) => health?.limits['slow-disk']);
  const recorded = useMemo(
    () => recordedOf(page, failovers ?? [], growth ?? null, fsyncLimitMs),
    [page, failovers, growth, fsyncLimitMs],
  );
  const newest = useMemo(() => newestStep(page), [page]);
  const hand = useTimeHand(page, newest, search.cursor, go);
  const chosen = hand.atMs === null ? newest : Math.floor((hand.atMs - fromMs) / stepMs);
  const step = Math.min(count - 1, Math.max(0, chosen));
  const words = { mt, t, local, window };
  const [first, more] = summaryText(checks, recorded, words);
  const isYoung = sinceMs !== null && sinceMs > fromMs + EMPTY_SHARE * (toMs - fromMs);
  const since = isYoung
    ? `${t('between.sentences')}${mt('since', { time: momentText(sinceMs, window) })}`
    : '';
  return (
    <>
      <Heading first={first} more={`${more}${since}`} tools={tools} />
      <div className={css.page}>
        <svg className={css.patterns} aria-hidden="true">
          <pattern
            id="no-answer"
            width="6"
            height="6"
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(30)"
          >
            <path d="M1 0v6" />
          </pattern>
        </svg>
        <div className={css.questions}>
          {QUESTIONS.map((question) => (
            <QuestionPane
              key={question}
              question={question}
              answer={answerText(question, checks, recorded, words)}
              isJoined={search.by === 'ensemble'}
              leader={leaderAt(page, step)}
              onZoomOut={() => zoomOut(go)}
              {...{ page, marks, hand, step, toMs }}
            />
          ))}
        </div>
        <p className={css.keys}>
          {mt('step', { span: spanText(stepMs, mt) })}
          {t('between.sentences')}
          {mt('keys')}
        </p>
        <div className={css.alerts}>
          <AlertsPane />
        </div>
      </div>
    </>
  );
}

/** Returns the results of the checks. None counts as passed while the server cannot be asked or the quorum is lost. */
function usePresentChecks(): Checks {
  const findings = useFindings();
  const { data, isError } = useChecks();
  const isLost = useLive(isQuorumLost);
  const known = isError || isLost ? undefined : data;
  return { findings, passed: known?.passed ?? [], unchecked: known?.unchecked ?? [] };
}

interface HeadingProps {
  readonly first: string;
  readonly more: string;
  readonly tools: ReactNode;
}

function Heading({ first, more, tools }: HeadingProps) {
  const t = useTranslate();
  const isLost = useLive(isQuorumLost);
  if (isLost) return <PageHeading caption={tools} />;
  return (
    <div className="heading">
      <h1 data-testid="metrics-summary">
        <strong>{first}</strong>
        {t('between.sentences')}
        {more}
      </h1>
      {tools}
    </div>
  );
}

/** Returns the index of the latest time step in which any member reported a value. */
function newestStep({ members, count }: SeriesPage): number {
  const steps = members.flatMap(({ averages }) =>
    Object.values(averages).map((values) => values.findLastIndex((value) => value !== null)),
  );
  const newest = Math.max(-1, ...steps);
  return newest < 0 ? count - 1 : newest;
}
