import type { Scene } from './scene.ts';

/** One incident: how to stage it, and what `vivarium doctor` must find. */
export interface Drill {
  readonly name: string;
  readonly cause: string;
  /** Id of the rule that must report the incident; null if nothing is wrong. */
  readonly rule: string | null;
  /** Other rules that name the same cause from another signal. */
  readonly alsoNamedBy?: readonly string[];
  /** Rules that may report consequences. Any other finding of level now or soon is false. */
  readonly consequences?: readonly string[];
  /** True if only a server's log names the cause or its subject. */
  readonly needsLog?: boolean;
  /** Number of servers. Default: 1. */
  readonly members?: number;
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
}
