import { type EnsembleView, isDropped } from '@vivarium/timeline';
import { type StatusReport, statusReportOf } from '../health/report/status-report.ts';
import { connectedEnsemble } from '../source/connection/connected-ensemble.ts';
import type { EnsembleClients } from '../source/connection/ensemble-clients.ts';
import { checkServer } from '../source/connection/server-check.ts';
import { observeOnce } from '../source/ensemble/observe-once.ts';
import type { DashboardOptions } from './dashboard-options.ts';

const TLS_ADVICE =
  'This port requires TLS. Configure TLS with --connect-config FILE, or choose a port without TLS.';

/**
 * Runs `vivarium status`. Of the options of `vivarium up`, those that describe the connection apply.
 * @throws TypeError without a connection, ConfigError for an invalid file
 */
export async function runStatus(options: DashboardOptions): Promise<StatusReport> {
  const external = await connectedEnsemble(options, (warning) => options.print?.(`Warning: ${warning}`));
  if (external === null) throw new TypeError('connect or connectConfig is required');
  const observed = await observeOnce(external.clients);
  const isKube = external.clients.tunnel?.kind === 'kube';
  let report = statusReportOf(observed, observed.spareAddresses, !isKube);
  if (await requiresTls(external.clients, observed)) report = { ...report, advice: [TLS_ADVICE] };
  return isKube ? withPodNames(report) : report;
}

/** A TLS port ignores or drops a four-letter command, so it looks like a frozen server until it is checked. */
async function requiresTls(clients: EnsembleClients, { members }: EnsembleView): Promise<boolean> {
  const suspect = members.findIndex(
    ({ failure }) => failure?.reason.code === 'noAnswer' || isDropped(failure),
  );
  const server = clients.servers[suspect];
  if (server === undefined || clients.login.tls !== undefined || members.some(({ zxid }) => zxid !== null))
    return false;
  return (await checkServer(clients, server, false)).at(-1)?.problem?.kind === 'wantsTls';
}

/** Calls members as kubectl does, because their addresses work only inside the cluster. */
function withPodNames(report: StatusReport): StatusReport {
  const shorten = (text: string): string => text.replace(/(?:\.[\w-]+)+\.svc[\w.-]*:\d+/g, '');
  const members = report.members.map((row) => ({
    ...row,
    name: shorten(row.name),
    cause: row.cause && shorten(row.cause),
  }));
  return { ...report, summary: shorten(report.summary), members };
}
