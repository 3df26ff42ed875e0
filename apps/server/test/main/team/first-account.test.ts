import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Accounts } from '../../../src/auth/login/accounts.ts';
import { readFirstAccount, storeFirstAccount } from '../../../src/team/first-account.ts';

it('renews the password of the first account from its file, and refuses a short one', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'vivarium-account-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const env = { VIVARIUM_ADMIN_USER: 'Ada', VIVARIUM_ADMIN_PASSWORD_FILE: join(folder, 'password') };
  const start = async (password: string): Promise<void> => {
    await writeFile(env.VIVARIUM_ADMIN_PASSWORD_FILE, `${password}\n`);
    await storeFirstAccount(folder, readFirstAccount({ env })!);
  };
  await start('the first password');
  await start('the second password');
  await expect(start('short')).rejects.toThrow('at least 10 characters');
  const accounts = new Accounts(folder, Date.now);
  expect(await accounts.check('ada', 'the first password')).toBeNull();
  expect(await accounts.check('ada', 'the second password')).toMatchObject({ name: 'ada' });
});
