import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { snapshotFiles } from '@vivarium/engine';
import type { ZooConfig } from '../config/zoo-config.ts';
import { JavaDouble } from '../four-letter-words/java-text.ts';
import { storageFolders } from '../storage/data-directory.ts';
import { FULL_VERSION } from '../version.ts';
import type { AdminContext } from './admin-commands.ts';
import type { AdminJsonObject } from './json-text.ts';

export function configuration({ config, clientPort }: AdminContext): AdminJsonObject {
  const { member } = config;
  return {
    client_port: clientPort,
    data_dir: `${config.dataDir}/version-2`,
    data_log_dir: `${config.dataLogDir}/version-2`,
    tick_time: member.tickTimeMs,
    max_client_cnxns: config.maxClientCnxns,
    min_session_timeout: member.minSessionTimeoutMs,
    max_session_timeout: member.maxSessionTimeoutMs,
    // Apache reports id 0 for a standalone server, here and in the four-letter command `conf`.
    server_id: config.ensemble?.sid ?? 0,
    client_port_listen_backlog: config.listenBacklog,
  };
}

export function serverStats(context: AdminContext): AdminJsonObject {
  const view = context.member.view();
  const { data, log } = context.directorySizes();
  const metrics = context.metrics();
  const gauge = (wanted: string): number => {
    const metric = metrics.find(({ name }) => name === wanted);
    return metric?.type === 'gauge' ? Math.round(metric.value) : 0;
  };
  const responses = bufferSizes(view.responseBytes);
  const proposals = context.quorum()?.leading?.proposalBytes;
  return {
    version: FULL_VERSION,
    read_only: view.mode === 'read-only',
    server_stats: {
      packets_sent: view.sent,
      packets_received: view.received,
      fsync_threshold_exceed_count: context.slowFsyncs(),
      client_response_stats: responses,
      data_dir_size: data,
      log_dir_size: log,
      provider_null: false,
      last_processed_zxid: view.zxid,
      outstanding_requests: view.outstanding,
      server_state: view.mode,
      avg_latency: new JavaDouble(view.latencyMs.avg),
      max_latency: Math.round(view.latencyMs.max),
      min_latency: Math.round(view.latencyMs.min),
      num_alive_client_connections: view.connections,
      uptime: gauge('uptime'),
      auth_failed_count: view.authFailedCount,
      non_mtlsremote_conn_count: gauge('non_mtls_remote_conn_count'),
      non_mtlslocal_conn_count: gauge('non_mtls_local_conn_count'),
    },
    client_response: responses,
    ...(proposals === undefined ? {} : { proposal_stats: bufferSizes(proposals) }),
    node_count: view.nodeCount,
  };
}

function bufferSizes({ last, min, max }: { last: number; min: number; max: number }): AdminJsonObject {
  return { last_buffer_size: last, min_buffer_size: min, max_buffer_size: max };
}

/** Returns the zxid of the newest snapshot on disk and its time in seconds. Both are -1 if there is no snapshot. */
export function lastSnapshot(config: ZooConfig): AdminJsonObject {
  const { snapshotDirectory } = storageFolders(config.dataDir, config.dataLogDir);
  const newest = snapshotFiles(readdirSync(snapshotDirectory)).at(-1);
  const stats =
    newest === undefined
      ? undefined
      : statSync(join(snapshotDirectory, newest.name), { throwIfNoEntry: false });
  if (newest === undefined || stats === undefined) return { zxid: 'f'.repeat(16), timestamp: -1 };
  return { zxid: newest.zxid.toString(16), timestamp: Math.floor(stats.mtimeMs / 1000) };
}
