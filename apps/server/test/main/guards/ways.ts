import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { TeamSource } from '@vivarium/config';
import type { AddEnsembleResult } from '@vivarium/contract';
import { onTestFinished } from 'vitest';
import { Document } from 'yaml';
import { parseUpArguments } from '../../../../cli/test/parse-arguments.ts';
import { ApiTokens } from '../../../src/auth/login/api-tokens.ts';
import { startDashboard } from '../../../src/main/start-dashboard.ts';
import { serveTeam } from '../../../src/main/team/serve-team.ts';
import { Asker } from '../../asker.ts';
import { formOf, temporaryFolder } from '../../connections/desktop.ts';
import { enter } from '../../dashboard.ts';
import type { Guard, Users } from './guards.ts';

/** A guard as somebody typed it. */
export interface Typed {
  readonly guard: Guard;
  readonly value: string;
  /** Whether its key, variable or flag has a mistake. */
  readonly isMisnamed: boolean;
}

export interface Started extends Users {
  /** The warnings in the log or the terminal, and the refusals of forms. */
  readonly said: readonly string[];
  /** What `vivarium check` would read. */
  readonly source?: TeamSource;
}

/** A way to declare guards. */
export interface Way {
  readonly name: string;
  readonly knows: (guard: Guard) => boolean;
  /** Starts the product for the running test. Rejects if it refuses the declaration. */
  readonly start: (connect: string, typed: readonly Typed[]) => Promise<Started>;
}

function teamKeys(connect: string, dataDir: string): [string, string][] {
  return Object.entries({
    'server.listen': '127.0.0.1:0',
    'server.dataDir': dataDir,
    'login.local': 'true',
    'ensembles.0.name': 'pay',
    'ensembles.0.connect': connect,
    ...(connect.includes('pay') ? {} : { 'ensembles.0.chroot': '/pay' }),
    'ensembles.0.watch.adminPort': '0',
    'access.0.role': 'editor',
    'access.0.to': 'token:editor',
    'access.0.on': 'pay',
    'access.1.role': 'admin',
    'access.1.to': 'token:admin',
    'access.1.on': '*',
    'access.1.backups': 'true',
  });
}

async function serve(source: TeamSource, dataDir: string): Promise<Started> {
  const tokens = new ApiTokens(dataDir, Date.now);
  const [admin, editor] = [await tokens.add('admin', 86_400_000), await tokens.add('editor', 86_400_000)];
  const said: string[] = [];
  const write = (line: string): void => {
    const { event, text } = JSON.parse(line);
    if (event === 'config-warning') said.push(text);
  };
  const server = await serveTeam({ file: source, write, print: () => undefined });
  onTestFinished(() => server.close());
  const as = (token: string) =>
    Asker.of(`http://127.0.0.1:${server.port}`, { authorization: `Bearer ${token}` });
  return { api: '/api/c/pay', admin: as(admin), editor: as(editor), said, source };
}

async function up(args: readonly string[]): Promise<Started & { said: string[] }> {
  const said: string[] = [];
  const print = (line: string): void => void (line.startsWith('Warning') && said.push(line));
  const options = parseUpArguments(['--port=0', '--data', await temporaryFolder(), ...args]);
  const serving = await startDashboard({ ...options, print });
  onTestFinished(() => serving.close());
  const base = `http://127.0.0.1:${serving.port}`;
  const user = Asker.of(base, { cookie: await enter({ serving, base }), origin: base });
  return { api: '/api', admin: user, editor: user, said };
}

async function byFile(connect: string, typed: readonly Typed[]): Promise<Started> {
  const dataDir = await temporaryFolder();
  const document = new Document({ version: 1 });
  const guards = typed.map(
    ({ guard, value, isMisnamed }) => [guard.key + (isMisnamed ? 'x' : ''), value] as const,
  );
  for (const [key, value] of [...teamKeys(connect, dataDir), ...guards])
    document.setIn(
      key.split('.').map((part) => (/\d/.test(part) ? Number(part) : part)),
      value || null,
    );
  const file = join(dataDir, 'vivarium.yaml');
  await writeFile(file, document.toString({ nullStr: '' }));
  return serve(file, dataDir);
}

async function byVariables(connect: string, typed: readonly Typed[]): Promise<Started> {
  const dataDir = await temporaryFolder();
  const guards = typed.map(
    ({ guard, value, isMisnamed }) => [guard.key.slice(isMisnamed ? 1 : 0), value] as const,
  );
  const variables = [...teamKeys(connect, dataDir), ...guards].map(([key, value]) => [
    `VIVARIUM_${key.replace(/\.|(?=[A-Z])/g, '_').toUpperCase()}`,
    value,
  ]);
  return serve({ env: Object.fromEntries(variables) }, dataDir);
}

function byFlags(connect: string, typed: readonly Typed[]): Promise<Started> {
  const flags = typed.map(({ guard, value, isMisnamed }) => `${guard.flag}${isMisnamed ? 'x' : ''}=${value}`);
  return up(['--connect', connect, '--admin-port=0', ...flags]);
}

/** Adds the guards to a connection whose safe mode was Direct. The page has no names to mistype. */
async function byPage(connect: string, typed: readonly Typed[]): Promise<Started> {
  const started = await up(['--saved']);
  const { admin, said } = started;
  const { name } = (await admin.post('/api/server/ensembles/add', formOf(connect))).json<AddEnsembleResult>();
  if (!name) throw new Error('the address was refused');
  const api = `/api/c/${name}`;
  await admin.post(`${api}/guard`, { action: 'mode', mode: 'open' });
  // The lock is first in the list, and would refuse the other changes.
  for (const { guard, value } of [...typed].reverse()) {
    const action = guard.key.split('.').at(-1);
    const change = action === 'mode' ? { mode: value } : { prefixes: [value.replace('/pay', '')] };
    const sent = await (action === 'tag'
      ? admin.post('/api/server/ensembles/edit', { ...formOf(connect, { tag: value }), name, keep: [] })
      : admin.post(`${api}/guard`, { action, ...change }));
    if (sent.status === 400) said.push(`the form refuses this ${action}`);
  }
  return { ...started, api };
}

export const WAYS: readonly Way[] = [
  { name: 'file', knows: () => true, start: byFile },
  { name: 'variables', knows: () => true, start: byVariables },
  { name: 'flags', knows: ({ flag }) => flag !== undefined, start: byFlags },
  { name: 'page', knows: ({ key }) => /tag|mode|protect/.test(key), start: byPage },
];
