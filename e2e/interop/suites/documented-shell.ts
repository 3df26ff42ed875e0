import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { ZooKeeper } from '@vivarium/client';
import { run, spawnGroup, vivariumCommand, vivariumScript } from '../../harness/index.ts';

const docs = fileURLToPath(new URL('../../../docs', import.meta.url));
const PATIENCE_MS = 60_000;
const PAUSE_MS = 200;
/** The `vivarium` command of this repository, for a shell. */
export const vivarium = [vivariumCommand.file, ...vivariumCommand.args].join(' ');

/** Searches a manual page and returns the first inline code span that starts with `start`. */
export function inlineExample(page: string, start: string): string {
  const found = [...readFileSync(join(docs, page), 'utf8').matchAll(/`([^`\n]+)`/g)]
    .map(([, code = '']) => code)
    .find((code) => code.startsWith(start));
  if (found === undefined) throw new Error(`${page} has no example that starts with "${start}"`);
  return found;
}

/** Returns the code blocks of a manual page that have the text `containing`. */
export function examples(page: string, containing: string): string[] {
  return (
    [...readFileSync(join(docs, page), 'utf8').matchAll(/^( *)```\w*\n([\s\S]*?)^ *```$/gm)]
      // A block inside a numbered step is indented.
      .map(([, indent, block = '']) => block.replace(new RegExp(`^${indent}`, 'gm'), ''))
      .filter((block) => block.includes(containing))
  );
}

/** Searches a manual page for the code block with the text `containing`. Throws unless there is exactly one. */
export function example(page: string, containing: string): string {
  const blocks = examples(page, containing);
  if (blocks.length !== 1) throw new Error(`${page} has ${blocks.length} examples with "${containing}"`);
  return blocks[0] as string;
}

/** Applies the text replacements to shell commands, runs them and returns their output. Rejects if a command fails. */
export async function shell(
  cwd: string,
  commands: string,
  replaced: Readonly<Record<string, string>>,
): Promise<string> {
  const env = { PATH: `${dirname(vivariumScript)}:${process.env.PATH}` };
  const script = `cd '${cwd}'\n${replace(commands, replaced)}`;
  const { code, stdout, stderr } = await run('bash', ['-e', '-o', 'pipefail', '-c', script], {
    env,
    leavesServer: true,
  });
  if (code !== 0) throw new Error(`exit code ${code}\n${script}\n${stdout}\n${stderr}`);
  return stdout;
}

export function replace(text: string, replaced: Readonly<Record<string, string>>): string {
  return Object.entries(replaced).reduce((now, [from, to]) => now.replaceAll(from, to), text);
}

export function expect(text: string, part: string): void {
  if (!text.includes(part)) throw new Error(`no "${part}" in\n${text}`);
}

/** Checks that the root has exactly these children. */
export function expectChildren(port: number, names: string): Promise<void> {
  return withClient(port, async (client) => {
    const { children } = await client.getChildren('/');
    expect(`[${children.sort().join(' ')}]`, `[${names}]`);
  });
}

export async function withClient(port: number, use: (client: ZooKeeper) => Promise<unknown>): Promise<void> {
  const client = new ZooKeeper(`127.0.0.1:${port}`);
  try {
    await client.connect();
    await use(client);
  } finally {
    await client.close();
  }
}

/**
 * Like `replace`, but throws if a text to replace is missing. Otherwise, after an edit of the manual, an example could
 * run against the address printed in the manual instead of the test's server.
 */
export function localised(text: string, replaced: Readonly<Record<string, string>>): string {
  for (const from of Object.keys(replaced)) expect(text, from);
  return replace(text, replaced);
}

/** Repeats an attempt until its output contains `part`. Rejects with the last output or error after a minute. */
export async function untilPrinted(attempt: () => Promise<string>, part: string): Promise<void> {
  const deadline = performance.now() + PATIENCE_MS;
  for (;;) {
    try {
      return expect(await attempt(), part);
    } catch (error) {
      if (performance.now() > deadline) throw error;
    }
    await delay(PAUSE_MS);
  }
}

/** Runs a command that stays in the foreground, and stops it after `use`. */
export async function whileRunning(cwd: string, command: string, use: () => Promise<void>): Promise<void> {
  const child = spawnGroup('bash', ['-c', `exec ${command}`], {
    cwd,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const ended = once(child, 'exit');
  try {
    await use();
  } finally {
    child.kill('SIGTERM');
    await ended;
  }
}
