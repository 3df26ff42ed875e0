import type { ZooKeeper } from '@vivarium/client';
import type { Fault, JobView, ShellResult, UndoOffer, UploadResult, WriteGuard } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import type { Asker } from '../../asker.ts';

export type Answers = WriteGuard & { readonly typedName?: string; readonly ephemeralsToo?: boolean };

export interface Ending {
  readonly fault: Pick<Fault, 'code' | 'about'> | null;
  readonly undo?: string | undefined;
}

/** `root` has a JSON value and the child `leaf`. Its child `secret` would be masked. */
interface Place {
  readonly zk: ZooKeeper;
  readonly root: string;
  readonly asker: Asker;
}

type Send = (answers: Answers) => Promise<Ending>;
type Operation = (place: Place) => Promise<Send> | Send;

const READ_ONLY = [{ scheme: 'world', id: 'anyone', perms: 1 }];
const NO_WRITE = [{ scheme: 'world', id: 'anyone', perms: 29 }];

async function endOf(asker: Asker, job: JobView | string): Promise<Ending & { job: JobView }> {
  const ended = await asker.until(typeof job === 'string' ? job : job.id);
  return { fault: ended.fault, undo: ended.undo?.id, job: ended };
}

async function post({ asker }: Place, route: string, body: object): Promise<Ending & { job?: JobView }> {
  const sent = await asker.post(`/api/${route}`, body);
  if (sent.status !== 200) return { fault: sent.json<Fault>() };
  const { job, undo } = sent.json<{ job?: JobView | string | null; undo?: UndoOffer | null }>();
  return job ? endOf(asker, job) : { fault: null, undo: undo?.id };
}

const request =
  (place: Place, route: string, body: object): Send =>
  ({ typedName, ephemeralsToo, ...guard }) =>
    post(place, route, { ...body, typedName, ephemeralsToo, guard });

async function previewed(
  place: Place,
  route: string,
  body: object,
  fields: (preview: JobView) => object = () => ({}),
): Promise<Send> {
  const { fault, job } = await post(place, `${route}-plan`, body);
  if (fault !== null || job === undefined) return async () => ({ fault });
  return request(place, route, { ...fields(job), plan: job.id });
}

async function seen({ zk }: Place, path: string) {
  return { path, czxid: hex64((await zk.getData(path)).stat.czxid) };
}

/** The page sends `consent`, and gets questions. A script gets errors. */
const shell =
  ({ asker }: Place, line: string, isPage: boolean): Send =>
  async ({ typedName, ephemeralsToo, ...guard }) => {
    const run = async (fields: object) =>
      (await asker.post('/api/shell', { session: null, line, guard, ...fields })).json<ShellResult | Fault>();
    let result = await run(isPage ? { consent: {} } : { typedName });
    const plan = 'question' in result ? result.question?.plan : undefined;
    if (plan)
      result = await run({ consent: { plan: (await asker.until(plan)).id, typedName, ephemeralsToo } });
    if ('meaning' in result) return { fault: result };
    if (result.question) return { fault: { code: 'IRREVERSIBLE', about: `(${result.question.final})` } };
    if (result.job !== undefined) return endOf(asker, result.job);
    return { fault: result.code === null ? null : { code: result.code }, undo: result.undo?.id };
  };

/** Adds enough znodes to need a typed name. */
async function crowd({ zk, root }: Place, mode: 'persistent' | 'ephemeral'): Promise<string[]> {
  const paths = Array.from({ length: 21 }, (_, n) => `${root}/n${n}`);
  await Promise.all(paths.map((path, n) => zk.create(path, '', n === 0 ? { mode } : {})));
  return paths;
}

async function importOf(place: Place, values: object, prune: boolean, overwrite = true): Promise<Send> {
  const { upload } = (await place.asker.upload(JSON.stringify(values))).json<UploadResult>();
  return previewed(place, 'transfer/import', { upload, target: place.root, prune }, () => ({ overwrite }));
}

