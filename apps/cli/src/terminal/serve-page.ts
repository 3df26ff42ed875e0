import { openPage } from '@vivarium/platform';
import type { Dashboard } from '@vivarium/server';
import type { Terminal } from './terminal.ts';

/** Timeout for a graceful shutdown, ms. */
export const STOP_MS = 10_000;

/** Serves a dashboard until SIGTERM, SIGINT or SIGHUP. Returns the exit code. */
export async function servePage(
  dashboard: Pick<Dashboard, 'newUrl' | 'close'>,
  opensBrowser: boolean,
  terminal: Terminal,
): Promise<number> {
  if (opensBrowser && !terminal.isInterrupted)
    // The printed URL is single-use, so create another one for the browser.
    openPage(dashboard.newUrl(), (program) =>
      terminal.print(`--open: ${program} could not open a browser; use the address above`),
    );
  await terminal.stopped();
  // Exit even if something still keeps the process alive. The next start recovers the data as after a crash.
  let code = 1;
  setTimeout(() => process.exit(code), STOP_MS).unref();
  await dashboard.close();
  code = 0;
  return code;
}

/** Returns a function that prints a line. At a terminal, a URL in the line is shown in bold. */
export function urlPrinter({ paint, write }: Terminal): (line: string) => void {
  return (line) => write(`${line.replace(/http:\S+$/, (url) => paint('bold', url))}\n`);
}
