import { keeperReleaseOf, type SeriesName } from '@vivarium/contract';
import { type EnsembleView, type MemberView, servesClients } from '@vivarium/timeline';
import type { IncidentFigures } from '../../history/series/incident-totals.ts';
import type { SampleValues } from '../../history/series/member-sample.ts';
import type { Series } from '../../history/series/open-series.ts';
import { memberLabels } from './ensemble-families.ts';
import type { Family } from './prometheus.ts';

type Value = number | null | undefined;

/** A metric below `vivarium_member_`. It is a counter if its name ends in `_total`. */
type MemberMetric = readonly [
  name: string,
  text: string,
  read: (member: MemberView, supplemental: SampleValues, epoch: number) => Value,
];

/** The series that `ensembleFamilies` exports. */
type StatusSeries = 'outstanding' | 'connections' | 'lag' | 'znodes' | 'leads';

const ZXIDS_PER_EPOCH = 2 ** 32;

const toSeconds = (ms: Value): number | null => (typeof ms === 'number' ? ms / 1_000 : null);

/** A follower keeps the zxid of an earlier epoch until the next write. ClickHouse Keeper also gives pings a zxid. */
function countWrites(member: MemberView, epoch: number): number | null {
  const { zxid } = member;
  if (zxid === null || zxid < epoch * ZXIDS_PER_EPOCH || keeperReleaseOf([member]) !== null) return null;
  return zxid % ZXIDS_PER_EPOCH;
}

/** Maps each recorded series to its metrics. Rates and averages are exported as the counters behind them. */
const METRICS: Readonly<Record<Exclude<SeriesName, StatusSeries>, readonly MemberMetric[]>> = {
  packetsReceivedPerSecond: [
    [
      'received_packets_total',
      'Requests received from clients, including pings.',
      ({ received }) => received,
    ],
  ],
  packetsSentPerSecond: [
    ['sent_packets_total', 'Responses and notifications sent to clients.', ({ sent }) => sent],
  ],
  writesPerSecond: [
    [
      'writes_total',
      'Transactions that the member has applied in the current epoch.',
      (member, _more, epoch) => countWrites(member, epoch),
    ],
  ],
  latencyMs: [
    [
      'requests_total',
      'Reads and writes that the member has timed.',
      ({ figures }) => figures?.requests?.count,
    ],
    [
      'request_seconds_total',
      'Total latency of the timed reads and writes.',
      ({ figures }) => toSeconds(figures?.requests?.sumMs),
    ],
  ],
  fsyncMs: [
    ['fsyncs_total', 'Syncs of the transaction log to disk.', ({ figures }) => figures?.fsyncs?.count],
    [
      'fsync_seconds_total',
      'Time spent syncing the transaction log.',
      ({ figures }) => toSeconds(figures?.fsyncs?.sumMs),
    ],
  ],
  snapshotMs: [
    ['snapshots_total', 'Snapshots written.', ({ figures }) => figures?.snapshots?.count],
    [
      'snapshot_seconds_total',
      'Time spent writing snapshots.',
      ({ figures }) => toSeconds(figures?.snapshots?.sumMs),
    ],
  ],
  jvmPauseMs: [
    [
      'jvm_pause_seconds_total',
      'Time for which the JVM was paused, or else spent on garbage collection.',
      ({ figures }) => toSeconds(figures?.pauses?.sumMs),
    ],
  ],
  answerMs: [
    ['response_seconds', 'Response time of the last status poll.', ({ answerMs }) => toSeconds(answerMs)],
  ],
  dataBytes: [
    [
      'data_bytes',
      'Approximate size of the data.',
      ({ figures }, more) => figures?.dataBytes ?? more.dataBytes,
    ],
  ],
  ephemerals: [
    ['ephemeral_znodes', 'Ephemeral znodes.', ({ figures }, more) => figures?.ephemerals ?? more.ephemerals],
  ],
  sessions: [
    ['sessions', 'Sessions in the whole ensemble, as the member counts them.', ({ sessions }) => sessions],
  ],
  watches: [['watches', 'Watches set on the member.', ({ figures }) => figures?.watches]],
  openFiles: [['open_files', 'Open file descriptors.', ({ figures }) => figures?.openFiles]],
  openFilesMax: [
    ['max_open_files', 'Limit of open file descriptors.', ({ figures }) => figures?.openFilesMax],
  ],
  followersInSync: [
    [
      'synced_followers',
      'Voting followers that are in sync with the leader.',
      ({ mode, figures }) => (mode === 'leader' ? figures?.followersInSync : null),
    ],
  ],
  uptimeMs: [['uptime_seconds', 'Uptime reported by the member.', ({ uptimeMs }) => toSeconds(uptimeMs)]],
  largestZnodeBytes: [
    ['largest_znode_bytes', 'Size of the largest znode.', (_member, more) => more.largestZnodeBytes],
  ],
  busiestHost: [
    ['busiest_host_connections', 'Most connections from one host.', (_member, more) => more.busiestHost],
  ],
  busiestHostMax: [
    ['max_host_connections', 'Limit of connections from one host.', (_member, more) => more.busiestHostMax],
  ],
};
const MEMBER_METRICS = Object.values(METRICS).flat();

/** Returns what the Metrics page charts, for the members that are serving. The values of the others are stale. */
export function seriesFamilies(
  { members, epoch }: Pick<EnsembleView, 'members' | 'epoch'>,
  supplemental: Series['supplemental'],
): Family[] {
  const serving = members
    .filter((member) => servesClients(member) && member.failure === null)
    .map((member) => ({
      member,
      labels: memberLabels(member),
      more: supplemental(member.id, member.mode === 'leader'),
    }));
  return MEMBER_METRICS.map(([name, text, read]) => ({
    name: `vivarium_member_${name}`,
    type: name.endsWith('_total') ? 'counter' : 'gauge',
    text,
    samples: serving.map(({ member, labels, more }) => ({
      labels,
      value: read(member, more, epoch ?? 0) ?? null,
    })),
  }));
}

export function incidentFamilies({ downtimeMs, expiredSessions, lastFailoverMs }: IncidentFigures): Family[] {
  return [
    {
      name: 'vivarium_write_downtime_seconds_total',
      type: 'counter',
      text: 'Recorded time in which the ensemble could not acknowledge writes.',
      samples: [{ value: toSeconds(downtimeMs) }],
    },
    {
      name: 'vivarium_expired_sessions_total',
      type: 'counter',
      text: 'Recorded expirations of sessions, without those of Vivarium.',
      samples: [{ value: expiredSessions }],
    },
    {
      name: 'vivarium_last_failover_timestamp_seconds',
      type: 'gauge',
      text: 'Start of the last recorded failover.',
      samples: [{ value: toSeconds(lastFailoverMs) }],
    },
  ];
}
