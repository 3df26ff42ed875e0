// @module-tag ci
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { AuditCheck, AuditPage, NodeView } from '@vivarium/contract';
import { expect, it, onTestFinished } from 'vitest';
import { Accounts } from '../../../src/auth/login/accounts.ts';
import { ApiTokens } from '../../../src/auth/login/api-tokens.ts';
import { create, type ServedFile, serveFile } from './team-server.ts';

const PASSWORD = 'correct horse battery';

const yamlOf = (rule = '', tag = 'DEV', mask = '[/keys]'): string => `ensembles:
  - { name: one, connect: MEMBER, watch: { adminPort: 0 }, mask: ${mask} }
  - { name: two, connect: MEMBER, watch: { adminPort: 0 }, tag: ${tag} }
  - { name: three, connect: MEMBER, watch: { adminPort: 0 }, tag: QA }
access:
  - { role: admin, to: token:root, on: '*' }
  - { role: admin, to: token:half, on: one }
${rule && `  - ${rule}`}
`;

async function serve(yaml: string): Promise<ServedFile> {
  const served = await serveFile(yaml, ['root', 'half']);
  onTestFinished(() => served.close());
  return served;
}

/** Returns the security records after those of the two tokens, oldest first. */
async function changesOf(served: ServedFile, token = 'root'): Promise<string[]> {
  const { records } = (await served.as(token).get('/api/c/one/audit?kind=guard')).json<AuditPage>();
  return records
    .map(({ who, op, path, outcome }) => `${who.split(':')[0]} ${op} ${path} ${outcome}`)
    .reverse()
    .slice(2);
}

it('records each change of an account or a token once, in an intact chain and without secrets', async () => {
  const served = await serve(yamlOf());
  const accounts = new Accounts(served.dataDir, Date.now);
  const tokens = new ApiTokens(served.dataDir, Date.now);
  const { hash } = await accounts.setPassword('ada', PASSWORD);
  await accounts.setPassword('ada', PASSWORD);
  const invitation = await accounts.invite('ada');
  await accounts.remove('ada');
  await accounts.remove('nobody');
  const changes = ['add', 'password', 'invite', 'remove'].map((op) => `terminal account ${op} local:ada ok`);
  await expect.poll(() => changesOf(served)).toEqual(changes);

  const secrets = [await tokens.add('ci', 60_000), await tokens.add('ci', 60_000)];
  await tokens.remove('ci');
  await served.restart();
  await served.restart();
  expect(await changesOf(served)).toEqual([
    ...changes,
    ...['add', 'replace', 'remove'].map((op) => `terminal token ${op} token:ci ok`),
  ]);
  const check = (await served.as('root').get('/api/c/one/audit/check')).json<AuditCheck>();
  expect(check.firstBrokenLine).toBeNull();
  const files = (await readdir(served.dataDir)).filter((name) => name.startsWith('audit'));
  const log = (await Promise.all(files.map((name) => readFile(join(served.dataDir, name), 'utf8')))).join();
  expect(log).toContain('token:ci');
  for (const secret of [PASSWORD, hash, invitation, ...secrets]) expect(log).not.toContain(secret);
  const half = await served.as('half').get('/api/c/one/audit?kind=guard');
  expect(half.json<AuditPage>().records, 'for an admin of only one ensemble').toEqual([]);
});

it('records the roles that a reload, a new tag or a restart changes', async () => {
  const viewer = '{ role: viewer, to: [local:ada], on: tag:QA }';
  const served = await serve(yamlOf(viewer));
  await served.reload(`# A comment moves every rule.\n${yamlOf(viewer)}`);
  expect(await changesOf(served)).toEqual([]);

  await served.reload(yamlOf(viewer, 'QA'));
  await served.write(yamlOf('{ role: editor, to: local:ada, on: two, below: [/b, /a] }', 'QA'));
  await served.restart();
  expect(await changesOf(served)).toEqual([
    'configuration role grant { role: viewer, to: local:ada, on: two } ok',
    'configuration role revoke { role: viewer, to: local:ada, on: three } ok',
    'configuration role revoke { role: viewer, to: local:ada, on: two } ok',
    'configuration role grant { role: editor, to: local:ada, on: two, below: [/a, /b] } ok',
  ]);
});

it('keeps the masks and the roles if a reloaded mask has no value', async () => {
  const served = await serve(yamlOf());
  await create(served.as('root'), 'one', '/keys');
  await expect(
    served.reload(yamlOf('{ role: viewer, to: local:ada, on: one }', 'DEV', '')),
  ).rejects.toThrow();
  expect(served.events.at(-1)).toMatchObject({ fault: expect.stringContaining('mask: has no value') });
  const node = (await served.as('root').get('/api/c/one/tree/node?path=/keys')).json<NodeView>();
  expect([node.isMasked, await changesOf(served)]).toEqual([true, []]);
});
