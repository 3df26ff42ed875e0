/** A stage of release-stages.mjs. */
export interface Stage {
  readonly name: string;
  readonly units: number;
  readonly counts: Readonly<Record<string, number>>;
  arguments(seed: number): readonly string[];
  environment?(seed: number): Readonly<Record<string, string>>;
}

/** One run of one unit. */
export interface Result {
  readonly stage: string;
  readonly seed: number;
  readonly commit: string;
  readonly seconds: number;
  readonly code: number;
}

/** Returns the last run of each unit that has not passed since it failed. */
export function failuresOf(stage: Stage, results: readonly Result[]): Result[];
export function isComplete(stage: Stage, results: readonly Result[]): boolean;
export function nextStage(stages: readonly Stage[], results: readonly Result[]): Stage | undefined;
export function describeStage(stage: Stage, results: readonly Result[]): string[];
