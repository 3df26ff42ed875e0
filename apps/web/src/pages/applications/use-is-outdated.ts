import { isReadingOff } from '../../shared/stores/disabled-reason.ts';
import { useStream } from '../../shared/stores/stream-store.ts';

/** Whether the page cannot learn the present state of the applications. */
export function useIsOutdated(): boolean {
  return useStream((state) => state.link.state !== 'live' || state.health === null || isReadingOff(state));
}
