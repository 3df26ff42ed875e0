import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { BrowserContext } from '@playwright/test';
import { Relay } from '../harness/relay.ts';

const LAUNCHER = fileURLToPath(new URL('../../apps/cli/bin/vivarium.js', import.meta.url));
export const PROXY_SECRET = 'a secret that only the proxy knows';

/**
 * Starts an authenticating proxy, which reports the user of `signInAtProxy` in `X-User`. Playwright's extra headers
 * cannot replace it: they are missing in the last requests of a page that is being left, which ends the session.
 */
export function proxyBefore(port: number): Promise<Relay> {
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
