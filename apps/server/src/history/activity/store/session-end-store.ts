import { currentExpiries, currentSessionEnds, type SessionRecords } from '@vivarium/timeline';
import type { SessionEndStore } from '../../../source/sessions/session-ends.ts';
import type { EventLog, LoggedEvent } from './event-log.ts';

/** Returns the current records of session ends among `events`, and the leader's counts. */
export function sessionRecordsIn(events: readonly LoggedEvent[]): SessionRecords {
  return {
    ends: currentSessionEnds(events.filter((event) => event.kind === 'sessionEnd')),
    expiries: currentExpiries(events.filter((event) => event.kind === 'expiries')),
  };
}

export function sessionEndStore(log: Pick<EventLog, 'events' | 'add'>): SessionEndStore {
  return {
    get stored() {
      return sessionRecordsIn(log.events);
    },
    get storedOwners() {
      return log.events.filter((event) => event.kind === 'ownedZnodes');
    },
    get sinceMs() {
      return log.events[0]?.atMs ?? null;
    },
    addOwners(owned) {
      for (const each of owned) log.add({ kind: 'ownedZnodes', ...each }, each.atMs);
    },
    addListed(owners) {
      if (owners.length > 0) log.add({ kind: 'listedOwners', owners });
    },
    takeListed() {
      const { owners = [] } = log.events.findLast((event) => event.kind === 'listedOwners') ?? {};
      if (owners.length > 0) log.add({ kind: 'listedOwners', owners: [] });
      return owners;
    },
    add({ ends, expiries }) {
      for (const end of ends) {
        // The transaction index already has these, and short commands close thousands a day.
        if (end.how !== 'closed' || end.evidence[0] !== 'tap')
          log.add({ kind: 'sessionEnd', ...end }, end.atMs);
      }
      for (const each of expiries) log.add({ kind: 'expiries', ...each }, each.atMs);
    },
  };
}
