import { appendFile, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Accounts } from '../../../src/auth/login/accounts.ts';
import { checkTeam } from '../../../src/team/check-team.ts';
import { TeamFile } from '../../../src/team/team-file.ts';

const WARNING = /vivarium\.yaml:5:\d+.*no admin has an account.*local:rot.*vivarium account add/;

async function teamWith(accounts: readonly string[]) {
  const folder = await mkdtemp(join(tmpdir(), 'vivarium-admin-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const [file, dataDir] = [join(folder, 'vivarium.yaml'), join(folder, '.vivarium')];
  for (const name of accounts) await new Accounts(dataDir, Date.now).invite(name);
  const write = (admins: readonly string[]) =>
    writeFile(
      file,
      `version: 1
login: { local: true }
ensembles: [{ name: prod, connect: '127.0.0.1:1' }]
access:
${admins.map((to) => `  - { role: admin, to: [${to}], on: '*' }\n`).join('')}  - { role: viewer, to: local:root, on: '*' }
`,
    );
  return { file, dataDir, write };
}

it.each([
  { admins: ['local:rot'], accounts: ['root'], count: 1 },
  { admins: ['local:rot', 'local:ada'], accounts: ['root'], count: 1 },
  { admins: ['local:rot'], accounts: [], count: 0 },
  { admins: ['local:Root'], accounts: ['root'], count: 0 },
  { admins: [], accounts: ['root'], count: 0 },
])('gives $count warnings for the admins $admins and the accounts $accounts', async (given) => {
  const { file, write } = await teamWith(given.accounts);
  await write(given.admins);
  expect((await checkTeam(file)).warnings).toEqual(Array(given.count).fill(expect.stringMatching(WARNING)));
});

it.each([[['local:rot', 'local:root']], [['local:rot, group:sre']]])(
  'lists the missing account among %j',
  async (admins) => {
    const { file, write } = await teamWith(['root']);
    await write(admins);
    expect((await checkTeam(file)).warnings).toEqual([
      expect.stringMatching(/:5:\d+.*no account for local:rot: /),
    ]);
  },
);

it('withdraws the warning once the account is added', async () => {
  const { file, dataDir, write } = await teamWith(['root']);
  await write(['local:root, local:ada']);
  const settings = await TeamFile.open(file, () => undefined);
  onTestFinished(() => settings.close());
  expect(settings.warnings).toHaveLength(1);
  settings.watch(() => undefined, 20);
  await new Accounts(dataDir, Date.now).invite('ada');
  await expect.poll(() => settings.warnings).toEqual([]);
});

it('tells administrators about a failed start, and about a change that needs a restart', async () => {
  const { file, write } = await teamWith(['root']);
  await write(['local:root']);
  const settings = await TeamFile.open(file, () => undefined);
  settings.setStartFault('prod', 'the secret is missing');
  await appendFile(file, 'server: { listen: "127.0.0.1:1" }');
  await settings.reload();
  expect(settings.warnings).toEqual([
    expect.stringMatching(/restart/),
    'prod cannot start: the secret is missing',
  ]);
});

it('warns when a reload leaves no admin', async () => {
  const { file, write } = await teamWith(['root']);
  await write(['local:root']);
  const warnings: string[] = [];
  const settings = await TeamFile.open(file, (text) => warnings.push(text));
  await write(['local:rot']);
  await settings.reload();
  expect(warnings).toEqual([expect.stringMatching(WARNING)]);
});

it.each(['damaged', 'unreadable'])('accepts the file if the accounts are %s', async (problem) => {
  const { file, dataDir, write } = await teamWith([]);
  await write(['local:rot']);
  const path = join(dataDir, 'accounts.json');
  await mkdir(problem === 'damaged' ? dataDir : path, { recursive: true });
  if (problem === 'damaged') await writeFile(path, '{');
  expect((await checkTeam(file)).warnings).toEqual([]);
});

it('does not warn about the account that the start creates', async () => {
  const { dataDir } = await teamWith(['root']);
  const env = {
    VIVARIUM_SERVER_DATA_DIR: dataDir,
    VIVARIUM_ENSEMBLES_0_NAME: 'prod',
    VIVARIUM_ENSEMBLES_0_CONNECT: '127.0.0.1:1',
    VIVARIUM_ADMIN_USER: 'ada',
    VIVARIUM_ADMIN_PASSWORD_ENV: 'PASSWORD',
    PASSWORD: 'a long password',
  };
  expect(await checkTeam({ env })).toMatchObject({ team: { server: { dataDir } }, warnings: [] });
});
