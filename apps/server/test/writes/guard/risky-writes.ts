import type { ZooKeeper } from '@vivarium/client';
import type { Fault, JobView, ShellResult, UploadResult, WriteGuard } from '@vivarium/contract';
import { digestIdOf, hex64 } from '@vivarium/jute';
import { until } from '../../../../../e2e/harness/until.ts';
import type { Asker } from '../../asker.ts';
import type { MaskedTeam } from '../../auth/access/masks/masked-team.ts';

export const LOGIN = 'vivarium:secret';
export const OTHER_LOGIN = 'other:secret';
const OURS = [{ scheme: 'digest', id: digestIdOf(LOGIN), perms: 31 }];
const THEIRS = [{ scheme: 'digest', id: digestIdOf(OTHER_LOGIN), perms: 31 }];
const READ_ONLY = [{ scheme: 'world', id: 'anyone', perms: 1 }];
const LARGE = 'x'.repeat(1_060_000);

/** One attempt at a write, below a znode of its own. */
export interface Attempt {
  readonly team: MaskedTeam;
  /** A client with the dashboard's login and with another one. */
  readonly zk: ZooKeeper;
  readonly root: string;
  readonly asker: Asker;
  /** The page previews each job, and lets the shell ask its questions. */
  readonly isPage: boolean;
}

/** Sends the write, and returns `ok` or the code of the request's or the job's error. */
type Send = (guard: WriteGuard) => Promise<string>;

export interface RiskyWrite {
  readonly name: string;
  readonly refusal: string;
  /** The `guard` fields with which the write is made; absent if none suffices. */
  readonly confirmation?: (unchecked: string) => WriteGuard;
  /** Creates the znodes that the write needs, and returns the write. */
  readonly stage: (attempt: Attempt) => Promise<Send> | Send;
  /** The arguments of the command that makes the same write, its input, and the flag that confirms it. */
  readonly command?: (attempt: Attempt) => { args: string[]; input?: string; flag?: string };
}

async function decision({ asker }: Attempt, route: string, body: object): Promise<string> {
  const sent = await asker.post(route, body);
  if (sent.status !== 200) return sent.json<Fault>().code;
  const { job } = sent.json<{ job?: JobView | string | null }>();
  const ended = job ? await asker.until(typeof job === 'string' ? job : job.id) : null;
  return ended?.fault?.code ?? 'ok';
}

/** Runs a job, which only the page has to preview. */
const job =
  (attempt: Attempt, route: string, request: object): Send =>
  async (guard) => {
    const preview = attempt.isPage ? await attempt.asker.run(`${route}-plan`, request) : null;
    return decision(attempt, route, { ...request, plan: preview?.id, guard });
  };

/** Runs a job that needs a preview. */
const previewed =
  (attempt: Attempt, route: string, request: object, fields: (preview: JobView) => object): Send =>
  async (guard) => {
    const sent = await attempt.asker.post(`${route}-plan`, request);
    if (sent.status !== 200) return sent.json<Fault>().code;
    const preview = await attempt.asker.until(sent.json<{ job: JobView }>().job.id);
    return preview.fault?.code ?? decision(attempt, route, { ...fields(preview), plan: preview.id, guard });
  };

const shell =
  ({ asker, isPage }: Attempt, line: string): Send =>
  async (guard) => {
    const send = async (consent?: object) =>
      (await asker.post('/api/shell', { session: null, line, guard, consent })).json<
        ShellResult & { code: string | null }
      >();
    const first = await send(isPage ? {} : undefined);
    const plan = first.question?.plan && (await asker.until(first.question.plan)).id;
    const { question, exitCode, code } = plan ? await send({ plan }) : first;
    if (question?.final !== undefined) return 'IRREVERSIBLE';
    return exitCode === 0 ? 'ok' : (code ?? 'exit code 1');
  };

/** Writes to a znode in the version that it has. */
const single =
  (attempt: Attempt, op: 'set' | 'delete' | 'acl', path: string, fields: object = {}): Send =>
  async (guard) => {
    const { czxid, version, aversion } = (await attempt.zk.getData(path)).stat;
    const seen = { path, czxid: hex64(czxid), ...(op === 'acl' ? { aversion } : { version }) };
    return decision(attempt, `/api/tree/${op}`, { ...seen, ...fields, guard });
  };

const create =
  (attempt: Attempt, path: string, text: string): Send =>
  (guard) =>
    decision(attempt, '/api/tree/create', { path, data: btoa(text), kind: 'persistent', guard });

async function importOf(attempt: Attempt, file: string, target: string): Promise<Send> {
  const { upload } = (await attempt.asker.upload(file)).json<UploadResult>();
  return previewed(attempt, '/api/transfer/import', { upload, target }, () => ({ overwrite: true }));
}

async function exported({ asker }: Attempt, path: string): Promise<string> {
  const { id } = await asker.run('/api/transfer/export', { path });
  return (await asker.get(`/api/jobs/file?id=${id}`)).text;
}

