import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

export const LAUNCHER = fileURLToPath(new URL('../../apps/cli/bin/vivarium.js', import.meta.url));

/** Starts `vivarium serve` and waits until it listens. Returns a function that stops it. */
export async function serve(config: string, env: Record<string, string>): Promise<() => Promise<void>> {
  const server = spawn(process.execPath, [LAUNCHER, 'serve', '--config', config], {
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(server, 'exit');
  for await (const line of createInterface({ input: server.stdout })) if (line.includes('"listening"')) break;
  server.stdout.resume();
  return async () => {
    server.kill('SIGTERM');
    await ended;
  };
}
