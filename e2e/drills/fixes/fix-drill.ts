import type { Drill } from '../drill.ts';
import type { Following } from '../follow-steps.ts';
import type { Scene } from '../scene.ts';

/** An incident whose fix is carried out as `vivarium doctor` prints it. */
export interface FixDrill extends Following {
  readonly name: string;
  /** Id of the rule whose steps are followed. */
  readonly rule?: string;
  /** Set if several things are wrong. The steps of the first finding that has any are followed, until none is left. */
  readonly isStaged?: boolean;
  /** The name of an incident of the catalogue, or an incident that only this drill needs. */
  readonly drill: string | Pick<Drill, 'members' | 'stage'>;
  /** The key of the finding, as words in its text, if the rule reports several things. */
  readonly about?: RegExp;
  /** Releases besides the latest on which the steps, or the facts that they use, differ. */
  readonly alsoOn?: readonly string[];
  /** How long each `doctor` watches, if the rule needs more than a few seconds. */
  readonly seconds?: number;
  /** Set if the plan may end at `vivarium open`. Every acknowledged write must then be in a member's files. */
  readonly mayStop?: boolean;
  /** Ids of the members that have a writer before the fix. Default: all. */
  readonly writersAt?: readonly number[];
  /** Rules that may still raise an alarm after the fix, because they remember the incident. */
  readonly lingering?: readonly string[];
  /** Checks more than health and writes after the fix. */
  verify?(scene: Scene): unknown;
}
