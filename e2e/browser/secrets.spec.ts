import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import type { ZooKeeper } from '@vivarium/client';
import { type AuditPage, type JobList, jobKind } from '@vivarium/contract';
import { Asker, countOf } from '../../apps/server/test/asker.ts';
import { MARKER, MarkedTree, SECRET } from '../../apps/server/test/auth/access/masks/marked-tree.ts';
import { Sweep } from '../../apps/server/test/auth/access/masks/sweep.ts';
import { freePort } from '../harness/free-port.ts';
import { until } from '../harness/until.ts';
import { JOB_PATHS, runEveryJob } from './every-job.ts';
import { chooseMore } from './node-menu.ts';
import { expectClean } from './page-checks.ts';
import { runCli, serve } from './team-server.ts';
import { editor, expect, press, test } from './vivarium.ts';

const PASSWORD = 'correct horse battery';
const PASSWORD_PATH = '/vault/db/password';

const invitations = new Map<string, string>();
let folder: string;
let config: string;
let origin: string;
let connect: string;
let stop: () => Promise<void>;
let askers: Record<'viewer' | 'editor' | 'admin', Asker>;

async function askerWithToken(name: string): Promise<Asker> {
  const [token] = /vivarium_\S+/.exec(await runCli(config, ['token', 'add', name, '--days', '1'])) ?? [];
  return Asker.of(origin, { authorization: `Bearer ${token}` });
}

test.beforeEach(async ({ vivarium }) => {
  folder = mkdtempSync(join(tmpdir(), 'vivarium-secrets-'));
  config = join(folder, 'vivarium.yaml');
  const listen = `127.0.0.1:${await freePort()}`;
  origin = `http://${listen}`;
  connect = vivarium.members.join(',');
  writeFileSync(
    config,
    `version: 1
server: { listen: '${listen}' }
login: { local: true }
ensembles:
  - name: pay
    connect: '${connect}'
    watch: { probe: false, tap: true, adminPort: 0 }
    writes: { mode: review }
    mask: [/vault]
access:
  - { role: admin, to: [local:ada, token:admin], on: ['*'] }
  - { role: editor, to: [token:editor], on: ['*'] }
  - { role: viewer, to: [local:vic, token:viewer], on: ['*'] }
`,
  );
  askers = {
    viewer: await askerWithToken('viewer'),
    editor: await askerWithToken('editor'),
    admin: await askerWithToken('admin'),
  };
  for (const name of ['ada', 'vic'])
    invitations.set(name, /http\S+/.exec(await runCli(config, ['account', 'add', name]))?.[0] ?? '');
  stop = await serve(config, {});
});
test.afterEach(async () => {
  await stop();
  rmSync(folder, { recursive: true, force: true });
});

const isLive = (page: Page) => expect(page.locator('[data-link=live]').first()).toBeVisible();

async function acceptInvitation(page: Page, name: string): Promise<void> {
  await page.goto(invitations.get(name) ?? '');
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await page.getByLabel('Confirm password').fill(PASSWORD);
  await press(page, 'Save and sign in');
  await isLive(page);
}

async function signIn(page: Page, name: string): Promise<void> {
  await page.getByLabel('Name').fill(name);
  await page.getByLabel('Password').fill(PASSWORD);
  await press(page, 'Sign in');
  await isLive(page);
}

async function signOut(page: Page): Promise<void> {
  await page.getByTestId('preferences').click();
  await press(page, /: Sign out$/);
  await press(page.locator('dialog'), /^(Discard and s|S)ign out$/);
  await expect(page.getByText('You are signed out.')).toBeVisible();
}

/** Returns all that a tab keeps: cookies, both web storages, IndexedDB, the names of caches, and its history entry. */
async function storageOf(page: Page): Promise<string> {
  const inTab = await page.evaluate(async () => [{ ...sessionStorage }, await caches.keys(), history.state]);
  return JSON.stringify([inTab, await page.context().storageState({ indexedDB: true })]);
}

/** The viewer's requests are rate limited, so asking about every job and path takes over three minutes. */
test('a masked secret reaches a viewer only after a plan that warned about it @release', ({
  page,
  browser,
  other,
}) => {
  test.setTimeout(600_000);
  return checkSecret(page, browser, other, true);
});

test('after every kind of job and a sign-out, a viewer finds no secret at its own path @ci', ({
  page,
  browser,
  other,
}) => checkSecret(page, browser, other, false));

