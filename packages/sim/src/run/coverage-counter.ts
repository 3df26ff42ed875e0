import type { Outbox } from '@vivarium/engine';

const NAMES = [
  'diff',
  'trunc',
  'snap',
  'electionStarted',
  'epochEstablished',
  'snapshotFinished',
  'sessionClosed',
  'diskFailed',
  'reconfigured',
  'handedOver',
] as const;
type Name = (typeof NAMES)[number];

/**
 * Counts how often members reached the situations that a simulated run is meant to test. The counts show whether the
 * injected faults had any effect.
 */
export class CoverageCounter {
  readonly counts = new Map<Name, number>();

  /** Callback for every event that a member emits. */
  heard: (sid: number, event: Outbox['events'][number]) => void = () => {};

  /** Counts a reconfig. Call this when a membership change was acknowledged. */
  reconfigured(): void {
    this.counts.set('reconfigured', (this.counts.get('reconfigured') ?? 0) + 1);
  }

  note(sid: number, events: Outbox['events']): void {
    for (const event of events) {
      this.heard(sid, event);
      const what = whatIn(event);
      if (isName(what)) this.counts.set(what, (this.counts.get(what) ?? 0) + 1);
    }
  }
}

function whatIn(event: Outbox['events'][number]): string {
  if (event.type === 'learnerSyncing') return event.how;
  return event.type === 'roleEnded' ? event.reason.code : event.type;
}

function isName(what: string): what is Name {
  return (NAMES as readonly string[]).includes(what);
}
