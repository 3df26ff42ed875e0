import type { LatencySummary, MemberView } from '@vivarium/engine';
import { fileDescriptorLimit, openFileDescriptors } from '@vivarium/platform';
import type { ConnectionCounters } from '../net/client-port.ts';
import type { GaugeOrCounter, Metric, SummaryMetric } from './metric.ts';

/** Connection, disk and timing statistics that are measured outside the engine. */
export interface HostCounts {
  readonly connections: ConnectionCounters;
  readonly bytesReceived: number;
  readonly connectionsDropped: number;
  readonly uptimeMs: number;
  readonly fsyncMs: LatencySummary;
  readonly snapshotMs: LatencySummary;
  /** Duration of recovery at startup: loading the snapshot and replaying the log. */
  readonly recoveryMs: number;
  readonly isDiskFull: boolean;
}

const NOT_COUNTED = { min: 0, max: 0, avg: 0, count: 0, sum: 0 } as const;

/**
 * Collects the metrics that Apache's server also has, under Apache's names. Latencies are in ms. Source: Apache's
 * ZooKeeperServer.registerMetrics and ServerMetrics.
 */
export function collectMetrics(view: MemberView, host: HostCounts): Metric[] {
  const { connections } = host;
  return [
    gauge('avg_latency', view.latencyMs.avg, true),
    gauge('max_latency', Math.round(view.latencyMs.max)),
    gauge('min_latency', Math.round(view.latencyMs.min)),
    gauge('packets_received', view.received),
    gauge('packets_sent', view.sent),
    gauge('num_alive_connections', view.connections + view.secureConnections),
    gauge('outstanding_requests', view.outstanding),
    gauge('uptime', host.uptimeMs),
    gauge('znode_count', view.nodeCount),
    gauge('watch_count', view.watchCount),
    gauge('ephemerals_count', view.ephemeralsCount),
    gauge('approximate_data_size', view.dataSizeBytes),
    gauge('global_sessions', view.globalSessions),
    gauge('local_sessions', 0),
    gauge('open_file_descriptor_count', openFileDescriptors()),
    gauge('max_file_descriptor_count', fileDescriptorLimit()),
    gauge('connection_drop_probability', 0, true),
    gauge('last_client_response_size', view.responseBytes.last),
    gauge('max_client_response_size', view.responseBytes.max),
    gauge('min_client_response_size', view.responseBytes.min),
    gauge('outstanding_tls_handshake', connections.outstandingHandshakes),
    gauge('auth_failed_count', view.authFailedCount),
    gauge('non_mtls_remote_conn_count', connections.plainRemote),
    gauge('non_mtls_local_conn_count', connections.plainLocal),
    counter('connection_request_count', view.connectionRequestCount),
    counter('connection_revalidate_count', view.resumeRequestCount ?? 0),
    counter('ensemble_auth_success', view.ensembleLogins?.succeeded ?? 0),
    counter('ensemble_auth_fail', view.ensembleLogins?.failed ?? 0),
    counter('ensemble_auth_skip', view.ensembleLogins?.skipped ?? 0),
    counter('connection_rejected', connections.rejected),
    counter('connection_drop_count', host.connectionsDropped),
    counter('bytes_received_count', host.bytesReceived),
    counter('stale_sessions_expired', view.staleSessionsExpired),
    counter('unsuccessful_handshake', connections.unsuccessfulHandshakes),
    counter('tls_handshake_exceeded', connections.handshakesExceeded),
    ...Object.entries(view.opCounts ?? {}).map(([name, count]) => counter(`op_count_${name}`, count)),
    ...Object.entries(view.ttlCounts ?? {}).map(([name, count]) => counter(`ttl_node_${name}_count`, count)),
    counter('digest_mismatches_count', 0),
    counter('unrecoverable_error_count', 0),
    // Apache has no `disk_full` metric. It is left out of `mntr`, which lists no metrics while the member is not
    // serving. `mntr` reports a full disk in a line of text instead.
    { ...gauge('disk_full', host.isDiskFull ? 1 : 0), forMonitor: false },
    { ...summary('readlatency', view.readLatency), isDetailed: true },
    { ...summary('updatelatency', view.updateLatency), isDetailed: true },
    summary('fsynctime', host.fsyncMs),
    summary('snapshottime', host.snapshotMs),
    summary('dbinittime', once(host.recoveryMs)),
    byNamespace('read_per_namespace', view, 'readBytes'),
    byNamespace('write_per_namespace', view, 'writtenBytes'),
  ];
}

/** Returns metrics of the process with the names that Prometheus client libraries use. Not part of `mntr`. */
export function processMetrics(lagMs: Pick<LatencySummary, 'avg' | 'max'>): Metric[] {
  const cpu = process.cpuUsage();
  const seconds = (name: string, type: 'gauge' | 'counter', value: number): GaugeOrCounter => ({
    type,
    name,
    value,
    forMonitor: false,
  });
  return [
    seconds('process_resident_memory_bytes', 'gauge', process.memoryUsage.rss()),
    seconds('process_cpu_seconds_total', 'counter', (cpu.user + cpu.system) / 1e6),
    seconds('process_start_time_seconds', 'gauge', performance.timeOrigin / 1000),
    seconds('process_open_fds', 'gauge', openFileDescriptors()),
    seconds('process_max_fds', 'gauge', fileDescriptorLimit()),
    seconds('nodejs_eventloop_lag_mean_seconds', 'gauge', lagMs.avg / 1000),
    seconds('nodejs_eventloop_lag_max_seconds', 'gauge', lagMs.max / 1000),
  ];
}

export function gauge(name: string, value: number, fraction = false): GaugeOrCounter {
  return { type: 'gauge', name, value, fraction, forMonitor: true };
}

export function counter(name: string, value: number): GaugeOrCounter {
  return { type: 'counter', name, value, forMonitor: true };
}

export function summary(name: string, value: LatencySummary): SummaryMetric {
  return { type: 'summary', name, value };
}

/** As in Apache, a namespace appears with its first read, or its first write. */
function byNamespace(
  name: string,
  { namespaces = [] }: MemberView,
  kind: 'readBytes' | 'writtenBytes',
): Metric {
  const counted = namespaces.filter((each) => each[kind].count > 0);
  return { type: 'summarySet', name, values: counted.map((each) => [each.name, each[kind]]) };
}

function once(ms: number): LatencySummary {
  return ms < 0 ? NOT_COUNTED : { min: ms, max: ms, avg: ms, count: 1, sum: ms };
}
