/** Count and total duration of an operation, such as fsync, since the member started or its statistics were reset. */
export interface TimedCount {
  readonly count: number;
  readonly sumMs: number;
}

/**
 * Metrics that only `mntr` provides. A field is absent if the member does not report it. The object travels whole from
 * `monitorFigures` to the view, and its plain numbers on to the page.
 */
export interface MonitorFigures {
  /** When these metrics were read, by the same clock as the event's `atMs`. */
  readonly atMs: number;
  /** When the member's process first served, by the wall clock; absent if an election has hidden that. */
  readonly startedMs?: number;
  readonly dataBytes?: number;
  readonly watches?: number;
  readonly ephemerals?: number;
  readonly openFiles?: number;
  readonly openFilesMax?: number;
  /** Present only while the member is the leader. */
  readonly followersInSync?: number;
  readonly requests?: TimedCount;
  readonly fsyncs?: TimedCount;
  readonly snapshots?: TimedCount;
  /** JVM pauses, or garbage collections if the member does not count pauses. */
  readonly pauses?: TimedCount;
  /** `election_time`: from the start of an election until the member knew its leader. */
  readonly elections?: TimedCount;
  /** `unavailable_time`: from the end of the member's role until it served again. */
  readonly unavailable?: TimedCount;
  /** `follower_sync_time`: synchronizations with a leader. */
  readonly syncs?: TimedCount;
}

/** Durations that a member measured itself in one election, ms. A field is absent if the member did not publish it. */
export interface LaneFigures {
  readonly electionMs?: number;
  readonly unavailableMs?: number;
  readonly syncMs?: number;
}
