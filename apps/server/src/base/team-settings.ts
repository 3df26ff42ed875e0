import type { DeclaredTeam } from '@vivarium/config';

/** The safeguards that an entry gets from the other entries for the same ensemble. Paths are relative to its chroot. */
export interface TwinGuards {
  /** The names of those entries. */
  readonly names: readonly string[];
  readonly mask: readonly string[];
  readonly protect: readonly string[];
  /** The setting that locks it unless it has `writes.mode`, such as `tag: PROD on payments`; null if there is none. */
  readonly lock: string | null;
}

export const NO_TWINS: TwinGuards = { names: [], mask: [], protect: [], lock: null };

/** The team's configuration file, which is reloaded while the server runs. */
export interface TeamSettings {
  /** Returns the last valid configuration. */
  readonly current: () => DeclaredTeam;
  /** The error that keeps the file's current content from being applied; null or missing if it is valid. */
  readonly fault?: string | null;
  /** Probable mistakes in the configuration that is in force. */
  readonly warnings?: readonly string[];
  /** The result for an entry stays the same object until the listeners of `onChange` are called. */
  readonly twinGuardsOf?: (name: string) => TwinGuards | undefined;
  /** Calls the listener after each change. */
  readonly onChange: (listener: (team: DeclaredTeam) => void) => void;
  /** Calls the listener when a changed file was rejected. */
  readonly onFault?: (listener: () => void) => void;
}
