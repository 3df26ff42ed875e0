import type { AttentionItem } from '@vivarium/contract';

/** Looks for one kind of problem. */
export interface Check {
  /** Time between two runs, ms. */
  readonly everyMs: number;
  /**
   * Whether the check runs only while a browser shows its result. This is true for checks that send requests to the
   * ensemble. Other checks run all the time, so that they can measure how long a problem has lasted.
   */
  needsPage(): boolean;
  /** Returns the problems found. @throws read errors; the caller then keeps the previous result for a while */
  run(nowMs: number): Promise<readonly AttentionItem[]>;
  /** Drops znode data that the check has kept between its runs. */
  forgetValues?(): void;
}
