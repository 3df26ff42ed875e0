// @module-tag ci
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkRequest, ZooKeeper } from '@vivarium/client';
import { type CreateResult, JAVA_VALUE_BYTES_MAX, type JobResult, type SetResult } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Ensemble, startEnsemble } from '../../../../../e2e/harness/ensemble.ts';
import { run, vivariumCommand } from '../../../../../e2e/harness/index.ts';
import { until } from '../../../../../e2e/harness/until.ts';
import { freshDirectory } from '../../../../../e2e/harness/work-directory.ts';
import { requirePackages, USUAL_PACKAGES } from '../../../../../e2e/interop/debian-packages.ts';
import { subject } from '../../../../../e2e/interop/subject.ts';
import { EnsembleClients } from '../../../src/source/connection/ensemble-clients.ts';
import { stateOf } from '../../../src/storage/state/ensemble-state.ts';
import { Asker, countOf } from '../../asker.ts';
import { type Serving, serve } from '../../serve.ts';
import { PREVIEWS } from '../plans/job-kinds.ts';
import { OPEN } from '../plans/trees.ts';

const LARGE = 'o'.padEnd(1_060_000, 'x');
/** The member with the lowest limit, 1.5 MB. The others accept 8 MB. */
const LOW_SID = 2;

let ensemble: Ensemble;
let serving: Serving;
let script: Asker;
let zk: ZooKeeper;
let ensembleDir: string;
let low: string;

const createBody = (path: string, text = LARGE) => ({ path, kind: 'persistent', data: btoa(text) });

async function setBody(path: string, text: string) {
  const { czxid, version } = (await zk.getData(path)).stat;
  return { path, data: btoa(text), czxid: hex64(czxid), version };
}

const untilMembersUp = (count: number) =>
  until(`${count} members are up`, async () => {
    const { text } = await script.get('/metrics');
    return text.match(/^vivarium_member_up.* 1$/gm)?.length === count;
  });

beforeAll(async () => {
  if (subject === 'apache') await requirePackages(USUAL_PACKAGES);
  ensemble = await startEnsemble({
    members: [subject, subject, subject],
    listsClientPorts: true,
    flagsOf: (sid) => [`-Djute.maxbuffer=${sid === LOW_SID ? 1_500_000 : 8_000_000}`],
  });
  low = ensemble.member(LOW_SID).server.address;
  const { address, port } = ensemble.member(3).server;
  zk = new ZooKeeper(address, { maxRequestBytes: 8_000_000 });
  const auth = [{ scheme: 'digest', auth: 'ann:secret' }];
  const dataDir = freshDirectory('limits');
  const state = stateOf(dataDir, 'test');
  ensembleDir = state.dir;
  const watched = {
    members: [{ id: 1, host: '127.0.0.1', port, name: address }],
    clients: new EnsembleClients({ connectString: address, options: { auth } }),
    follows: true,
    label: 'test',
    embedded: false,
    canary: false,
    pollIntervalMs: 200,
  };
  serving = await serve({ port: 0, dataDir, state, watched, defaultMode: 'open', log: console.error });
  script = await Asker.enter({ serving, base: `http://127.0.0.1:${serving.port}` });
  await untilMembersUp(3);
});
afterAll(async () => {
  await zk.close();
  await serving.close();
  await ensemble.end();
});

it('rejects a size that a discovered member refuses, also on a connection with a login', async () => {
  const answer = await script.post('/api/tree/create', createBody('/refused', LARGE + LARGE));
  expect([answer.status, await zk.exists('/refused')]).toEqual([413, null]);
});

it('needs no confirmation if every member accepts the size, and warns about Java clients', async () => {
  const warningsAt = async (bytes: number) => {
    const answer = await script.post('/api/tree/create', createBody(`/size${bytes}`, 'x'.repeat(bytes)));
    expect(answer.status).toBe(200);
    return answer.json<CreateResult>().warnings?.map(({ code }) => code);
  };
  expect(await warningsAt(JAVA_VALUE_BYTES_MAX)).toBeUndefined();
  expect(await warningsAt(JAVA_VALUE_BYTES_MAX + 1)).toEqual(['JAVA_READ_LIMIT']);
  expect(await warningsAt(LARGE.length)).toEqual(['JAVA_READ_LIMIT']);
});

it('names the configured members that a plain client has no address for', async () => {
  const uncheckedMembers = ['server.1 (127.0.0.1)', 'server.2 (127.0.0.1)'];
  expect(await checkRequest(zk, LARGE.length)).toEqual({ fits: true, uncheckedMembers });
});

it('the command line asks the members that it discovers, and names the one that refuses', async () => {
  const input = join(freshDirectory('input'), 'value');
  writeFileSync(input, Buffer.alloc(3_000_000));
  await zk.create('/cli', 'small');
  const args = ['cli', '-server', ensemble.member(3).server.address, '--input', input, 'set', '/cli'];
  const { code, stderr } = await run(vivariumCommand.file, [...vivariumCommand.args, ...args]);
  expect(stderr).toContain(`exceeds jute.maxbuffer on ${low}`);
  expect([code, (await zk.exists('/cli'))?.dataLength]).toEqual([1, 5]);
});

