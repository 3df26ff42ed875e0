// Decides what the author of a change must confirm. Each entry point says what it knows about its change, and
// `CONFIRMATIONS` in the contract says how each confirmation is given. For example, the plan of a delete with 30 znodes
// below /app, 2 of them ephemeral, needs WRONG_NAME (app) and EPHEMERALS_INSIDE.
import {
  type Answers,
  type Confirmation,
  type ConfirmationCode,
  type CountName,
  isAnswered,
  type JobView,
  TYPED_NAME_ABOVE,
} from '@vivarium/contract';
import { nameOf } from '@vivarium/jute';
import { unconfirmed } from '../../base/faults.ts';

/** The counts of a preview's ticked rows. That of a move has the kind `move`, because `copyPlan` does not say. */
export type CountedPlan = Pick<JobView, 'kind' | 'path' | 'counts'> &
  Partial<Pick<JobView, 'target' | 'total'>>;

/** The facts about a change that can call for a confirmation. An absent one does not apply, or is checked later. */
export interface ChangeFacts {
  readonly needsReview?: boolean;
  readonly needsReason?: boolean;
  readonly protectedPath?: string | null;
  readonly plan?: CountedPlan | undefined;
  /** The error of an ACL that could not be changed again. */
  readonly lockOut?: 'LOCKS_EVERYBODY' | 'LOCKS_DASHBOARD' | null;
  /** Whether ClickHouse Keeper would drop entries of the ACL. */
  readonly dropsEntries?: boolean;
  /** The znode whose masked value is replaced. */
  readonly maskedPath?: string | undefined;
  /** The paths without a mask to which masked values return. */
  readonly unmasked?: readonly string[] | undefined;
  /** The root of the application that would be harmed, or the changed znode if that lies below the root. */
  readonly harmed?: string | undefined;
  /** The members that cannot be asked whether they accept a large write. */
  readonly uncheckedMembers?: readonly string[] | undefined;
  /** The znode whose write cannot be undone. */
  readonly finalPath?: string;
}

/** Returns the confirmations that a change needs. A refusal has the code of the first one that is missing. */
export function confirmationsOf(change: ChangeFacts): Confirmation[] {
  const list: Confirmation[] = [];
  const needs = (code: ConfirmationCode, isNeeded: boolean | undefined): void => {
    if (isNeeded) list.push({ code, names: [] });
  };
  const named = (code: ConfirmationCode, subjects: string | readonly string[] | null | undefined): void => {
    if (subjects?.length) list.push({ code, names: [subjects].flat() });
  };
  needs('REVIEW_NEEDED', change.needsReview);
  needs('REASON_NEEDED', change.needsReason);
  named('PROTECTED', change.protectedPath);
  if (change.plan !== undefined) list.push(...confirmationsOfPlan(change.plan));
  if (change.lockOut) needs(change.lockOut, true);
  needs('KEEPER_DROPS_ACL', change.dropsEntries);
  named('OVERWRITES_MASKED', change.maskedPath);
  named('UNMASKS', change.unmasked);
  named('HARMS_APPLICATION', change.harmed);
  named('LIMIT_UNKNOWN', change.uncheckedMembers);
  named('IRREVERSIBLE', change.finalPath);
  return list;
}

function confirmationsOfPlan({ kind, path, target, total, counts }: CountedPlan): Confirmation[] {
  const counted = new Map(counts);
  const sum = (...names: CountName[]): number => names.reduce((n, name) => n + (counted.get(name) ?? 0), 0);
  const some = (code: ConfirmationCode, count: number): Confirmation[] =>
    count > 0 ? [{ code, names: [], count }] : [];
  const many = (count: number): Confirmation[] =>
    count > TYPED_NAME_ABOVE ? [{ code: 'WRONG_NAME', names: [nameOf(target ?? path)], count }] : [];
  switch (kind) {
    case 'deletePlan':
    case 'cleanupPlan': {
      // The preview of a subtree counts its znodes by kind.
      const planned = kind === 'deletePlan' ? (total ?? 0) : sum('delete');
      return [...many(planned - sum('remaining')), ...some('EPHEMERALS_INSIDE', sum('ephemeral'))];
    }
    case 'restorePlan':
      return many(sum('create', 'change', 'delete'));
    case 'importPlan':
      return [
        ...many(sum('delete')),
        ...some('BREAKS_SYNTAX', sum('breaksJson', 'breaksSyntax')),
        ...some('ADDS_CONFLICT_MARKER', sum('conflictMarker')),
      ];
    case 'move':
      // An incomplete move is refused anyway.
      return sum('failed') > 0 ? [] : some('MOVE_LOSES', sum('countersLost', 'quotasLeft'));
    default:
      return [];
  }
}

export function missingConfirmations(change: ChangeFacts, answers: Answers = {}): Confirmation[] {
  return confirmationsOf(change).filter((each) => !isAnswered(each, answers));
}

/** @throws the error of the first confirmation that is missing, with the list of all */
export function requireConfirmed(change: ChangeFacts, answers: Answers | undefined): void {
  const [first, ...others] = missingConfirmations(change, answers);
  if (first !== undefined) throw unconfirmed(first, ...others);
}
