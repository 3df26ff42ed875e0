import type { TapLag } from '@vivarium/observe';
import { hasQuorum } from '@vivarium/timeline';
import type { BackupService } from '../../backups/backup-service.ts';
import type { EventLoopDelay } from '../../base/event-loop-delay.ts';
import type { HealthEngine } from '../../health/engine/engine.ts';
import type { Series } from '../../history/series/open-series.ts';
import type { EnsembleViewModel } from '../../source/ensemble/views/view-model.ts';
import type { StreamHub } from '../../stream/hub.ts';
import type { JobRunner } from '../../writes/jobs/job-runner.ts';
import { ensembleFamilies } from './ensemble-families.ts';
import { healthFamilies } from './health-families.ts';
import type { Family } from './prometheus.ts';
import type { RequestMeter } from './request-meter.ts';
import { incidentFamilies, seriesFamilies } from './series-families.ts';

/** Returns metrics of this process. */
export function processFamilies(eventLoopDelay: EventLoopDelay): Family[] {
  const { rss, heapUsed } = process.memoryUsage();
  return [
    gauge('uptime_seconds', 'Time since the process started.', process.uptime()),
    gauge('resident_memory_bytes', 'Resident memory of the process.', rss),
    gauge('heap_used_bytes', 'JavaScript heap in use.', heapUsed),
    gauge(
      'event_loop_delay_seconds',
      'Longest delay of the event loop in the last 30 to 60 seconds.',
      Math.round(eventLoopDelay.maxMs) / 1_000,
    ),
  ];
}

export function configFamily(isOk: boolean): Family {
  return gauge('config_ok', 'Whether the configuration file was valid when it was last read.', Number(isOk));
}

const STARTUP_STATES = ['starting', 'running', 'failed'] as const;

/** Returns the only metric that an ensemble has before it runs. */
export function startupFamily(current: (typeof STARTUP_STATES)[number]): Family {
  return {
    name: 'vivarium_ensemble_startup',
    type: 'gauge',
    text: 'Whether monitoring of the ensemble is in this state.',
    samples: STARTUP_STATES.map((state) => ({ labels: { state }, value: Number(state === current) })),
  };
}

export interface MetricsDeps {
  readonly health: Pick<HealthEngine, 'list'>;
  readonly backups?: Pick<BackupService, 'lastVerifiedAtMs' | 'health'>;
  readonly eventLoopDelay: EventLoopDelay;
  readonly hub: StreamHub;
  readonly jobs: JobRunner;
  readonly requests: RequestMeter;
  readonly series: Pick<Series, 'supplemental' | 'incidents'>;
  readonly tapLag: () => TapLag | null;
  readonly viewModel: EnsembleViewModel;
}

/** Returns the metrics of one ensemble and of its dashboard. */
export function dashboardFamilies({
  backups,
  health,
  jobs,
  hub,
  requests,
  series,
  tapLag,
  viewModel,
}: MetricsDeps): Family[] {
  const lag = tapLag();
  const byState = new Map<string, number>();
  for (const { state } of jobs.list()) byState.set(state, (byState.get(state) ?? 0) + 1);
  return [
    startupFamily('running'),
    gauge('pages', 'Browser pages connected to the event stream.', hub.size),
    gauge('stream_changes', 'Changes published on the event stream.', hub.seq),
    {
      name: 'vivarium_jobs',
      type: 'gauge',
      text: 'Stored jobs, by state.',
      samples: [...byState].map(([state, value]) => ({ labels: { state }, value })),
    },
    {
      name: 'vivarium_tap_lag_seconds',
      type: 'gauge',
      text: 'How far the local copy of the tree lags behind the leader while the tap is connected.',
      samples: [{ value: lag === null ? null : Math.round(lag.ms) / 1_000 }],
    },
    ...requests.families(),
    ...ensembleFamilies(viewModel.view(), viewModel.elections),
    ...seriesFamilies(viewModel.current, series.supplemental),
    ...incidentFamilies(series.incidents()),
    ...healthFamilies(health.list(), hasQuorum(viewModel.current.verdict) !== null),
    ...(backups === undefined ? [] : backupFamilies(backups)),
  ];
}

function backupFamilies({ lastVerifiedAtMs, health }: NonNullable<MetricsDeps['backups']>): Family[] {
  const time = (name: string, text: string, ms: number | null | undefined): Family[] =>
    typeof ms === 'number' ? [gauge(`backup_${name}_timestamp_seconds`, text, ms / 1_000)] : [];
  return [
    ...time(
      'last_verified',
      'Time of the last verified backup; 0 if there is none.',
      lastVerifiedAtMs === null ? 0 : lastVerifiedAtMs,
    ),
    ...time(
      'transactions',
      'Time up to which transactions have been copied to backup storage.',
      health?.transactions?.copiedAtMs,
    ),
  ];
}

function gauge(name: string, text: string, value: number): Family {
  return { name: `vivarium_${name}`, type: 'gauge', text, samples: [{ value }] };
}
