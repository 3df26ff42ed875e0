import { spawn } from 'node:child_process';

const OPENERS: Readonly<Partial<Record<NodeJS.Platform, readonly [string, ...string[]]>>> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
};

/** Opens a URL in the user's browser. Calls `failed` if the program that opens URLs is missing or fails. */
export function openPage(url: string, failed: (program: string) => void): void {
  const [program, ...args] = OPENERS[process.platform] ?? ['xdg-open'];
  const child = spawn(program, [...args, url], { stdio: 'ignore', detached: true });
  child.once('error', () => failed(program));
  child.once('exit', (code) => {
    if (code !== 0 && code !== null) failed(program);
  });
  child.unref();
}
