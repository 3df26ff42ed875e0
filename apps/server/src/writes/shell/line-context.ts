import type { AclView, Fault, ShellConsent, ShellQuestion, UndoOffer } from '@vivarium/contract';
import type { Author } from '../../base/author.ts';
import { unconfirmed } from '../../base/faults.ts';
import { missingConfirmations } from '../guard/confirmations.ts';
import type { GuardedWrites } from '../guard/guarded-writes.ts';
import type { JobRunner } from '../jobs/job-runner.ts';
import type { ShellWriters } from './session-opener.ts';

/** A version that no znode has, unless it was written two billion times. */
export const UNREACHED_VERSION = 2 ** 31 - 1;

/** The dependencies of the writes of one shell line, and the place for their undo and their job. */
export interface LineContext {
  readonly writes: GuardedWrites;
  readonly jobs: JobRunner;
  readonly session: ShellWriters;
  readonly author: Author;
  /** Undefined for a script, which reviews no plan and gets errors instead of questions. */
  readonly consent: ShellConsent | undefined;
  /** The name with which a script confirms the delete of a large subtree. */
  readonly typedName: string | undefined;
  /** Aborts at the line's time limit. */
  readonly signal: AbortSignal;
  readonly made: { undo?: UndoOffer; job?: string };
  /** Printed after the command's output. */
  readonly warnings: Fault[];
  /** Returns the ACL to send for a typed one. @throws EXPOSES_LOGIN */
  readonly requestedAcl: (path: string, acl: readonly AclView[]) => Promise<AclView[]>;
}

/** Ends a line before its first write, because the user must be asked. */
export class ConfirmationRequiredError extends Error {
  override readonly name = 'Unconfirmed';
  readonly question: ShellQuestion;

  constructor(question: ShellQuestion) {
    super('the command needs a confirmation');
    this.question = question;
  }
}

/** Lets a write without an undo pass if the user has confirmed that. @throws Unconfirmed, IRREVERSIBLE */
export function confirmFinal(
  { author, consent }: Pick<LineContext, 'author' | 'consent'>,
  question: ShellQuestion,
): void {
  const [missing] = missingConfirmations({ finalPath: question.path }, author.guard);
  if (missing === undefined) return;
  throw consent === undefined ? unconfirmed(missing) : new ConfirmationRequiredError(question);
}
