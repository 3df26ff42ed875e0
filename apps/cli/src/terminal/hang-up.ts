import { onStopSignal } from '@vivarium/platform';

/** Calls `listener` when this process is asked to stop, or when its terminal is closed. */
export function onStopOrHangUp(listener: () => void): void {
  onStopSignal(listener);
  // Keep listening: the shell and the kernel each send SIGHUP, and the second one must not cut the stop short.
  process.on('SIGHUP', () => listener());
}