describe('while a member is down', () => {
  beforeAll(async () => {
    await ensemble.member(LOW_SID).server.kill();
    await untilMembersUp(2);
  });

  it.each([
    ['create', null],
    ['set', 5],
  ])('the command line’s %s needs --allow-unchecked', async (command, bytesBefore) => {
    const path = `/cli-${command}`;
    if (bytesBefore !== null) await zk.create(path, 'small');
    const input = join(freshDirectory('input'), 'value');
    writeFileSync(input, LARGE);
    const cli = [...vivariumCommand.args, 'cli', '-server', ensemble.member(3).server.address];
    const write = async (...flags: string[]) => {
      const ended = await run(vivariumCommand.file, [...cli, ...flags, '--input', input, command, path]);
      await zk.sync('/');
      return { ...ended, bytes: (await zk.exists(path))?.dataLength ?? null };
    };
    const refused = await write();
    expect(refused).toMatchObject({ code: 1, bytes: bytesBefore });
    for (const part of [`could not check jute.maxbuffer on ${low}`, '--allow-unchecked'])
      expect(refused.stderr).toContain(part);
    expect(await write('--allow-unchecked')).toMatchObject({ code: 0, bytes: LARGE.length });
  });

  /** Expects that a request changes nothing at these paths until it confirms the member that is down. */
  async function expectConfirmation(route: string, body: object, ...paths: string[]): Promise<void> {
    const stats = () => Promise.all(paths.map((path) => zk.exists(path)));
    const before = await stats();
    const send = (...uncheckedMembers: string[]) =>
      script.post(route, { ...body, guard: { uncheckedMembers } });
    for (const answer of [await script.post(route, body), await send('another:2181')])
      expect(answer.json()).toMatchObject({ code: 'LIMIT_UNKNOWN', about: low });
    expect(await stats()).toEqual(before);
    const answer = await send(low);
    expect(answer.status, answer.text).toBe(200);
    const { job } = answer.json<{ job?: string | JobResult['job'] | null }>();
    if (job) expect((await script.until(typeof job === 'string' ? job : job.id)).fault).toBeNull();
    expect(await stats()).not.toEqual(before);
  }

  it('a large create, save and undo need a confirmation', async () => {
    await expectConfirmation('/api/tree/create', createBody('/single'), '/single');
    await expectConfirmation('/api/tree/set', await setBody('/single', `${LARGE}!`), '/single');
    const { undo } = (await script.post('/api/tree/set', await setBody('/single', ''))).json<SetResult>();
    await expectConfirmation('/api/undo', { id: undo?.id }, '/single');
  });

  it('a save and its undo need a confirmation if their values are large only together', async () => {
    const paths = ['/half1', '/half2'];
    for (const path of paths) await zk.create(path, 'x'.repeat(600_000));
    const edits = await Promise.all(paths.map((path) => setBody(path, 'y'.repeat(600_000))));
    const plan = await script.run('/api/bulk/edit-plan', { edits });
    expect([plan.uncheckedMembers, countOf(plan, 'limitUnknown')]).toEqual([[low], 2]);
    await expectConfirmation('/api/bulk/edit', { plan: plan.id }, ...paths);
    const { jobs } = (await script.get('/api/jobs')).json<{ jobs: JobResult['job'][] }>();
    await expectConfirmation('/api/undo', { id: jobs.at(-1)?.id }, ...paths);
  });

  it.each(['import', 'apply', 'restore', 'copy', 'move', 'replace'])(
    'the plan of %s names the member, and its job needs a confirmation',
    { tags: ['release'] },
    async (kind) => {
      const here = `/${kind}/here`;
      const there = `/${kind}/there`;
      await zk.create(here, LARGE, { parents: true });
      if (kind === 'apply') await zk.create(there, `${LARGE}!`);
      const wanted = { [here]: { data: `${LARGE}!`, acl: OPEN } };
      const [plan, route, body] = await PREVIEWS[kind]!({ asker: script, ensembleDir, here, there, wanted });
      expect([plan.uncheckedMembers, countOf(plan, 'limitUnknown')]).toEqual([[low], 1]);
      await expectConfirmation(route, body, here, there);
    },
  );

  it('large writes in the shell need a confirmation', { tags: ['release'] }, async () => {
    for (const line of [`create /shell ${LARGE}`, `set /shell ${LARGE}!`])
      await expectConfirmation('/api/shell', { session: null, line, consent: {} }, '/shell');
  });

  it('a job needs no confirmation if its large row is unticked', async () => {
    await zk.create('/ticks/large', LARGE, { parents: true });
    const request = { kind: 'copy', path: '/ticks', target: '/ticked' };
    const { id: plan } = await script.run('/api/bulk/copy-plan', request);
    const ticks = { subtrees: [{ path: '/ticked/large', isTicked: false }] };
    expect((await script.run('/api/bulk/copy', { ...request, plan, ticks })).state).toBe('done');
  });

  it('a job stops before an unconfirmed large write, and resumes once it is confirmed', async () => {
    await zk.create('/source', LARGE);
    const { id, fault } = await script.run('/api/bulk/copy', {
      kind: 'copy',
      path: '/source',
      target: '/target',
    });
    expect([fault?.code, await zk.exists('/target')]).toEqual(['LIMIT_UNKNOWN', null]);
    await expectConfirmation('/api/jobs/resume', { id }, '/target');
  });
});
