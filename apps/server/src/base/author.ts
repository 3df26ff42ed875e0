import type { WriteGuard } from '@vivarium/contract';
import type { Principal } from './principal.ts';

/** The user who makes a write, with their rights and confirmations. Used to check the write and to audit it. */
export interface Author extends Principal {
  readonly from: string;
  readonly guard?: WriteGuard | undefined;
  /** The members whose unknown size limit the user has accepted. Undefined for a script, which is only warned. */
  readonly confirmedMembers?: readonly string[] | undefined;
  /** Id of the job that writes on this author's behalf. The job continues after the author has signed out. */
  readonly job?: string;
  /** If this write is part of an undo, the id of the job or write that is being undone. */
  readonly undoes?: string;
}
