import { type ConnectionProblem, describeProblem, enProblems, type StatusReport } from '@vivarium/contract';
import { englishReason } from '@vivarium/timeline';
import { SerialQueue } from '../../base/serial-queue.ts';
import { connectedEnsemble } from '../../source/connection/connected-ensemble.ts';
import type { CommandConnection } from '../../source/connection/connection-description.ts';
import { diagnoseServer, SERVERS_MAX } from '../../source/connection/diagnose.ts';
import type { EnsembleClients } from '../../source/connection/ensemble-clients.ts';
import { shortenPodNames } from '../../source/ensemble/members/pod-names.ts';
import { type ObservedOnce, observeOnce } from '../../source/ensemble/observe-once.ts';
import { statusReportOf } from './status-report.ts';

const SHARED_ADVICE = 'To see each member, list their addresses. In Kubernetes, use --kube NAMESPACE/NAME.';
const MISSING_PODS_ADVICE =
  'To see the other members, use --kube with a Service that selects the pods of all members.';

/**
 * Runs `vivarium status`.
 * @throws TypeError without a connection, ConfigError for an invalid file
 */
export async function runStatus(options: CommandConnection): Promise<StatusReport> {
  const external = await connectedEnsemble(options, (warning) => options.print?.(`Warning: ${warning}`));
  if (external === null) throw new TypeError('connect or connectConfig is required');
  return readStatus(external.clients, false);
}

/** Returns a function that polls a dashboard's members anew. Callers that arrive during a poll share the next one. */
export function statusReader(clients: EnsembleClients): () => Promise<StatusReport> {
  const queue = new SerialQueue();
  let next: Promise<StatusReport> | null = null;
  return () =>
    (next ??= queue.run(async () => {
      next = null;
      return readStatus(clients.below(clients.chroot), true);
    }));
}

async function readStatus(clients: EnsembleClients, isShared: boolean): Promise<StatusReport> {
  const observed = await observeOnce(clients, isShared);
  const isKube = clients.tunnel?.kind === 'kube';
  const report = await withDiagnosis(
    statusReportOf(observed, observed.spareAddresses, !isKube),
    observed,
    clients,
  );
  if (!isKube)
    return observed.members.some((member) => member.isShared) ? withAdvice(report, [SHARED_ADVICE]) : report;
  const lacksPods =
    observed.members.length > clients.servers.length &&
    observed.members.some(({ isPolled }) => isPolled === false);
  return withPodNames(withAdvice(report, lacksPods ? [MISSING_PODS_ADVICE] : []));
}

/** Adds why the login failed, or why no member responds. A poll alone cannot tell a TLS port from a frozen server. */
async function withDiagnosis(
  report: StatusReport,
  { members, loginProblem }: ObservedOnce,
  clients: EnsembleClients,
): Promise<StatusReport> {
  const describe = (problem: ConnectionProblem) =>
    describeProblem(enProblems, problem, {
      server: problem.server,
      place: clients.configuredIn,
      explain: englishReason,
    });
  if (loginProblem) {
    const { cause, fix } = describe(loginProblem);
    return withAdvice(report, [`${cause} ${fix}`]);
  }
  if (
    members.some(
      ({ zxid, failure }) =>
        zxid !== null || failure?.kind === 'not-serving' || failure?.kind === 'not-whitelisted',
    )
  )
    return report;
  const servers = clients.servers.slice(0, SERVERS_MAX);
  const problems = await Promise.all(servers.map((server) => diagnoseServer(clients, server)));
  const diagnoses = new Map(
    problems.flatMap((problem) => (problem === null ? [] : [[problem.server, describe(problem)]])),
  );
  const rows = report.members.map((row, index) => {
    const diagnosis = diagnoses.get(members[index]?.address ?? '');
    return diagnosis === undefined ? row : { ...row, cause: diagnosis.cause };
  });
  return withAdvice({ ...report, members: rows }, [...new Set(diagnoses.values().map(({ fix }) => fix))]);
}

function withAdvice(report: StatusReport, advice: readonly string[]): StatusReport {
  return advice.length === 0 ? report : { ...report, advice: [...advice, ...(report.advice ?? [])] };
}

/** Calls members as kubectl does, because their addresses work only inside the cluster. */
function withPodNames(report: StatusReport): StatusReport {
  const members = report.members.map((row) => ({
    ...row,
    name: shortenPodNames(row.name),
    cause: row.cause && shortenPodNames(row.cause),
  }));
  return { ...report, summary: shortenPodNames(report.summary), members };
}
