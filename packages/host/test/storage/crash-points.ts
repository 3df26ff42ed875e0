import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { LOCK_NAME } from '../../src/storage/directory-lock.ts';
import { temporaryDirectory } from './storage-fixture.ts';

type Call = (...args: unknown[]) => Promise<unknown>;

/**
 * File operations that create, rename or delete a file. The directory is copied before and after each of them. Writes
 * to an open file do not trigger a copy; they appear in the next one.
 */
const CHANGES = ['open', 'rename', 'rm'] as const;

/**
 * Runs `work` and copies the directory between its file operations. Returns the copies in order. Each copy is a state
 * that a server may find after a power failure.
 */
export async function crashPoints(directory: string, work: () => Promise<unknown>): Promise<string[]> {
  const copies: string[] = [];
  const promises = fs.promises as unknown as Record<string, Call>;
  const originals = CHANGES.map((name) => [name, promises[name] as Call] as const);
  let seen = '';
  const copy = (): void => {
    const files = fs.readdirSync(directory, { recursive: true, encoding: 'utf8' }).sort();
    const state = files.map((name) => `${name} ${fs.statSync(path.join(directory, name)).size}`).join('\n');
    if (state === seen) return;
    seen = state;
    const to = temporaryDirectory();
    fs.cpSync(directory, to, { recursive: true, filter: (file) => !file.includes(LOCK_NAME) });
    copies.push(to);
  };
  for (const [name, original] of originals) {
    promises[name] = async (...args) => {
      copy();
      const result = await original(...args);
      copy();
      return result;
    };
  }
  syncBuiltinESMExports();
  try {
    await work();
  } finally {
    for (const [name, original] of originals) promises[name] = original;
    syncBuiltinESMExports();
  }
  copy();
  return copies;
}
