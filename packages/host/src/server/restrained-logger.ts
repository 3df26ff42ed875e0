import type { Logger } from './logger.ts';

const WINDOW_MS = 1000;
/** Maximum number of lines logged per second. */
const LINES_PER_WINDOW = 50;

/**
 * Returns a rate-limited logger: it logs the first lines of each second and counts the rest. Use it for messages that
 * any client can trigger, so that a flood of connections does not also flood the log.
 */
export function restrainedLogger(logger: Logger, nowMs: () => number): Logger {
  let windowStartMs = Number.NEGATIVE_INFINITY;
  let lines = 0;
  const restrained = (level: keyof Logger) => (message: string) => {
    const atMs = nowMs();
    if (atMs - windowStartMs >= WINDOW_MS) {
      if (lines > LINES_PER_WINDOW)
        logger.warn(`${lines - LINES_PER_WINDOW} more messages about connections were suppressed`);
      windowStartMs = atMs;
      lines = 0;
    }
    lines += 1;
    if (lines <= LINES_PER_WINDOW) logger[level](message);
  };
  return { info: restrained('info'), warn: restrained('warn'), error: restrained('error') };
}