const inShell = (name: string, lineOf: (place: Place) => Promise<string> | string) =>
  Object.fromEntries(
    [true, false].map((isPage): [string, Operation] => [
      `${isPage ? 'Shell page' : 'Shell script'}: ${name}`,
      async (place) => shell(place, await lineOf(place), isPage),
    ]),
  );

export const OPERATIONS: Readonly<Record<string, Operation>> = {
  'single: create': (at) =>
    request(at, 'tree/create', { path: `${at.root}/new`, data: btoa('1'), kind: 'persistent' }),
  'single: set': async (at) =>
    request(at, 'tree/set', { ...(await seen(at, at.root)), version: 0, data: btoa('2') }),
  'single: set at an old version': async (at) =>
    request(at, 'tree/set', { ...(await seen(at, at.root)), version: 5, data: btoa('2') }),
  async 'single: set a masked value'(at) {
    const { path } = await at.zk.create(`${at.root}/secret`, 'old');
    return request(at, 'tree/set', { ...(await seen(at, path)), version: 0, data: btoa('2') });
  },
  'single: delete': async (at) =>
    request(at, 'tree/delete', { ...(await seen(at, `${at.root}/leaf`)), version: 0 }),
  'single: ACL': async (at) =>
    request(at, 'tree/acl', { ...(await seen(at, at.root)), aversion: 0, acl: NO_WRITE }),
  'single: ACL that locks out': async (at) =>
    request(at, 'tree/acl', { ...(await seen(at, at.root)), aversion: 0, acl: READ_ONLY }),
  async 'transaction: set two values'(at) {
    const paths = await Promise.all([at.root, `${at.root}/leaf`].map((path) => seen(at, path)));
    return previewed(at, 'bulk/edit', {
      edits: paths.map((each) => ({ ...each, version: 0, data: btoa('2') })),
    });
  },
  ...inShell('create', ({ root }) => `create ${root}/new 1`),
  ...inShell('set', ({ root }) => `set ${root} 2`),
  ...inShell('ACL that locks out', ({ root }) => `setAcl ${root} world:anyone:r`),
  ...inShell(
    'delete an ephemeral znode',
    async ({ zk, root }) => `delete ${(await zk.create(`${root}/lock`, '', { mode: 'ephemeral' })).path}`,
  ),
  ...inShell('deleteall', async (at) => crowd(at, 'ephemeral').then(() => `deleteall ${at.root}`)),
  async 'job: delete'(at) {
    await crowd(at, 'ephemeral');
    return previewed(at, 'bulk/delete', { path: at.root }, ({ digest }) => ({ digest }));
  },
  'job: delete a selection': async (at) =>
    previewed(at, 'bulk/cleanup', {
      path: at.root,
      paths: await crowd(at, 'persistent'),
      applicationsToo: true,
    }),
  'job: ACL that locks out': (at) => request(at, 'bulk/acl', { path: at.root, acl: READ_ONLY }),
  'job: copy': (at) =>
    request(at, 'bulk/copy', { kind: 'copy', path: `${at.root}/leaf`, target: `${at.root}/copy` }),
  async 'job: move that loses a quota'(at) {
    const body = { kind: 'move', path: `${at.root}/leaf`, target: `${at.root}/moved` };
    const quota = `/zookeeper/quota${body.path}`;
    await at.zk.create(`${quota}/zookeeper_limits`, 'count=9,bytes=-1', { parents: true });
    await at.zk.create(`${quota}/zookeeper_stats`, 'count=0,bytes=0');
    return previewed(at, 'bulk/copy', body, () => body);
  },
  'job: import that prunes': (at) => crowd(at, 'persistent').then(() => importOf(at, { leaf: '{}' }, true)),
  'job: import that breaks JSON': (at) => importOf(at, { leaf: '{"b":' }, false),
  'job: import that would break JSON if it overwrote': (at) =>
    importOf(at, { leaf: '{"b":', new: '1' }, false, false),
};
