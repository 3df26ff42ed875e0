import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull, wallMs } from '../scalars.ts';
import { memberState, servingMode, stateReason } from './member-condition.ts';

/** Metrics of a member that are recorded as time series. The files on disk store them in this order. */
export const SERIES = [
  /** Average request latency in the last interval, ms. Before ZooKeeper 3.6: since the last statistics reset. */
  'latencyMs',
  /** How long the member took to answer the status poll, ms. */
  'answerMs',
  'outstanding',
  'connections',
  /** Average duration of the fsyncs and snapshots in the last interval, ms. */
  'fsyncMs',
  'snapshotMs',
  'openFiles',
  'openFilesMax',
  /** Number of transactions by which the member is behind the leader. */
  'lag',
  /** Pauses of the JVM, ms per minute. */
  'jvmPauseMs',
  /** Highest number of connections from one host, and the member's limit per host. */
  'busiestHost',
  'busiestHostMax',
  'packetsReceivedPerSecond',
  'packetsSentPerSecond',
  'znodes',
  'dataBytes',
  'watches',
  'ephemerals',
  'sessions',
  'writesPerSecond',
  'followersInSync',
  /** 1 while the member leads, otherwise 0. */
  'leads',
  'uptimeMs',
  'largestZnodeBytes',
] as const;
export type SeriesName = (typeof SERIES)[number];

/** A time as a URL parameter, in ms since 1970. */
const momentText = Type.String({ pattern: '^\\d{1,15}$' });

export const seriesQuery = Type.Object(
  {
    from: momentText,
    to: momentText,
    /** Maximum number of data points wanted; the server derives the length of a time step from it. Default: 360. */
    points: Type.Optional(Type.String({ pattern: '^[1-9]\\d{0,2}$' })),
  },
  noExtraKeys,
);

/** Values of a time series, one per time step; null where the member reported nothing. */
const points = Type.Array(orNull(Type.Number()));

/** A time in which a member stayed in one state. */
const stateSpan = Type.Object(
  { fromMs: wallMs, toMs: wallMs, state: memberState, reason: stateReason, mode: Type.Optional(servingMode) },
  noExtraKeys,
);
export type StateSpan = Static<typeof stateSpan>;

const memberSeries = Type.Object(
  {
    id: Type.Integer(),
    name: Type.String(),
    /** Indexes of the time steps in which the member was unresponsive for some time. */
    silent: Type.Array(Type.Integer()),
    /** The member's recorded states that overlap the time axis, oldest first. Unobserved times are gaps. */
    states: Type.Optional(Type.Array(stateSpan)),
    /**
     * Whether the member's `latencyMs` is that of each interval, not an average since the last statistics reset. Absent
     * while the member is not serving.
     */
    hasCurrentLatency: Type.Optional(Type.Boolean()),
    /** Average per time step, keyed by metric name. Metrics without any value are omitted. */
    averages: Type.Record(Type.String(), points),
    /** Maximum per time step, keyed by metric name. Omitted where the maxima equal the averages. */
    peaks: Type.Record(Type.String(), points),
  },
  noExtraKeys,
);
export type MemberSeries = Static<typeof memberSeries>;

export const seriesPage = Type.Object(
  {
    /** The time axis: start of the first step, length of each step, and number of steps. */
    fromMs: wallMs,
    stepMs: Type.Integer(),
    count: Type.Integer(),
    /** Start of the recording; null if nothing is recorded yet. */
    sinceMs: orNull(wallMs),
    /** The time between the latest polls, ms. If it exceeds a step, several steps share one poll's values. */
    polledEveryMs: Type.Optional(Type.Integer()),
    members: Type.Array(memberSeries),
  },
  noExtraKeys,
);
export type SeriesPage = Static<typeof seriesPage>;

/** Growth of a subtree. */
const subtreeGrowth = Type.Object(
  {
    path: Type.String(),
    nodes: Type.Integer(),
    nodesPerDay: Type.Number(),
    bytesPerDay: Type.Number(),
  },
  noExtraKeys,
);

/**
 * Growing subtrees, fastest first. `subtrees` is null if the dashboard has no local replica of the tree, or if the
 * sizes have not been sampled twice yet.
 */
export const growthView = Type.Object(
  { sinceMs: orNull(wallMs), subtrees: orNull(Type.Array(subtreeGrowth)) },
  noExtraKeys,
);
export type GrowthView = Static<typeof growthView>;
