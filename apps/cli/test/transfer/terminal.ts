import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ZooKeeper } from '@vivarium/client';
import type { CommandOptions } from '../../src/client/command-api.ts';
import { type ImportOptions, type ImportReport, importTree } from '../../src/commands/import/import-tree.ts';

export type Files = Readonly<Record<string, string | Uint8Array>>;

/** Writes files below a directory, and returns it. A name that ends in `/` is an empty directory. */
export function writeFiles(dir: string, files: Files): string {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, `${name}x`)), { recursive: true });
    if (!name.endsWith('/')) writeFileSync(join(dir, name), content);
  }
  return dir;
}

export function terminalFor(via: CommandOptions['via']): CommandOptions & { readonly lines: string[] } {
  const lines: string[] = [];
  const print = (text: string): void => void lines.push(text);
  return { lines, via, print, notify: print, showProgress() {}, signal: new AbortController().signal };
}

/** Runs `vivarium import --write`, unless `more` says otherwise. */
export async function runImport(
  via: CommandOptions['via'],
  [source = '', ...overrides]: readonly string[],
  target: string,
  more: Partial<ImportOptions> = {},
): Promise<ImportReport & { readonly output: string }> {
  const terminal = terminalFor(via);
  const report = await importTree({
    ...terminal,
    source,
    overrides,
    target,
    reading: {},
    mode: 'write',
    prunes: false,
    showsValues: false,
    flags: [],
    unlockReason: undefined,
    guard: {},
    confirm: async () => true,
    ...more,
  });
  return { ...report, output: terminal.lines.join('\n') };
}

/** Creates a subtree from relative paths, parents first. */
export async function plantTree(zk: ZooKeeper, root: string, values: Files): Promise<void> {
  await zk.create(root, values[''] ?? '');
  for (const [name, value] of Object.entries(values))
    if (name !== '') await zk.create(`${root}/${name}`, value);
}

/** Returns the values below a znode, by their relative paths. */
export async function valuesBelow(zk: ZooKeeper, root: string, prefix = ''): Promise<Record<string, string>> {
  await zk.sync('/');
  const values: Record<string, string> = {};
  for (const name of (await zk.getChildren(root)).children) {
    values[prefix + name] = Buffer.from((await zk.getData(`${root}/${name}`)).data ?? []).toString();
    Object.assign(values, await valuesBelow(zk, `${root}/${name}`, `${prefix}${name}/`));
  }
  return values;
}