function restore(attempt: Attempt, path: string, at: string): Send {
  const request = { path, at, below: true };
  return previewed(attempt, '/api/past/restore', request, ({ digest }) => ({ ...request, digest }));
}

/** Creates a masked value, and returns its parent. */
async function masked({ team, zk, root }: Attempt): Promise<string> {
  team.mask([`${root}/billing/pw`]);
  await zk.create(`${root}/billing/pw`, 'hunter-two', { parents: true });
  return `${root}/billing`;
}

/** Moves a value under a mask, and returns the move and a backup from before it. */
async function movedUnderMask({ team, zk, root, asker }: Attempt): Promise<{ id: string; at: string }> {
  team.mask([`${root}/vault`]);
  await zk.create(`${root}/open`, 'hunter-two');
  const at = await team.backUp();
  const move = { kind: 'move', path: `${root}/open`, target: `${root}/vault`, guard: { reviewed: true } };
  return { id: (await asker.run('/api/bulk/copy', move)).id, at };
}

/** Creates the znodes by which Kafka is recognized, and returns one that it needs. */
async function kafka({ zk, root, asker }: Attempt): Promise<string> {
  for (const path of [
    'brokers/ids',
    'brokers/topics',
    'brokers/seqid',
    'cluster/id',
    'config/topics',
    'admin/delete_topics',
    'isr_change_notification',
  ])
    await zk.create(`${root}/kafka/${path}`, '', { parents: true });
  const { path } = await zk.create(`${root}/kafka/controller_epoch`, '7');
  await until('Kafka is detected', async () =>
    (await asker.get('/api/applications')).text.includes(`${root}/kafka`),
  );
  return path;
}

const cli = ({ team }: Attempt, ...words: string[]) => ['cli', '-server', team.connect, ...words];
const lockOut = { refusal: 'LOCKS_EVERYBODY', confirmation: () => ({ lockOut: true }) };
const large = {
  refusal: 'LIMIT_UNKNOWN',
  confirmation: (member: string) => ({ uncheckedMembers: [member] }),
};
const unmasks = { refusal: 'UNMASKS', confirmation: () => ({ unmask: true }) };
const harms = { refusal: 'HARMS_APPLICATION', confirmation: () => ({ harmful: true }) };

