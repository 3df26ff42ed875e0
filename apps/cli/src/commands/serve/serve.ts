import { parseArgs } from 'node:util';
import type { TeamSource } from '@vivarium/config';
import { onStopSignal } from '@vivarium/platform';
import { serveTeam } from '@vivarium/server';
import { teamSource } from '../../flags/team-source.ts';
import { UsageError } from '../../flags/usage-error.ts';

/** Timeout for a graceful shutdown, ms. */
const STOP_MS = 10_000;

/** Runs `vivarium serve`: serves the dashboards of all ensembles in a file or in variables, until SIGTERM or SIGINT. */
export async function serveCommand(args: readonly string[]): Promise<number> {
  const file = configIn(args);
  const stopping = new AbortController();
  let code = 1;
  const stopRequested = new Promise<void>(onStopSignal).then(() => {
    stopping.abort();
    // Exit even if something still keeps the process alive. The next start recovers the data as after a crash.
    setTimeout(() => process.exit(code), STOP_MS).unref();
  });
  // Ignore write errors, so that the server survives a closed pipe, as in `vivarium serve | head -2`.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
  // Install the SIGHUP handler before awaiting startup; otherwise an early SIGHUP would end the process.
  const starting = serveTeam({
    file,
    write: (line) => void process.stdout.write(line),
    print: (line) => void process.stderr.write(`${line}\n`),
    signal: stopping.signal,
  });
  process.on('SIGHUP', () => void starting.then((server) => server.reload()).catch(() => undefined));
  const server = await starting;
  await stopRequested;
  await server.close();
  code = 0;
  return code;
}

/** @throws UsageError */
function configIn(args: readonly string[]): TeamSource {
  let config: string | undefined;
  try {
    ({ config } = parseArgs({ args: [...args], options: { config: { type: 'string' } } }).values);
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
  const source = teamSource(config);
  if (source === undefined)
    throw new UsageError(
      'run "vivarium serve --config vivarium.yaml", or set the environment variables listed in --help',
    );
  return source;
}
