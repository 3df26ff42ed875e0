import { onStopSignal } from '@vivarium/platform';
import { serveTeam } from '@vivarium/server';
import type { Input } from '../../flags/command.ts';
import { teamSource } from '../../flags/team-source.ts';
import { UsageError } from '../../flags/usage-error.ts';
import { STOP_MS } from '../../terminal/serve-page.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { FLAGS } from './command.ts';

export async function run({ flags }: Input<typeof FLAGS>, { streams, write }: Terminal): Promise<number> {
  const file = teamSource(flags.config);
  if (file === undefined)
    throw new UsageError(
      'run "vivarium serve --config vivarium.yaml", or set the environment variables listed in --help',
    );
  const stopping = new AbortController();
  let code = 1;
  const stopRequested = new Promise<void>(onStopSignal).then(() => {
    stopping.abort();
    // Exit even if something still keeps the process alive. The next start recovers the data as after a crash.
    setTimeout(() => process.exit(code), STOP_MS).unref();
  });
  // Ignore write errors, so that the server survives a closed pipe, as in `vivarium serve | head -2`.
  streams.stdout.on('error', () => undefined);
  // Install the SIGHUP handler before awaiting startup; otherwise an early SIGHUP would end the process.
  const starting = serveTeam({
    file,
    write,
    print: (line) => void streams.stderr.write(`${line}\n`),
    signal: stopping.signal,
  });
  process.on('SIGHUP', () => void starting.then((server) => server.reload()).catch(() => undefined));
  const server = await starting;
  await stopRequested;
  await server.close();
  code = 0;
  return code;
}
