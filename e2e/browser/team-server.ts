import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { BrowserContext } from '@playwright/test';
import { freePort } from '../harness/free-port.ts';
import { Relay } from '../harness/relay.ts';

const LAUNCHER = fileURLToPath(new URL('../../apps/cli/bin/vivarium.js', import.meta.url));
const PROXY_SECRET = 'a secret that only the proxy knows';

/**
 * Starts an authenticating proxy, which reports the user of `signInAtProxy` in `X-User`. Playwright's extra headers
 * cannot replace it: they are missing in the last requests of a page that is being left, which ends the session.
 */
function proxyBefore(port: number): Promise<Relay> {
  return Relay.before(port, {
    passRequests: (client, server) =>
      client.setEncoding('latin1').on('data', (text: string) => {
        const user = /^cookie:.*\bproxy-user=(\w+)/im.exec(text)?.[1];
        const headers = `\r\nX-User: ${user}\r\nX-Vivarium-Proxy-Secret: ${PROXY_SECRET}\r\n`;
        server.write(user === undefined ? text : text.replace('\r\n', headers), 'latin1');
      }),
  });
}

/** Signs a browser in at the proxy, and drops its session with Vivarium. */
export async function signInAtProxy(context: BrowserContext, user: string): Promise<void> {
  await context.clearCookies();
  await context.addCookies([{ name: 'proxy-user', value: user, url: 'http://127.0.0.1' }]);
}

/** Starts `vivarium serve` and waits until so many ensembles have started. Returns a function that stops it. */
export async function serve(
  config: string,
  env: Record<string, string>,
  ensembles = 1,
): Promise<() => Promise<void>> {
  const server = spawn(process.execPath, [LAUNCHER, 'serve', '--config', config], {
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(server, 'exit');
  let started = 0;
  for await (const line of createInterface({ input: server.stdout })) {
    if (line.includes('"ensemble-started"')) started += 1;
    if (started === ensembles) break;
  }
  server.stdout.resume();
  return async () => {
    server.kill('SIGTERM');
    await ended;
  };
}

/** Starts a team server behind an authenticating proxy. `settings` has the file's `ensembles` and `access`. */
export async function serveBehindProxy(
  settings: string,
  ensembles = 1,
): Promise<{ origin: string; stop: () => Promise<void> }> {
  const folder = mkdtempSync(join(tmpdir(), 'vivarium-team-'));
  const config = join(folder, 'vivarium.yaml');
  const port = await freePort();
  const proxy = await proxyBefore(port);
  const origin = `http://${proxy.address}`;
  writeFileSync(
    config,
    `version: 1
server: { listen: '127.0.0.1:${port}', publicUrl: '${origin}', trustedProxies: [127.0.0.1] }
login: { proxy: { user: X-User, secret: { env: PROXY_SECRET } } }
${settings}`,
  );
  const stopServer = await serve(config, { PROXY_SECRET }, ensembles);
  const stop = async (): Promise<void> => {
    await Promise.all([stopServer(), proxy.close()]);
    rmSync(folder, { recursive: true, force: true });
  };
  return { origin, stop };
}

/** Runs a `vivarium` command for a team server with no input, and returns what it prints. */
export async function runCli(config: string, words: readonly string[]): Promise<string> {
  const child = spawn(process.execPath, [LAUNCHER, ...words, '--config', config], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  child.stdin.end('\n');
  let text = '';
  for await (const piece of child.stdout) text += String(piece);
  return text;
}
