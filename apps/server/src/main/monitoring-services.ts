import { addressOf } from '../auth/public-address.ts';
import { DemoRunner } from '../features/demo/demo-runner.ts';
import { EnsembleSummary } from '../health/ensemble-summary.ts';
import { type HealthOptions, openHealth } from '../health/open-health.ts';
import { EnsembleRecorder } from '../history/activity/record/ensemble-recorder.ts';
import type { EventLog } from '../history/activity/store/event-log.ts';
import { type BackupOptions, openBackups } from './backup-services.ts';
import type { EnsembleContext } from './context.ts';
import type { Core, CoreOptions } from './core-services.ts';
import { ensembleTitle } from './ensemble-title.ts';
import { type HistoryOptions, openHistory } from './history-services.ts';
import { openOverview } from './read-services.ts';

export type MonitoringOptions = CoreOptions & HistoryOptions & HealthOptions & BackupOptions;

/** Creates the services that watch an ensemble over time: health, alerts, history, backups and the Overview. */
export async function openMonitoring(
  { shared, context, eventLog, readers, deps }: Core,
  options: MonitoringOptions,
) {
  const { stack, source, hub, audit, aliases, connection, rules, wallMs } = context;
  const { name, team, sessions, viewModel, isServerStarting } = deps;
  const { watched, tag = null } = options;
  const notices = recordEnsemble(context, eventLog);
  const connectString = source.sandbox?.connectString ?? null;
  const demo = stack.use(new DemoRunner({ connectString, hub, audit, aliases, connection, wallMs }));
  const pageUrl = () => addressOf(deps);
  const backups = await openBackups(context, options, shared);
  const { alerts, ...checks } = await openHealth(
    { ...context, ...readers, demo, backups, pageUrl, isServerStarting },
    team === null ? options : { ...options, alerts: team.current().alerts ?? undefined },
  );
  const overview = await openOverview(context, readers, { health: checks.health, notices, eventLog });
  const history = await openHistory(context, options, readers, { sessions, eventLog, alerts }, backups);
  const title = ensembleTitle(context, shared, { name, title: options.title ?? watched.label, tag });
  const card = { name, title: title.current, tag: rules().tag, viewModel, wallMs, isServerStarting };
  const summary = stack.use(new EnsembleSummary({ ...readers, ...history, ...card, health: checks.health }));
  return { ...history, ...checks, ...overview, demo, backups, summary, title };
}

/** Stores what is observed of the members in the event log. */
function recordEnsemble({ stack, source }: EnsembleContext, log: EventLog): EnsembleRecorder {
  const { status } = source;
  const recorder = stack.use(new EnsembleRecorder(log));
  const record = (): void => recorder.update(status.viewModel.current);
  record();
  stack.defer(status.subscribe(record));
  return recorder;
}