async function checkSecret(
  page: Page,
  browser: Browser,
  other: ZooKeeper,
  asksAboutJobs: boolean,
): Promise<void> {
  const { admin, viewer } = askers;
  const tree = new MarkedTree(other);
  await tree.plant(PASSWORD_PATH);
  await tree.plant(SECRET);
  await tree.plant('/open', MARKER.slice(0, 3));
  // The history begins when the tap connects, which can be after the last write, so each attempt takes a new zxid.
  const now = (): Promise<string> =>
    until('the history has the latest zxid', async () => {
      await other.sync('/');
      const zxid = `0x${other.lastZxid.toString(16)}`;
      return (await viewer.get(`/api/tree/node?path=/&at=${zxid}`)).status === 200 && zxid;
    });
  const moments = [await now()];

  const onlooker = await (await browser.newContext()).newPage();
  const frames: string[] = [];
  onlooker.on('websocket', (socket) =>
    socket.on('framereceived', ({ payload }) => frames.push(String(payload))),
  );
  await acceptInvitation(onlooker, 'vic');
  await onlooker.goto(`${origin}/c/pay/tree?path=/vault/db`);
  await isLive(onlooker);

  await runEveryJob(admin, MARKER, now);
  const { jobs } = (await admin.get('/api/jobs')).json<JobList>();
  // The replace skips the masked values that its search has found.
  const faults = jobs.flatMap(({ kind, fault }) => (fault ? `${kind} ${fault.code}` : []));
  expect(faults).toEqual(['replace PARTLY_DONE']);
  const ranKinds = new Set(jobs.flatMap(({ kind, state }) => (state === 'done' ? kind : [])));
  expect([...ranKinds].sort()).toEqual(jobKind.anyOf.map((each) => each.const).sort());
  const warnedPlans = jobs.filter((job) => countOf(job, 'unmasked') > 0);
  expect(warnedPlans.map(({ kind }) => kind)).toEqual(['copyPlan', 'importPlan']);

  await test.step('an admin reveals and edits the secret, uses it in Shell, and signs out', async () => {
    await acceptInvitation(page, 'ada');
    await page.goto(`${origin}/c/pay/cli`);
    for (const line of [`set ${SECRET} ${MARKER}`, `get ${PASSWORD_PATH}`]) {
      await page.getByRole('textbox', { name: 'Command' }).fill(line);
      await page.keyboard.press('Enter');
      await expect(page.getByRole('log').locator('article').last()).toContainText(MARKER);
      if (line.startsWith('set')) await press(page.getByRole('log'), 'Cancel');
    }
    await page.goto(`${origin}/c/pay/tree?path=${PASSWORD_PATH}`);
    await press(page, 'Reveal');
    await editor(page).click();
    await page.keyboard.press('End');
    await page.keyboard.type('-typed');
    await expect(editor(page)).toHaveText(`${MARKER}-typed`);
    await expect.poll(async () => tree.traceIn(await storageOf(page))).not.toBeNull();
    await signOut(page);
    expect(tree.traceIn(await storageOf(page))).toBeNull();
  });

  await test.step('a viewer signs in on that tab', async () => {
    await signIn(page, 'vic');
    for (const address of [`tree?path=${PASSWORD_PATH}`, 'activity', 'cli']) {
      await page.goto(`${origin}/c/pay/${address}`);
      await isLive(page);
      expect(tree.traceIn(await page.content())).toBeNull();
    }
    await page.getByRole('textbox', { name: 'Command' }).press('ArrowUp');
    await expect(page.getByRole('textbox', { name: 'Command' })).toHaveValue('');
    expect(tree.traceIn(await storageOf(page))).toBeNull();
    await signOut(page);
  });

  await test.step('no route and no stream message has the secret', async () => {
    const known = asksAboutJobs
      ? { paths: [PASSWORD_PATH, ...JOB_PATHS], ids: jobs.map(({ id }) => id) }
      : {};
    const team = { zk: other, connect, now, as: (who: keyof typeof askers) => askers[who] };
    const sweep = new Sweep(team, tree, 'viewer', [...(asksAboutJobs ? moments : []), await now()], known);
    await sweep.run();
    expect(sweep.answers.filter(({ text }) => tree.traceIn(text) !== null)).toEqual([]);
    const answered = sweep.answers.flatMap(({ route, status }) => (status === 200 ? route : []));
    for (const route of ['activity', 'audit', 'history', 'jobs/items', 'tree/node', 'undo/values'])
      expect(answered).toContain(`GET /api/${route}`);
    expect(frames.join()).toContain('/vault/moved');
    expect(tree.traceIn(frames.join() + (await storageOf(onlooker)))).toBeNull();
  });

  await test.step('the admin cannot rename the masked subtree, and is told which mask to add', async () => {
    await signIn(page, 'ada');
    await page.goto(`${origin}/c/pay/tree?path=/vault`);
    await page.locator('#node-acts').click();
    await chooseMore(page, 'Rename');
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('New name').fill('exposed');
    await expect(dialog.locator('[data-warning=unmasked]')).toContainText(
      'masked values would become visible',
    );
    await press(dialog, 'Rename');
    await expect(dialog).toContainText(/Add \/exposed.* to “mask”/);
    await expectClean(page);
    expect(await other.exists('/exposed')).toBeNull();
    expect((await admin.get('/api/audit?op=unmask')).json<AuditPage>().records).toEqual([]);
  });
  await onlooker.context().close();
}