export const RISKY_WRITES: readonly RiskyWrite[] = [
  {
    name: 'an ACL that locks everybody out',
    ...lockOut,
    stage: (a) => single(a, 'acl', a.root, { acl: READ_ONLY }),
  },
  {
    name: 'such an ACL on a subtree',
    ...lockOut,
    stage: (a) => job(a, '/api/bulk/acl', { path: a.root, acl: READ_ONLY }),
  },
  { name: 'such an ACL in the shell', ...lockOut, stage: (a) => shell(a, `setAcl ${a.root} world:anyone:r`) },
  {
    name: 'a large create while a member is down',
    ...large,
    stage: (a) => create(a, `${a.root}/large`, LARGE),
  },
  {
    name: 'a large save while a member is down',
    ...large,
    stage: (a) => single(a, 'set', a.root, { data: btoa(LARGE) }),
    command: (a) => ({
      args: cli(a, '--input', 'INPUT', 'set', a.root),
      input: LARGE,
      flag: '--allow-unchecked',
    }),
  },
  {
    name: 'a large copy while a member is down',
    ...large,
    async stage(a) {
      await a.zk.create(`${a.root}/large`, LARGE);
      return job(a, '/api/bulk/copy', { kind: 'copy', path: `${a.root}/large`, target: `${a.root}/copy` });
    },
  },
  {
    name: 'a large restore while a member is down',
    ...large,
    async stage(a) {
      await a.zk.create(`${a.root}/large`, LARGE);
      const at = await a.team.backUp();
      await a.zk.delete(`${a.root}/large`);
      return restore(a, a.root, at);
    },
    command: ({ team, root }) => ({
      args: [
        'restore',
        team.backups,
        '--subtree',
        root,
        '--connect',
        team.connect,
        '--admin-port',
        '0',
        '--data',
        'DATA',
        '--write',
      ],
      flag: '--allow-unchecked',
    }),
  },
  {
    name: 'a create without an ACL below a parent whose ACL is unreadable',
    refusal: 'ACL_NEEDED',
    async stage(a) {
      await a.zk.setACL(a.root, [...THEIRS, { scheme: 'world', id: 'anyone', perms: 4 }]);
      return create(a, `${a.root}/child`, 'password');
    },
  },
  {
    name: 'a create without an ACL below a parent whose ACL would lock Vivarium out',
    refusal: 'ACL_NEEDED',
    async stage(a) {
      await a.zk.setACL(a.root, [{ scheme: 'world', id: 'anyone', perms: 15 }]);
      return create(a, `${a.root}/child`, 'password');
    },
  },
  ...['copy', 'move'].map((kind) => ({
    name: `a ${kind} that exposes a masked value`,
    refusal: 'MASK_NEEDED',
    stage: async (a: Attempt) =>
      job(a, '/api/bulk/copy', { kind, path: await masked(a), target: `${a.root}/archive` }),
  })),
  {
    name: 'an import that exposes a masked value',
    refusal: 'MASK_NEEDED',
    stage: async (a) => importOf(a, await exported(a, await masked(a)), `${a.root}/archive`),
  },
  {
    name: 'a restore that exposes a masked value',
    ...unmasks,
    stage: async (a) => restore(a, `${a.root}/open`, (await movedUnderMask(a)).at),
  },
  {
    name: 'an undo that exposes a masked value',
    ...unmasks,
    async stage(a) {
      const { id } = await movedUnderMask(a);
      return (guard) => decision(a, '/api/undo', { id, guard });
    },
  },
  {
    name: 'a save that harms Kafka',
    ...harms,
    stage: async (a) => single(a, 'set', await kafka(a), { data: btoa('1') }),
  },
  { name: 'a delete that harms Kafka', ...harms, stage: async (a) => single(a, 'delete', await kafka(a)) },
  {
    name: 'a shell command that harms Kafka',
    ...harms,
    stage: async (a) => shell(a, `set ${await kafka(a)} 1`),
  },
  {
    name: 'a move that harms Kafka',
    ...harms,
    stage: async (a) =>
      job(a, '/api/bulk/copy', { kind: 'move', path: await kafka(a), target: `${a.root}/epoch` }),
  },
  {
    name: 'an import that harms Kafka',
    ...harms,
    async stage(a) {
      const epoch = await kafka(a);
      const file = await exported(a, epoch);
      await a.zk.setData(epoch, '8');
      return importOf(a, file, epoch);
    },
  },
  {
    name: 'a replace that harms Kafka',
    ...harms,
    async stage(a) {
      const search = { under: await kafka(a), query: '7', as: 'text', in: ['data'], matchCase: true };
      const { id } = await a.asker.run('/api/bulk/search', search);
      return previewed(a, '/api/bulk/replace', { search: id, replacement: '1' }, () => ({}));
    },
  },
  {
    name: 'a cleanup that harms Kafka',
    ...harms,
    async stage(a) {
      const request = { path: `${a.root}/kafka`, paths: [await kafka(a)], applicationsToo: true };
      return previewed(a, '/api/bulk/cleanup', request, () => ({}));
    },
  },
  {
    name: 'a shell command that cannot be undone',
    refusal: 'IRREVERSIBLE',
    confirmation: () => ({ irreversible: true }),
    stage: async (a) =>
      shell(a, `delete ${(await a.zk.create(`${a.root}/lock`, '', { mode: 'ephemeral' })).path}`),
  },
  {
    name: 'a move that loses a quota',
    refusal: 'MOVE_LOSES',
    confirmation: () => ({ acceptLoss: true }),
    async stage(a) {
      const { path } = await a.zk.create(`${a.root}/limited`, '');
      await a.zk.create(`/zookeeper/quota${path}/zookeeper_limits`, 'count=9,bytes=-1', { parents: true });
      await a.zk.create(`/zookeeper/quota${path}/zookeeper_stats`, 'count=0,bytes=0');
      return job(a, '/api/bulk/copy', { kind: 'move', path, target: `${a.root}/moved` });
    },
  },
  {
    name: 'a move that cannot read every znode',
    refusal: 'MOVE_INCOMPLETE',
    async stage(a) {
      const { path } = await a.zk.create(`${a.root}/app`, '');
      await a.zk.create(`${path}/theirs`, 'x', { acl: THEIRS });
      return job(a, '/api/bulk/copy', { kind: 'move', path, target: `${a.root}/moved` });
    },
  },
  {
    name: 'a deleteall of many znodes without their name',
    refusal: 'WRONG_NAME',
    async stage(a) {
      for (let each = 0; each < 21; each += 1) await a.zk.create(`${a.root}/${each}`, '');
      return shell(a, `deleteall ${a.root}`);
    },
  },
  {
    name: 'an import of a cut export',
    refusal: 'EXPORT_TRUNCATED',
    async stage(a) {
      await a.zk.create(`${a.root}/app/db`, 'db1', { parents: true, acl: OURS });
      const lines = (await exported(a, `${a.root}/app`)).split('\n');
      return importOf(a, lines.slice(0, 2).join('\n'), `${a.root}/imported`);
    },
  },
  {
    name: 'a replace inside a word that does not say whether to skip it',
    refusal: 'INSIDE_WORD',
    async stage(a) {
      await a.zk.setData(a.root, 'host=10.0.0.12');
      const search = { under: a.root, query: '10.0.0.1', as: 'text', in: ['data'], matchCase: true };
      const { id } = await a.asker.run('/api/bulk/search', search);
      return previewed(a, '/api/bulk/replace', { search: id, replacement: '10.0.0.9' }, () => ({}));
    },
  },
];
