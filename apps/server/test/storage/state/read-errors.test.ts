import { mkdtemp, readlink, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { PeopleStore } from '../../../src/auth/access/people.ts';
import { AlertsFile } from '../../../src/health/alerts/stored-alerts.ts';
import { NoticeRecorder, type NoticesDeps } from '../../../src/history/notices/notices.ts';
import { SessionAliases } from '../../../src/storage/session-aliases.ts';
import { UnfinishedMark } from '../../../src/writes/acl/unfinished-mark.ts';

it.each<[string, (dir: string) => Promise<unknown>]>([
  ['alias.key', (dir) => SessionAliases.open(join(dir, 'alias.key'))],
  ['unfinished.key', (dir) => UnfinishedMark.open(join(dir, 'unfinished.key'))],
  ['people.json', (dir) => PeopleStore.open(dir, () => 0)],
  ['alerts.json', (dir) => new AlertsFile(dir).read()],
  ['events.json', (dir) => NoticeRecorder.open({ dir, hub: { nowMs: 0 } } as NoticesDeps)],
])(
  'reports a read error of %s instead of replacing the file',
  { tags: ['needs-posix'] },
  async (name, open) => {
    const dir = await mkdtemp(join(tmpdir(), 'vivarium-read-'));
    onTestFinished(() => rm(dir, { recursive: true }));
    const file = join(dir, name);
    // Make the file a symlink to itself. Not even root can read such a link, but a write could still replace it.
    await symlink(file, file);
    await expect(open(dir)).rejects.toThrow(`${file} cannot be read (ELOOP)`);
    expect(await readlink(file)).toBe(file);
  },
);
