interface Run {
  readonly seed: number;
  readonly members: 1 | 3 | 5;
  readonly observers: number;
  readonly minutes: number;
  readonly reconfig?: boolean;
  readonly handOver?: boolean;
}

export const FIXED_ORIGIN: string;
export const REGRESSIONS: readonly Run[];
export function derivedRun(origin: string, index: number): Run;
