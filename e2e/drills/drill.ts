import type { DoctorReport } from './doctor.ts';
import type { Scene } from './scene.ts';

/** One incident: how to stage it, and what `vivarium doctor` must find. */
export interface Drill {
  readonly name: string;
  readonly cause: string;
  /** Id of the rule that must report the incident; null if nothing is wrong. */
  readonly rule: string | null;
  /**
   * Words of which the finding's text or evidence must contain one, in any case. The subject alone proves little: it is
   * also in "a member is down". Empty if nothing is wrong.
   */
  readonly says: readonly string[];
  /** Words of which the finding's fix must contain one, if the cause is only named by the right fix. */
  readonly advises?: readonly string[];
  /** Other rules that name the same cause from another signal. */
  readonly alsoNamedBy?: readonly string[];
  /**
   * Rules that may report consequences, by their id. `says` allows only the findings with these words in their
   * text. Any other finding of level now or soon is false.
   */
  readonly consequences?: readonly (string | { readonly rule: string; readonly says: string })[];
  /** True if only a server's log names the cause or its subject. */
  readonly needsLog?: boolean;
  /** True if the finding is only advice without a server's log. The drill's dashboard reads none. */
  readonly isAdviceWithoutLog?: boolean;
  /** True if the dashboard finds it by itself only with `hash`, and otherwise after "Check now". */
  readonly needsHash?: boolean;
  /** Number of servers. Default: 1. */
  readonly members?: number;
  /** Shortest time for which `doctor` must watch, in seconds, if the incident needs time to show. */
  readonly secondsMin?: number;
  /** True if `doctor` runs without `--for`, and so decides itself how long it waits. */
  readonly setsNoTime?: boolean;
  /** Returns what else is wrong with a report. */
  readonly problemsIn?: (report: DoctorReport) => string[];
  /** Starts servers and clients, and resolves once the incident is under way or ready to strike. */
  stage(scene: Scene): Promise<Staged>;
}

export interface Staged {
  /** The subjects that the findings must name: members as `host:port`, clients by address, znodes by path. */
  readonly subjects: readonly string[];
  /** Causes an incident that only shows to somebody who was already watching. */
  readonly strike?: () => Promise<unknown>;
  /** Connection flags of `up` and `doctor`. Default: `--connect` with all members. */
  readonly connection?: readonly string[];
  /** Returns the findings of the workload's own dashboard. A soak fails at any of them, also at advice. */
  readonly ownFindings?: () => Promise<readonly string[]>;
}
