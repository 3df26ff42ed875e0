import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import {
  type EnsembleClientOptions,
  EnsembleClients,
} from '../../../src/source/connection/ensemble-clients.ts';
import { type MemberList, MembersFile } from '../../../src/source/connection/members-file.ts';
import { ProvenMembers } from '../../../src/source/connection/proven-members.ts';
import { kindByRecord } from '../../../src/source/connection/same-ensemble.ts';
import type { TreeObservation } from '../../../src/storage/state/tree-facts.ts';

const buildServerLines = (...hosts: string[]): string[] =>
  hosts.map((host, index) => `server.${index + 1}=${host}:2888:3888`);
const config = buildServerLines('0.0.0.0', 'zk2', 'zk3').join('\n');
const LIST: MemberList = {
  config,
  members: [1, 2, 3].map((sid) => ({
    sid,
    host: `192.0.2.${sid}`,
    port: 2181,
    origin: sid === 1 ? 'given' : 'line',
  })),
};
const CONNECTION: EnsembleClientOptions = { connectString: '192.0.2.1:2181', options: {} };

async function savedFolder(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'vivarium-members-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const proven = await loaded(directory);
  await proven.keep(LIST);
  await proven.close();
  return directory;
}

async function loaded(
  directory: string,
  change: Partial<EnsembleClientOptions> = {},
): Promise<ProvenMembers> {
  const proven = new ProvenMembers(new EnsembleClients({ ...CONNECTION, ...change }));
  await proven.load(new MembersFile(directory));
  return proven;
}

it.each<[Partial<EnsembleClientOptions>, string[]]>([
  [{}, ['192.0.2.2', '192.0.2.3']],
  [{ networks: ['192.0.2.3/32'] }, ['192.0.2.3']],
  [{ connectString: '192.0.2.9:2181' }, []],
  [{ options: { tls: {} } }, []],
  [{ options: { proxy: { host: 'jump', port: 1080 } } }, []],
])('after a restart with %j, offers sessions the saved members %j', async (change, hosts) => {
  const { addresses } = await loaded(await savedFolder(), change);
  expect(addresses.map(({ host }) => host)).toEqual(hosts);
});

it('starts without members if their file is damaged', async () => {
  const directory = await savedFolder();
  await writeFile(join(directory, 'members.json'), '{"version":1,"list":');
  expect((await loaded(directory)).addresses).toEqual([]);
});

it('does not save the members of another ensemble that answers at the given address', async () => {
  const mark = { zxid: '0x1', node: null };
  const check = { known: null, doubt: { expected: mark, found: mark }, ready: async () => {} };
  const proven = new ProvenMembers(new EnsembleClients(CONNECTION), check);
  await proven.keep(LIST);
  expect(proven.list.members).toEqual([]);
});

const APP = { path: '/app', czxid: '0x5', ctimeMs: 1 };
const TREE: TreeObservation = {
  root: '/',
  zxid: '0x10',
  nodes: [APP],
  isComplete: true,
  servers: buildServerLines('zk1', '0.0.0.0', 'zk3'),
  isSynced: true,
};

it.each<[string, string, Partial<TreeObservation>, Partial<TreeObservation>]>([
  ['the same tree', 'member', {}, { zxid: '0x20' }],
  ['a tree that is still empty', 'member', { nodes: [] }, { nodes: [] }],
  ['staging with the same lines', 'foreign', {}, { nodes: [{ ...APP, ctimeMs: 2 }] }],
  ['only newer znodes', 'foreign', {}, { zxid: '0x20', nodes: [{ ...APP, czxid: '0x15' }] }],
  ['a copy on other hosts', 'foreign', {}, { servers: buildServerLines('a', 'zk2', 'c') }],
  ['a standalone copy', 'foreign', {}, { servers: [] }],
  ['an older copy', 'foreign', {}, { zxid: '0x8' }],
  ['a tree that needs a login', 'unknown', {}, { nodes: [], isComplete: false }],
])('takes a saved address with %s for %s', (_, kind, recorded, seen) => {
  expect(kindByRecord({ tree: { ...TREE, ...recorded }, config }, { ...TREE, ...seen })).toBe(kind);
});
