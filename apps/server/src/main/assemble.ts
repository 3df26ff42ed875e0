import { TXN_BUCKETS_KEPT } from '@vivarium/contract';
import type { CloseStack } from '@vivarium/platform';
import type { HealthEngine } from '../health/engine/engine.ts';
import { statusReader } from '../health/report/read-status.ts';
import { RequestMeter } from '../http/metrics/request-meter.ts';
import { capabilitiesOf } from '../source/source.ts';
import type { PageState } from '../stream/hub.ts';
import type { GuardedWrites } from '../writes/guard/guarded-writes.ts';
import type { JobRunner } from '../writes/jobs/job-runner.ts';
import { ShellSessions } from '../writes/shell/shell-sessions.ts';
import type { EnsembleContext } from './context.ts';
import { openCore } from './core-services.ts';
import { type MonitoringOptions, openMonitoring } from './monitoring-services.ts';
import type { SharedServices } from './shared.ts';
import { openJobs } from './write-services.ts';

/** The services of one ensemble's dashboard. */
export type Services = Awaited<ReturnType<typeof assembleServices>>;

/** Creates all services of one ensemble's dashboard, and adds those that must be closed to `stack`. */
export async function assembleServices(
  options: MonitoringOptions,
  shared: SharedServices,
  stack: CloseStack,
) {
  const core = await openCore(options, shared, stack);
  const monitoring = await openMonitoring(core, options);
  const deps = { ...core.deps, ...monitoring, ...(await openJobs(core, monitoring)) };
  return {
    ...deps,
    pageState: pageStateReader(core.context, shared, deps),
    shells: stack.use(new ShellSessions(deps)),
    readStatus: statusReader(deps.clients),
    requests: new RequestMeter(),
  };
}

/** Returns a function that gives the state which a page gets when it connects. */
function pageStateReader(
  context: EnsembleContext,
  shared: SharedServices,
  { jobs, writes, health }: { jobs: JobRunner; writes: GuardedWrites; health: HealthEngine },
): () => PageState {
  const { status } = context.source;
  const fileProblems = followFileProblems(context, shared);
  return () => ({
    ensemble: { ...status.viewModel.view(), capabilities: capabilitiesOf(context.source) },
    txnBuckets: status.viewModel.txnBuckets(TXN_BUCKETS_KEPT),
    jobs: jobs.list(),
    guard: writes.safeMode.view,
    dataSources: status.dataSources(),
    fileProblems: fileProblems(),
    health: health.state,
  });
}

/** Sends pages each new notice about a stored file. Returns a function that lists those of this ensemble. */
function followFileProblems({ stack, hub, state }: EnsembleContext, { fileNotices }: SharedServices) {
  const list = () => fileNotices.shownAt(state.dir);
  stack.defer(fileNotices.follow(() => hub.publish({ kind: 'fileProblems', fileProblems: list() })));
  return list;
}
