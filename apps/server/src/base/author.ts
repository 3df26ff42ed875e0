import type { WriteGuard } from '@vivarium/contract';
import type { Principal } from './principal.ts';

/** The user who makes a write, with their rights and confirmations. Used to check the write and to audit it. */
export interface Author extends Principal {
  readonly from: string;
  readonly guard?: WriteGuard | undefined;
  /** Id of the job that writes on this author's behalf. The job continues after the author has signed out. */
  readonly job?: string;
  /** Tells that job when it reads or compares a masked value. */
  readonly onMaskedUse?: () => void;
  /** If this write is part of an undo, the id of the job or write that is being undone. */
  readonly undoes?: string;
  /** Set only by `JobRunner.rehearse`, which writes nothing and so needs no unlock or reason. */
  readonly isRehearsing?: true;
}
