import type {
  EnsembleView,
  Finding,
  HealthArea,
  HealthFigures,
  HealthView,
  RecognisedApplications,
  SeriesPage,
  VerdictView,
} from '@vivarium/contract';
import { isAnswering, totalClientsOf } from '@vivarium/timeline';
import { useApplications } from '../../shared/applications/use-applications.ts';
import type { Values } from '../../shared/charts/charts.ts';
import { latencyMetricOf, pageOfMember, trendOf, useLastHour } from '../../shared/charts/trend.ts';
import { valueText } from '../../shared/charts/value-text.ts';
import { isPendingProblem, needsAction } from '../../shared/health/findings.ts';
import { formatCount } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { type HealthTranslate, useHealthTexts } from './en.ts';

/** A reading shows its age from here on, ms. */
export const OLD_MS = 60_000;

export interface TileFigure {
  /** Null if it is not known. */
  readonly value: string | null;
  readonly caption: string;
  readonly trend?: Values;
  /** Set for a figure that is read only every few minutes. */
  readonly readAtMs?: number;
}

type TileFigures = Readonly<Record<HealthArea, TileFigure>>;
type Members = EnsembleView['members'];

/** Returns the figure of each tile. */
export function useTileFigures(checks: HealthView | undefined, problems: readonly Finding[]): TileFigures {
  const t = useHealthTexts();
  const ensemble = useStream((state) => state.ensemble);
  const members = ensemble?.members ?? [];
  const page = useLastHour();
  const clients = totalClientsOf(members);
  const isLive = useStream(({ link }) => link.state === 'live');
  const verdict: VerdictView = ensemble?.standing.verdict ?? { kind: 'unknown' };
  const figures: TileFigures = {
    quorum: quorumFigure(verdict, t),
    latency: useLatencyFigure(page, members),
    data: {
      ...dataFigure(members, checks?.figures?.znodesDayAgo ?? null, t),
      trend: trendOf(page, 'znodes').values,
    },
    clients: {
      value: clients === null ? null : formatCount(clients),
      caption:
        clients === null ? t('tile.unknown') : t(clients === 1 ? 'tile.oneConnection' : 'tile.connections'),
      trend: trendOf(page, 'connections').values,
    },
    applications: applicationsFigure(useApplications(true), checks, problems, t),
    security: securityFigure(checks?.figures?.openZnodes ?? null, t),
  };
  return withoutOutdated(figures, isLive, verdict.kind, t);
}

/** Hides the figures that are no longer updated. The security figure stays, because it shows when it was read. */
export function withoutOutdated(
  figures: TileFigures,
  isLive: boolean,
  verdict: VerdictView['kind'],
  t: HealthTranslate,
): TileFigures {
  const isDown = verdict === 'electing' || verdict === 'noQuorum' || verdict === 'unreachable';
  if (isLive && !isDown) return figures;
  const none: TileFigure = { value: null, caption: t('tile.outdated') };
  const quorum = isLive ? figures.quorum : none;
  return { quorum, latency: none, data: none, clients: none, applications: none, security: figures.security };
}

function quorumFigure(verdict: VerdictView, t: HealthTranslate): TileFigure {
  if (verdict.kind === 'standalone') return { value: '1', caption: t('tile.standalone') };
  if (verdict.kind === 'split') return { value: t('tile.split'), caption: t('tile.split.caption') };
  if (verdict.kind === 'unknown' && verdict.isBlocked) return { value: null, caption: t('tile.unknown') };
  if (!('voters' in verdict)) return { value: null, caption: t('tile.noAnswer') };
  const { voters: all, unobserved = 0 } = verdict;
  if ('inStep' in verdict)
    return {
      value: t('tile.of', { n: verdict.inStep, all }),
      caption: t(unobserved > 0 ? 'tile.seenInSync' : 'tile.inSync'),
    };
  const isUnknown = verdict.isUncertain === true || verdict.isPartial === true;
  return {
    value: isUnknown ? null : t('tile.noLeader'),
    caption: t('tile.answering', { n: verdict.answering, all }),
  };
}

function useLatencyFigure(page: SeriesPage | undefined, members: Members): TileFigure {
  const t = useTranslate();
  const tHealth = useHealthTexts();
  const metric = latencyMetricOf(page);
  const [slowest] = members
    .filter(isAnswering)
    .map(({ id }) => trendOf(page && pageOfMember(page, id), metric))
    .toSorted((a, b) => (b.current ?? -1) - (a.current ?? -1));
  if (slowest === undefined || slowest.current === null)
    return { value: null, caption: tHealth('tile.notMeasured') };
  return {
    value: valueText(slowest.current, 'ms', t),
    caption: tHealth(`tile.${metric}`),
    trend: slowest.values,
  };
}

function dataFigure(members: Members, dayAgo: number | null, t: HealthTranslate): TileFigure {
  const n = Math.max(0, ...members.filter(isAnswering).map(({ nodeCount }) => nodeCount ?? 0));
  if (n === 0) return { value: null, caption: t('tile.unknown') };
  const percent = dayAgo ? Math.round((100 * (n - dayAgo)) / dayAgo) : 0;
  const caption = t(percent > 0 ? 'tile.znodes.up' : 'tile.znodes.down', { percent: Math.abs(percent) });
  return { value: formatCount(n), caption: percent === 0 ? t('tile.znodes') : caption };
}

export function applicationsFigure(
  list: RecognisedApplications | undefined,
  checks: HealthView | undefined,
  problems: readonly Finding[],
  t: HealthTranslate,
): TileFigure {
  if (list === undefined || checks === undefined) return { value: null, caption: t('tile.notRead') };
  const applications = list.applications.filter(({ condition }) => condition !== 'retired');
  const all = applications.length;
  const isUnread = checks.unchecked.some(
    ({ rule, gaps = [] }) => rule.startsWith('application-') && gaps.some(({ code }) => code !== 'suspected'),
  );
  if (all === 0)
    return isUnread
      ? { value: null, caption: t('tile.notRead') }
      : { value: '0', caption: t('tile.recognized') };
  if (isUnread) return { value: formatCount(all), caption: t('tile.partlyChecked') };
  const failing = new Set(
    problems
      .filter((each) => needsAction(each) && !isPendingProblem(each))
      .map(({ subject }) => subject.application),
  );
  const n = applications.filter(({ id }) => failing.has(id)).length;
  if (n > 0) return { value: t('tile.of', { n, all }), caption: t('tile.failing') };
  return { value: formatCount(all), caption: t('tile.recognized') };
}

function securityFigure(open: HealthFigures['openZnodes'], t: HealthTranslate): TileFigure {
  if (open === null) return { value: null, caption: t('tile.notRead') };
  const value = `${open.isLowerBound ? '≥ ' : ''}${formatCount(open.count)}`;
  return { value, caption: t(open.count === 1 ? 'tile.oneOpen' : 'tile.open'), readAtMs: open.readAtMs };
}
