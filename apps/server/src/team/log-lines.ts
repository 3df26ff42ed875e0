import type { EventLogger } from '../base/log-event.ts';

/** Returns a function that writes each event as one line of JSON. */
export function jsonLines(write: (line: string) => void): EventLogger {
  return (event, facts) => write(`${JSON.stringify({ time: new Date().toISOString(), event, ...facts })}\n`);
}
