import type { Stage } from './release-stages.mjs';

export interface Unit {
  readonly stage: Stage;
  readonly seed: number;
}

/** One run of one unit. */
export interface Result {
  readonly stage: string;
  /** A result without this field is that of a long form. */
  readonly isGate?: boolean;
  readonly seed: number;
  readonly commit: string;
  readonly seconds: number;
  readonly code: number;
}

/** Returns the last run of each unit that has not passed since it failed. */
export function failuresOf(stage: Stage, results: readonly Result[]): Result[];
export function isComplete(stage: Stage, results: readonly Result[]): boolean;
export function openUnits(stages: readonly Stage[], results: readonly Result[]): Unit[];
export function describeGate(
  stages: readonly Stage[],
  results: readonly Result[],
  commit: string,
  title?: string,
): string;
export function describeStage(stage: Stage, results: readonly Result[]): string[];
