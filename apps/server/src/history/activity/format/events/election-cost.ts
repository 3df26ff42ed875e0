import type { LoggedChange } from '../../store/event-log.ts';

/** A client that reacts to a broken connection does so within this time after the election, ms. */
const REACTION_MS = 5_000;
/** A client that was cut off for this long may give up its session, and close it once it can. Usual timeouts are longer, ms. */
const GIVEN_UP_MS = 4_000;

/**
 * Returns the losses among `changes` that an election can have caused. An election reaches an application only through
 * its sessions: they expire, or their clients react to the broken connection.
 */
export function costOf<Change extends LoggedChange>(failover: number, changes: readonly Change[]): Change[] {
  const after = changes.filter(({ zookeeper }) => zookeeper.failover === failover);
  const struck = new Set(after.filter(canBeOfSession).map(({ application }) => application));
  return after.filter((change) =>
    change.what === 'unitsDown' || change.what === 'unitsMoved'
      ? struck.has(change.application) ||
        (change.zookeeper.beforeMs <= REACTION_MS && !hasOwnCause(change, after))
      : canBeOfSession(change),
  );
}

function canBeOfSession({ what, how, wasVacant, zookeeper: { forMs, beforeMs } }: LoggedChange): boolean {
  if (wasVacant === true) return false;
  if (what !== 'left' && what !== 'leader' && what !== 'noLeader') return false;
  return how !== 'closed' || (forMs >= GIVEN_UP_MS && beforeMs <= REACTION_MS);
}

/** Whether a process of the application left, joined or filled a vacancy, which explains a change of its units. */
function hasOwnCause({ application }: LoggedChange, changes: readonly LoggedChange[]): boolean {
  return changes.some(
    (each) =>
      each.application === application &&
      (each.what === 'left' || each.what === 'joined' || each.wasVacant === true),
  );
}
