import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadAlerts } from '@vivarium/config';
import { CloseStack } from '@vivarium/platform';
import { NO_BACKUPS } from '../backups/backup-settings.ts';
import { type CheckUpOptions, checkUp } from '../health/report/check-up.ts';
import { type Report, reportOf } from '../health/report/report.ts';
import { KNOWN_RULES } from '../health/rule-settings.ts';
import { connectedEnsemble, withWatch } from '../source/connection/connected-ensemble.ts';
import type { DashboardOptions } from './dashboard-options.ts';
import { openConnected } from './open-connected.ts';
import { DashboardServer } from './server.ts';

/** Interval of the status poll, ms. Every fourth poll sends `mntr`, so a short run has rates too. */
const POLL_MS = 1_000;

/** Of the options of `vivarium up`, those that describe the connection apply, and the limits in `alertsFile`. */
export type DoctorOptions = DashboardOptions & CheckUpOptions;

/**
 * Runs `vivarium doctor`: the services of a dashboard without its port, in a temporary folder. It sends no alerts
 * and makes no backups.
 * @throws TypeError without a connection, ConfigError for an invalid file, AbortError
 */
export async function runDoctor(options: DoctorOptions): Promise<Report> {
  const { alertsFile, forMs, print = () => undefined } = options;
  const external = await connectedEnsemble(options, (warning) => print(`Warning: ${warning}`));
  if (external === null) throw new TypeError('connect or connectConfig is required');
  const declared = alertsFile === undefined ? null : await loadAlerts(alertsFile, KNOWN_RULES);
  const alerts = { to: [], rules: declared?.rules ?? null };
  const log = (): void => undefined;
  return CloseStack.run(async (stack) => {
    const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-doctor-'));
    stack.defer(() => rm(dataDir, { recursive: true, force: true, maxRetries: 3 }));
    const server = stack.use(await DashboardServer.open({ dataDir, log }));
    const page = {
      ...options,
      dataDir,
      alerts,
      declaredBackups: NO_BACKUPS,
      checkUpMs: forMs,
      print: log,
      log,
    };
    const { deps } = await openConnected(server, withWatch(external, { pollMs: POLL_MS }), page);
    return reportOf(await checkUp(deps.health, options), external.label, 'en');
  });
}
