import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { rollBack } from '../../../src/health/fixes/stages.ts';

const steps = rollBack('restored');
const command = steps.find(({ copy }) => copy?.startsWith('mkdir COPY'))?.copy ?? '';

function diskWith(folders: readonly string[]): string {
  const cwd = mkdtempSync(join(tmpdir(), 'vivarium-copy-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const folder of folders) mkdirSync(join(cwd, folder), { recursive: true });
  return cwd;
}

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
  const cwd = diskWith(folders);
  const { status } = spawnSync('sh', ['-c', command], { cwd });
  expect([status === 0, existsSync(join(cwd, 'COPY/version-2'))]).toEqual([passes, copies]);
});

const FOLDERS = ['zk', 'zk/', 'zk/inner', './zk/inner/', 'other'];

it.each(FOLDERS.flatMap((data) => FOLDERS.map((logs) => [data, logs] as const)))(
  'copies the files that are left of dataDir %s and dataLogDir %s',
  { tags: ['needs-posix'] },
  (data, logs) => {
    const [log, snapshot] = [`${logs}/version-2/log.1`, `${data}/version-2/snapshot.0`];
    const filledIn = command.replaceAll('DATA_DIR', data).replaceAll('DATA_LOG_DIR', logs);
    for (const left of [[log], [snapshot], [log, snapshot]]) {
      const cwd = diskWith([data, logs, ...left]);
      expect(spawnSync('sh', ['-c', filledIn], { cwd }).status).toBe(0);
      expect(readdirSync(join(cwd, 'COPY/version-2')).sort()).toEqual(left.map((path) => basename(path)));
    }
  },
);

it('copies the files themselves if version-2 is a link to another disk', { tags: ['needs-posix'] }, () => {
  const cwd = diskWith(['DATA_DIR', 'DATA_LOG_DIR', 'disk/log.1']);
  symlinkSync(join(cwd, 'disk'), join(cwd, 'DATA_DIR/version-2'));
  expect(spawnSync('sh', ['-c', command], { cwd }).status).toBe(0);
  rmSync(join(cwd, 'disk/log.1'), { recursive: true });
  expect(readdirSync(join(cwd, 'COPY/version-2'))).toEqual(['log.1']);
});

it('lists the undone writes in the first stage of a restore, and keeps the members stopped after it', () => {
  const [preview, pause] = steps.filter(({ stage }) => stage === 1).slice(-2);
  expect(preview?.copy).toBe('vivarium compare COPY,COPY --with RESTORED');
  expect(pause?.check?.en).toContain('leave stopped the members that you have stopped');
});
