import { openPage } from '@vivarium/platform';
import type { Dashboard, DashboardOptions } from '@vivarium/server';
import { UsageError } from '../flags/usage-error.ts';
import { onStopOrHangUp } from './hang-up.ts';

const PORT_MAX = 65_535;
/** Timeout for a graceful shutdown, ms. */
const STOP_MS = 10_000;

/** Flags of the commands that serve a page to one user. */
export const PAGE_OPTIONS = {
  port: { type: 'string' },
  open: { type: 'boolean' },
  host: { type: 'string' },
  'published-on-loopback': { type: 'boolean' },
} as const;

interface PageFlags {
  readonly port?: string | undefined;
  readonly host?: string | undefined;
  readonly 'published-on-loopback'?: boolean | undefined;
}

/** @throws UsageError */
export function pageOptionsOf(flags: PageFlags): Pick<DashboardOptions, 'port' | 'isPublishedOnLoopback'> {
  const { port, host, 'published-on-loopback': published } = flags;
  if (port !== undefined) checkPort('--port', port, 0);
  const everywhere = host === '0.0.0.0' && published === true;
  if (host !== undefined && host !== '127.0.0.1' && !everywhere)
    throw new UsageError(
      `--host ${host}: the dashboard listens only on 127.0.0.1. In a container whose port is published only on the loopback ` +
        'address, use --host 0.0.0.0 --published-on-loopback',
    );
  return {
    ...(everywhere ? { isPublishedOnLoopback: true } : {}),
    ...(port === undefined ? {} : { port: Number(port) }),
  };
}

/** @throws UsageError */
export function checkPort(option: string, port: string, least: number): void {
  if (!/^[0-9]+$/.test(port) || Number(port) < least || Number(port) > PORT_MAX)
    throw new UsageError(`${option} ${port}: must be a number from ${least} to ${PORT_MAX}`);
}

/** Starts a dashboard, and closes it at SIGTERM, SIGINT or SIGHUP. Returns the exit code. */
export async function servePage(
  start: (signal: AbortSignal) => Promise<Pick<Dashboard, 'newUrl' | 'close'>>,
  opensBrowser: boolean,
): Promise<number> {
  const stopRequested = new Promise<void>(onStopOrHangUp);
  const stop = new AbortController();
  void stopRequested.then(() => stop.abort());
  // Ignore write errors, so that the ensemble survives a closed pipe, as in `vivarium up | head -2`.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
  const dashboard = await start(stop.signal);
  if (opensBrowser && !stop.signal.aborted)
    // The printed URL is single-use, so create another one for the browser.
    openPage(dashboard.newUrl(), (program) =>
      printLine(`--open: ${program} could not open a browser; use the address above`),
    );
  await stopRequested;
  // Exit even if something still keeps the process alive. The next start recovers the data as after a crash.
  let code = 1;
  setTimeout(() => process.exit(code), STOP_MS).unref();
  await dashboard.close();
  code = 0;
  return code;
}

/** Prints a line. At a terminal, a URL in the line is shown in bold. */
export function printLine(line: string): void {
  const isPlain = !process.stdout.isTTY || process.env.NO_COLOR !== undefined;
  process.stdout.write(`${isPlain ? line : line.replace(/http:\S+$/, '\u001b[1m$&\u001b[22m')}\n`);
}
