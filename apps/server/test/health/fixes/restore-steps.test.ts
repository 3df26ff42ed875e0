import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { rollBack } from '../../../src/health/fixes/stages.ts';

const steps = rollBack('restored');

it.each([
  { disk: 'a new disk', folders: ['DATA_DIR', 'DATA_LOG_DIR'], passes: true, copies: false },
  { disk: 'only snapshots', folders: ['DATA_DIR/version-2', 'DATA_LOG_DIR'], passes: true, copies: true },
  { disk: 'only logs', folders: ['DATA_DIR', 'DATA_LOG_DIR/version-2'], passes: true, copies: true },
  { disk: 'a mistyped folder', folders: ['DATA_DIR'], passes: false, copies: false },
  {
    disk: 'a folder above its own',
    folders: ['DATA_DIR', 'DATA_LOG_DIR/zk/version-2/log.1'],
    passes: false,
    copies: false,
  },
])('runs the step that copies the files of a member with $disk', ({ folders, passes, copies }) => {
  const cwd = mkdtempSync(join(tmpdir(), 'vivarium-copy-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const folder of folders) mkdirSync(join(cwd, folder), { recursive: true });
  const command = steps.find(({ copy }) => copy?.startsWith('mkdir COPY'))?.copy ?? '';
  const { status } = spawnSync('sh', ['-c', command], { cwd });
  expect([status === 0, existsSync(join(cwd, 'COPY/version-2'))]).toEqual([passes, copies]);
});

it('lists the undone writes in the first stage of a restore, and keeps the members stopped after it', () => {
  const [preview, pause] = steps.filter(({ stage }) => stage === 1).slice(-2);
  expect(preview?.copy).toBe('vivarium compare COPY,COPY --with RESTORED');
  expect(pause?.check?.en).toContain('leave stopped the members that you have stopped');
});
