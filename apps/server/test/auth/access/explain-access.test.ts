import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { explainAccess } from '../../../src/index.ts';

const FILE = `version: 1
server: { dataDir: ./data }
login: { local: true }
ensembles:
  - { name: pay, tag: PROD, connect: '127.0.0.1:1' }
  - { name: solr, connect: '127.0.0.1:2' }
access:
  - { role: editor, to: [group:payments], on: [pay], below: [/config] }
  - { role: admin, to: [local:ada], on: ['*'] }
`;
let dir: string;
let file: string;

beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), 'vivarium-explain-'));
  file = join(dir, 'vivarium.yaml');
  await writeFile(file, FILE);
});
afterAll(() => rm(dir, { recursive: true }));

it('vivarium access explain says step by step why a write is refused, and who can do it', async () => {
  const asked = { file, user: 'mira', groups: ['payments'], right: 'edit', path: '/locks' } as const;
  const { lines, isAllowed } = await explainAccess(asked);
  expect(isAllowed).toBe(false);
  expect(lines).toEqual([
    'user:mira, groups payments',
    'edit in pay at /locks: no',
    '  yes  matched as group:payments',
    '  yes  editor in pay by line 8',
    '  yes  requires the editor role',
    '  no   writes are limited to /config',
    'Who can: local:ada (admin)',
  ]);
});

it('without a right it lists what somebody may do', async () => {
  expect((await explainAccess({ file, user: 'ada', groups: [] })).lines).toEqual([
    'local:ada, no known groups',
    'pay, solr: admin through local:ada (view, edit, operate, maintain, inspect, connections, export, unlock, reveal, audit, admin)',
  ]);
  const { lines } = await explainAccess({ file, user: 'mira', groups: ['payments'] });
  expect(lines).toEqual([
    'user:mira, groups payments',
    'pay: editor through group:payments (view, edit, export; writes below /config)',
    'solr: nothing',
  ]);
});
