import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { prefer } from '../../browser/page-checks.ts';
import { editor, row, treeUrl } from '../../browser/vivarium.ts';
import { CheckoutCopy } from '../../harness/checkout-copy.ts';
import { startChromium } from '../../harness/chromium.ts';
import { freePort, run, spawnGroup } from '../../harness/index.ts';
import { expect, newPage, PATIENCE_MS } from '../../harness/page.ts';
import { until } from '../../harness/until.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Suite, SuiteReport } from '../report.ts';

const DRAFT = 'an unsaved draft';
const POLICY = 'apps/server/src/http/session/policy.ts';

/** Files below apps/web/src, each with the code after which a label of the tree page begins. */
const LABELS = {
  English: [
    ['pages/tree/en.ts', "'node.version': ({ version }) => `"],
    ['shared/i18n/en.ts', "'nav.tree': '"],
    ['pages/tree/node/node-head.tsx', 'data-testid="node-version">'],
    // A second edit must also reach the component that was replaced meanwhile.
    ['pages/tree/en.ts', "'node.version': ({ version }) => `"],
  ],
  简体中文: [
    ['pages/tree/zh.ts', "'node.version': ({ version }) => `"],
    ['shared/i18n/zh.ts', "'nav.tree': '"],
  ],
} as const;

interface Setup {
  readonly report: SuiteReport;
  readonly copy: CheckoutCopy;
  readonly dev: Vivarium;
  readonly page: Page;
  /** Returns what the command has printed to standard error. */
  readonly errors: () => string;
}

/** Edits a copy of the checkout while `npm run dev` serves it to Chromium. Prints the times without judging them. */
export const devServerSuite: Suite = {
  name: 'npm run dev',
  tag: 'release',
  async run(report) {
    const copy = new CheckoutCopy();
    const cwd = copy.folder;
    await report.check('a wrong argument ends the command with the message of vivarium up', async () => {
      const { code, stderr } = await run('npm', ['run', 'dev', '--', '--port', 'x'], {
        cwd,
        timeoutMs: 600_000,
      });
      expect([code, stderr]).toEqual([2, expect.stringContaining('--port x: must be a number')]);
    });
    const args = ['run', 'dev', '--', '--no-demo', '--members', '1', '--port', '0'];
    const clientPort = ['--client-port', String(await freePort())];
    copy.edit(POLICY, 'export function', 'export funct ion');
    // The command must end its own processes, so the harness may not kill them when npm exits.
    const child = spawnGroup(
      'npm',
      [...args, ...clientPort],
      { cwd, stdio: ['ignore', 'pipe', 'pipe'] },
      true,
    );
    let errors = '';
    child.stderr?.on('data', (text) => {
      errors += text;
    });
    const isRunning = async (): Promise<boolean> =>
      /^[^Z]/m.test((await run('ps', ['-o', 'stat=', '--sid', String(child.pid)])).stdout.trim());
    const browser = await startChromium();
    try {
      await report.check('a syntax error at the first start waits for the next edit', async () => {
        await expect.poll(() => errors).toContain('It starts again after the next edit.');
      });
      errors = '';
      copy.edit(POLICY, 'export funct ion', 'export function');
      const dev = await timed(report, 'start', () => Vivarium.of(child, join(cwd, '.vivarium')));
      const page = await newPage(browser);
      page.on('pageerror', (error) => report.fail('the page throws no error', error.stack ?? error.message));
      for (const step of [typeDraft, editLabels, editBackend, checkAccess, useOtherParts])
        await step({ report, copy, dev, page, errors: () => errors });
      await report.check('Ctrl C ends every process, and leaves no build behind', async () => {
        process.kill(-child.pid!, 'SIGINT');
        await expect.poll(isRunning).toBe(false);
        expect(readdirSync(join(cwd, '.cache'))).toEqual([]);
        expect(['cli', 'web'].filter((app) => existsSync(join(cwd, 'apps', app, 'dist')))).toEqual([]);
      });
    } finally {
      await browser.close();
      if (await isRunning()) process.kill(-child.pid!, 'SIGKILL');
      writeFileSync(join(cwd, 'errors.log'), errors);
    }
  },
};

async function timed<T>(report: SuiteReport, what: string, work: () => Promise<T>): Promise<T> {
  const startMs = performance.now();
  const result = await work();
  report.note(`${what}: ${((performance.now() - startMs) / 1_000).toFixed(2)} s`);
  return result;
}

async function create(dev: Vivarium, path: string): Promise<void> {
  const client = await dev.client();
  await client.create(path, Buffer.from('stored')).finally(() => client.close());
}

async function typeDraft({ report, dev, page }: Setup): Promise<void> {
  await create(dev, '/config');
  await timed(report, 'first page', async () => {
    await page.goto(dev.url);
    await expect(page.getByTestId('verdict')).toBeVisible();
  });
  await page.goto(dev.origin + treeUrl('/config'));
  await editor(page).fill(DRAFT);
  await page.evaluate("document.body.dataset.load = 'first'");
}

/** A draft also survives a reload, so this checks too that there was none. */
async function expectUndisturbed(page: Page): Promise<void> {
  await expect(page.locator('.cm-content')).toHaveText(DRAFT);
  expect(await page.locator('body').getAttribute('data-load')).toBe('first');
}

