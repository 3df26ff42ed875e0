import { mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Accounts } from '../../../src/auth/login/accounts.ts';

it('the first account can be made before the server has ever started', {
  tags: ['needs-posix'],
}, async () => {
  const folder = await mkdtemp(join(tmpdir(), 'vivarium-accounts-'));
  const dataDir = join(folder, 'data');
  const accounts = new Accounts(dataDir, Date.now);
  const secret = await accounts.invite('ada');
  expect(accounts.invited(secret)?.name).toBe('ada');
  expect((await stat(dataDir)).mode & 0o777).toBe(0o700);
  await rm(folder, { recursive: true });
});
