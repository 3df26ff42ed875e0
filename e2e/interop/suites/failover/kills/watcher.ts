import type { Browser } from '@playwright/test';
import type { EnsembleMember } from '../../../../harness/index.ts';
import type { Leaderless } from '../../../../harness/leader-meter.ts';
import type { SuiteReport } from '../../../report.ts';
import type { Truth } from './truth.ts';

export type Stage = 'at rest' | 'with the leader killed' | 'with one member left';

export interface Kill {
  readonly killed: EnsembleMember;
  /** The value of `performance.now()` shortly before the kill. */
  readonly beforeMs: number;
  /** The outage that a loop of `srvr` saw; null unless the set-up measures it. */
  readonly measured: Leaderless | null;
}

/** A settled state of the ensemble, in which the watchers are checked. */
export interface Moment extends Truth, Pick<SuiteReport, 'check' | 'note'> {
  readonly stage: Stage;
  /** The kill that has led to this state, if any. */
  readonly kill: Kill | null;
}

/** One way to observe an ensemble. All watchers of a set-up see the same kills. */
export interface Watcher {
  readonly name: string;
  /** Checks what was observed. It runs before any `checkWriting`, because a write shows the new epoch to the followers. */
  checkObserved(moment: Moment): Promise<void>;
  /** Runs the checks that write, while no other watcher does. */
  checkWriting(moment: Moment): Promise<void>;
  close(): Promise<void>;
}

export type OpenWatcher = (start: Truth, browser: Browser) => Promise<Watcher>;
