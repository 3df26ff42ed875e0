// @module-tag ci
// Records how each write ends for each entry point, safe mode and role. A write is sent without any confirmation, and
// again with the one that each refusal asks for, so the record also has their order.
import { readdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { AuditPage, Fault, SafeMode } from '@vivarium/contract';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { until } from '../../../../../e2e/harness/until.ts';
import { freshDirectory } from '../../../../../e2e/harness/work-directory.ts';
import { type MaskedTeam, ROLES, startMaskedTeam } from '../../auth/access/masks/masked-team.ts';
import { declared } from '../../auth/access/team.ts';
import { type Answers, type Ending, OPERATIONS } from './operations.ts';

interface Setting {
  readonly mode: SafeMode;
  readonly parent: string;
  readonly isReasonRequired?: true;
}

const SETTINGS: Readonly<Record<string, Setting>> = {
  open: { mode: 'open', parent: '/free' },
  locked: { mode: 'locked', parent: '/free' },
  'review, reason, protected, Kafka': {
    mode: 'review',
    parent: '/kafka/brokers/topics',
    isReasonRequired: true,
  },
};
const ANSWERS: Readonly<Record<string, (about: string) => Answers>> = {
  REVIEW_NEEDED: () => ({ reviewed: true }),
  REASON_NEEDED: () => ({ reason: 'Tidy up', ticket: 'OPS-1' }),
  PROTECTED: (confirm) => ({ confirm }),
  WRONG_NAME: (typedName) => ({ typedName }),
  EPHEMERALS_INSIDE: () => ({ ephemeralsToo: true }),
  MOVE_LOSES: () => ({ acceptLoss: true }),
  LOCKS_EVERYBODY: () => ({ lockOut: true }),
  OVERWRITES_MASKED: () => ({ overwriteMasked: true }),
  HARMS_APPLICATION: () => ({ harmful: true }),
  BREAKS_SYNTAX: () => ({ allowBroken: true }),
  IRREVERSIBLE: () => ({ irreversible: true }),
};
/** The fields of records that differ from run to run, or never. */
const IGNORED = /^(seq|job|from|at|.*Ms|.*zxid|connection|ensemble|members)$/;

let member: Awaited<ReturnType<typeof startServer>>;
let team: MaskedTeam;
let roots = 0;

beforeAll(async () => {
  const config = { dataDir: freshDirectory('member'), clientPortAddress: '127.0.0.1', clientPort: '0' };
  member = await startServer(zooConfigFrom({ ...config, forceSync: 'no' }), {
    logger: lineLogger(() => undefined),
  });
  team = await startMaskedTeam(
    { what: 'roleTaken', path: '/election', name: 'one', how: null },
    { connect: `127.0.0.1:${member.clientPort}` },
  );
  const kafka = ['brokers/ids', 'brokers/topics', 'brokers/seqid', 'cluster/id', 'config/topics'];
  for (const path of [...kafka, 'admin/delete_topics', 'isr_change_notification', 'controller_epoch'])
    await team.zk.create(`/kafka/${path}`, '', { parents: true });
  await team.zk.create('/free', '');
  await team.as('admin').post('/api/guard', { action: 'protect', prefixes: ['/kafka'] });
  await until('Kafka is detected', async () =>
    (await team.as('admin').get('/api/applications')).text.includes('/kafka'),
  );
});
afterAll(async () => {
  await team.close();
  await member.stop();
});

/** Returns the refusals of a write in their order, and how it has ended. */
async function climb(send: (answers: Answers) => Promise<Ending>): Promise<{ steps: string[]; end: Ending }> {
  const steps: string[] = [];
  for (let answers: Answers = {}; ;) {
    const end = await send(answers);
    const { code, about }: Partial<Fault> = end.fault ?? {};
    const step = [code ?? 'ok', about ?? []].flat().join(' ');
    const answer = steps.includes(step) ? undefined : ANSWERS[code ?? ''];
    steps.push(step);
    if (answer === undefined) return { steps, end };
    answers = { ...answers, ...answer(about ?? '') };
  }
}

const stable = (record: unknown): string =>
  JSON.stringify(record, (key, value) => {
    if (IGNORED.test(key) || value === null) return undefined;
    if (key === 'undo') return 'offered';
    if (key === 'parents') return value.map(({ path }: { path: string }) => path);
    if (value.constructor === Object) return Object.fromEntries(Object.entries(value).sort());
    return key.endsWith('Sha256') ? value.slice(0, 8) : value;
  }).replaceAll('"', '');

/** Returns the audit and undo records of the writes below `root`, without those of numbered znodes but the first. */
async function recordsOf(root: string, undo: string | undefined): Promise<string[]> {
  const { records } = (await team.as('admin').get(`/api/audit?path=${root}`)).json<AuditPage>();
  const dir = dirname(team.backups);
  const file = (await readdir(dir, { recursive: true })).find((name) => name.endsWith(`${undo}.jsonl`));
  const steps = file === undefined ? [] : (await readFile(join(dir, file), 'utf8')).trim().split('\n');
  return [
    ...records.filter(({ op }) => !op.endsWith('Plan')).map((each) => `audit ${stable(each)}`),
    ...steps.filter((line) => line.includes('"op"')).map((line) => `undo ${stable(JSON.parse(line))}`),
  ]
    .filter((line) => !/\/n[1-9]/.test(line))
    .sort();
}

it('gives each write its recorded outcome, audit records and undo', async () => {
  const lines: string[] = [];
  for (const [name, stage] of Object.entries(OPERATIONS)) {
    lines.push(name);
    for (const [setting, { mode, parent, isReasonRequired = false }] of Object.entries(SETTINGS))
      for (const role of ROLES) {
        roots += 1;
        const root = `${parent}/case${roots}x`;
        team.mask([`${root}/secret`], { writes: { ...declared('').writes, mode, isReasonRequired } });
        await team.zk.create(root, '{"a":1}');
        await team.zk.create(`${root}/leaf`, '{"b":1}');
        const { steps, end } = await climb(await stage({ zk: team.zk, root, asker: team.as(role) }));
        const records = role === 'admin' && mode === 'review' ? await recordsOf(root, end.undo) : [];
        const shown = [
          `  ${setting}; ${role}: ${steps.join(' > ')}`,
          ...records.map((each) => `    ${each}`),
        ];
        lines.push(...shown.map((line) => line.replaceAll(parent, '').replace(/case\d+x/g, 'root')));
      }
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('outcomes.txt');
}, 240_000);

it('lists the confirmations of a plan in its preview, and all that are missing in a refusal', async () => {
  const root = '/kafka/brokers/topics/listed';
  const asker = team.as('admin');
  team.mask([], { writes: { ...declared('').writes, mode: 'review' } });
  await team.zk.create(root, '');
  const send = await OPERATIONS['job: delete']?.({ zk: team.zk, root, asker });
  const planned = [
    { code: 'WRONG_NAME', names: ['listed'], count: 22 },
    { code: 'EPHEMERALS_INSIDE', names: [], count: 1 },
  ];
  expect((await asker.run('/api/bulk/delete-plan', { path: root })).confirmations).toEqual(planned);
  expect((await send?.({}))?.fault).toMatchObject({
    confirmations: [
      { code: 'REVIEW_NEEDED', names: [] },
      { code: 'PROTECTED', names: ['/kafka'] },
    ],
  });
  const harm = { code: 'HARMS_APPLICATION', names: [root] };
  expect((await send?.({ reviewed: true, confirm: '/kafka' }))?.fault).toMatchObject({
    confirmations: [...planned, harm],
  });
  expect((await asker.get('/api/applications/meaning?path=/kafka')).json()).toMatchObject({
    confirmations: { delete: [{ ...harm, names: ['/kafka'] }] },
  });
  expect((await asker.get('/api/applications/meaning?path=/')).json()).toMatchObject({
    confirmations: { aclBelow: [{ ...harm, names: ['/kafka'] }], acl: [], save: [] },
  });
});
