import type { EnsembleObserver } from '@vivarium/observe';
import type { EventBody } from '@vivarium/timeline';

/** Returns a function that passes events about the whole ensemble to its observer. */
export function reporterTo(observer: EnsembleObserver): (body: EventBody) => void {
  let seq = 0;
  return (body) => {
    seq += 1;
    observer.accept({ seq, atMs: performance.now(), wallMs: Date.now(), member: 0, ...body });
  };
}