async function editLabels({ report, copy, page }: Setup): Promise<void> {
  for (const language of ['简体中文', 'English'] as const) {
    await prefer(page, language);
    await expect(page.locator('html')).toHaveAttribute('lang', language === 'English' ? 'en' : 'zh-CN');
    for (const [at, [file, before]] of LABELS[language].entries())
      await report.check(`a label in ${file} reaches the open page, and the draft stays`, async () => {
        const label = `${language}-${at}`;
        await timed(report, file, async () => {
          copy.edit(`apps/web/src/${file}`, before, before + label);
          await page.waitForFunction((text) => document.body.textContent.includes(text), label);
        });
        await expectUndisturbed(page);
      });
  }
}

async function editBackend({ report, copy, dev, page, errors }: Setup): Promise<void> {
  const serves = (edit: string) =>
    until(
      `the backend has the ${edit} edit`,
      async () => (await fetch(`${dev.origin}/healthz`)).headers.get('x-edit') === edit,
      PATIENCE_MS,
    );
  /** Expects a new znode to appear in the tree, which only the WebSocket can cause. */
  const expectLive = async (path: string): Promise<void> => {
    await create(dev, path);
    await expect(row(page, path)).toBeVisible();
    await expectUndisturbed(page);
  };
  await report.check('after an edit of the backend, the page is signed in and live', async () => {
    copy.edit(POLICY, 'HEADERS = {', "HEADERS = { 'x-edit': 'first',");
    await timed(report, 'backend answers', () => serves('first'));
    await timed(report, 'then the page is live', () => expectLive('/restarted'));
  });
  await report.check('a syntax error and a crash name their source, and the next edit recovers', async () => {
    copy.edit(POLICY, "'first'", 'missing(;');
    await expect.poll(errors).toContain(POLICY);
    copy.edit(POLICY, 'missing(;', 'missing()');
    await expect.poll(errors).toMatch(/missing is not defined\s+at .*session\/policy\.ts:\d+/);
    copy.edit(POLICY, 'missing()', "'second'");
    await serves('second');
    await expectLive('/recovered');
  });
  await report.check('the draft can be saved after the restarts', async () => {
    await editor(page).press('Control+s');
    await expect(page.getByTestId('review')).toBeVisible();
    await page.keyboard.press('Control+Enter');
    await expect(page.getByTestId('node-version')).toContainText('version 1');
  });
}

async function checkAccess({ report, dev, page }: Setup): Promise<void> {
  // Not `fetch`, which ignores a Host header.
  const status = (path: string, headers: Record<string, string> = {}) =>
    new Promise<number | undefined>((resolve, reject) => {
      request(dev.origin + path, { headers }, (response) => resolve(response.resume().statusCode))
        .on('error', reject)
        .end();
    });
  const origin = 'http://localhost:1';
  await report.check(
    'a kept session needs its cookie and key, its own origin and a loopback host',
    async () => {
      const path = '/api/server/ensembles';
      const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
      const own = { cookie, 'x-vivarium-key': await page.evaluate<string>("localStorage['vivarium.key']") };
      const socket = { connection: 'upgrade', upgrade: 'websocket' };
      expect(await status(path, own)).toBe(200);
      expect([await status('/c/local'), await status(path), await status(path, { cookie })]).toEqual([
        401, 401, 401,
      ]);
      expect(await status(path, { ...own, origin })).toBe(403);
      expect(await status(path, { ...own, host: 'other.test:8080' })).toBe(403);
      expect(await status('/api/stream', { ...own, ...socket, origin })).toBe(403);
    },
  );
  await report.check('Vite serves source maps, but not to other origins, and no data', async () => {
    const module = await fetch(`${dev.origin}/src/main.tsx`, { headers: { origin } });
    expect(await module.text()).toContain('sourceMappingURL=');
    expect(module.headers.get('access-control-allow-origin')).toBeNull();
    expect(await status(`/@fs${dev.dataDir}/alias.key`)).toBe(403);
  });
}

async function useOtherParts({ report, copy, dev, page }: Setup): Promise<void> {
  await report.check('a second ensemble can be added and opened', async () => {
    await create(dev, '/config/inner');
    await page.goto(`${dev.origin}/add`);
    await page.getByLabel(/^Connection string/).fill(`${dev.members[0]}/config`);
    await page.getByText('Tap, probe, logs, and AdminServer').click();
    await page.getByLabel('AdminServer port').fill('0');
    await page.getByRole('button', { name: 'Test and add' }).click();
    await page.waitForURL(/\/c\/[\w-]+-\d+$/);
    await page.goto(`${page.url()}/tree`);
    await expect(row(page, '/inner')).toBeVisible();
  });
  await report.check('the manual opens, and shows an edit after a reload', async () => {
    const link =
      "import('/src/shared/ui/links/manual-link.tsx').then((links) => links.manualAddress('recipes', 'en'))";
    await page.goto(dev.origin + (await page.evaluate<string>(link)));
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    copy.edit('docs/guide/install.md', '# ', '# Edited ');
    await expect(async () => {
      await page.reload();
      expect(await page.content()).toContain('Edited Install');
    }).toPass({ timeout: PATIENCE_MS });
  });
}
