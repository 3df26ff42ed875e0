import type { ReadOptions, WatchEvent } from '@vivarium/client';
import { parentOf } from '@vivarium/jute';
import type { Clock } from './clock.ts';

const PAUSE_MS = 1_000;

export type ChangeEvent = Extract<WatchEvent, { path: string }>;

/**
 * One-shot watches whose events are passed on at most once a second. The listener answers each event with a read that
 * sets the watch again; without the pause, one busy znode would fill the link with these reads.
 */
export class OneShotWatches {
  private readonly clock: Clock;
  private readonly onEvent: (event: ChangeEvent) => void;
  private readonly held: ChangeEvent[] = [];
  private cancelPause: (() => void) | null = null;
  private reads = 0;

  constructor(clock: Clock, onEvent: (event: ChangeEvent) => void) {
    this.clock = clock;
    this.onEvent = onEvent;
  }

  /** Whether a read that sets a watch is under way. */
  get isReading(): boolean {
    return this.reads > 0;
  }

  /** Runs reads that set watches. Held events wait for their end, so that reads do not pile up on a slow link. */
  async read<T>(read: (options: ReadOptions) => Promise<T>): Promise<T> {
    this.reads += 1;
    try {
      return await read({ watch: this.watch });
    } finally {
      this.reads -= 1;
      this.release();
    }
  }

  stop(): void {
    this.held.length = 0;
    this.cancelPause?.();
  }

  /** All watches share this one function, so that a change is reported once even if its path was read twice. */
  private readonly watch = (event: WatchEvent): void => {
    if (event.type === 'restored' || event.type === 'lost') return;
    this.held.push(event);
    this.release();
  };

  private release(): void {
    if (this.held.length === 0 || this.isReading || this.cancelPause !== null) return;
    this.cancelPause = this.clock.after(PAUSE_MS, () => {
      this.cancelPause = null;
      this.release();
    });
    for (const event of withParentsLast(this.held.splice(0))) this.onEvent(event);
  }
}

/**
 * Ends the events with one `childrenChanged` for each parent that they concern. A deleted znode may exist again by now,
 * and only a listing that the listener begins after the news of the deletion brings it back.
 */
function withParentsLast(events: readonly ChangeEvent[]): ChangeEvent[] {
  const parents = new Map<string, ChangeEvent>();
  for (const { type, path, zxid } of events) {
    if (type !== 'deleted' && type !== 'childrenChanged') continue;
    const parent = type === 'deleted' ? parentOf(path) : path;
    parents.set(parent, { type: 'childrenChanged', path: parent, zxid });
  }
  return [...events.filter(({ type }) => type !== 'childrenChanged'), ...parents.values()];
}
