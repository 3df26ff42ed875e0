import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writeNewFolder } from '../src/index.ts';

it('leaves nothing behind if writing a new folder fails', async () => {
  const root = mkdtempSync(join(tmpdir(), 'vivarium-folder-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const fill = async (folder: string): Promise<void> => {
    writeFileSync(join(folder, 'half'), '');
    throw new Error('disk full');
  };
  await expect(writeNewFolder(join(root, 'new'), fill)).rejects.toThrow('disk full');
  expect(readdirSync(root)).toEqual([]);
});
