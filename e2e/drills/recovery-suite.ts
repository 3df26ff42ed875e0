import assert from 'node:assert/strict';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { startChromium } from '../harness/chromium.ts';
import { Vivarium } from '../harness/vivarium-up.ts';
import { isRelease } from '../interop/form.ts';
import type { Suite, SuiteReport } from '../interop/report.ts';
import { drillNamed } from './catalog.ts';
import { followTexts, nameOf, type Step } from './follow-texts.ts';
import type { Scene } from './scene.ts';
import { withDrill } from './with-drill.ts';

const PATIENCE_MS = 180_000;
/** Each drill, and the cause that the page must name. The short form runs the first. */
const DRILLS = Object.entries({
  'torn-log': /cannot start.*log\.100001000 ends inside its header/,
  'epoch-files': /cannot start.*currentEpoch says 0/,
  'ephemeral-fall': /jute\.maxbuffer/,
}).slice(0, isRelease ? undefined : 1);

/** Leads Apache's members from an outage back to serving, by nothing but the steps on the Files page. */
export const recoverySuite: Suite = {
  name: 'recovery drills',
  async run(report) {
    const browser = await startChromium();
    try {
      await Promise.all(
        DRILLS.map(([name, cause]) =>
          report.check(`the page's steps end the outage of ${name}`, () =>
            recover(name, cause, browser, report),
          ),
        ),
      );
    } finally {
      await browser.close();
    }
  },
};

function recover(name: string, cause: RegExp, browser: Browser, report: SuiteReport): Promise<void> {
  return withDrill(drillNamed(name), { kind: 'apache-3.9.6', whitelist: '*' }, async ({ scene, strike }) => {
    await scene
      .client(31, { members: scene.members.filter(({ isRunning }) => isRunning) })
      .create('/before', 'kept');
    if (strike !== undefined) {
      await strike();
      await scene.until(
        'two members have failed on the transaction',
        () => scene.members.filter(({ server }) => server.logs().includes('Unreasonable length')).length >= 2,
      );
    }
    const { verdict, steps } = await readPage(scene, browser);
    report.note(
      [`${name}: ${verdict}`, ...steps.map(({ text, command }) => `  ${text}  ${command ?? ''}`)].join('\n'),
    );
    assert.match(verdict, cause);
    await followTexts(scene, steps);
    await expectServing(scene);
  });
}

/** Opens the folders of all members, whether they run or not, and reads the verdict and the steps. */
async function readPage(scene: Scene, browser: Browser): Promise<{ verdict: string; steps: Step[] }> {
  const paths = scene.members.map((member) => {
    const link = join(scene.dir, nameOf(member));
    symlinkSync(member.dir, link);
    return `${join(link, 'data')},${join(link, 'txlog')}`;
  });
  const vivarium = await Vivarium.onFiles(scene.dir, paths);
  try {
    const page = await browser.newPage({ locale: 'en-US', viewport: { width: 1440, height: 900 } });
    page.setDefaultTimeout(PATIENCE_MS);
    await page.goto(vivarium.url);
    const advice = page.getByRole('region', { name: 'What to do' });
    await advice.waitFor();
    const steps = await advice.getByRole('listitem').evaluateAll((items) =>
      items.map((item) => ({
        text: item.querySelector('p')?.textContent ?? '',
        command: item.querySelector('code')?.textContent ?? null,
      })),
    );
    const verdict = await page.getByTestId('files-verdict').innerText();
    await page.close();
    return { verdict, steps };
  } finally {
    await vivarium.stop();
  }
}

/** Every member has the write from before and a new one, and no session is left whose end would repeat the outage. */
async function expectServing(scene: Scene): Promise<void> {
  await scene.until('one member leads and two follow', async () => {
    const modes = await Promise.all(scene.members.map((member) => member.mode()));
    return modes.sort().join() === 'follower,follower,leader';
  });
  await scene.client(32).create('/after', 'new');
  for (const { address } of scene.members) {
    const client = new ZooKeeper(address, { sessionTimeoutMs: 40_000, requestDeadlineMs: PATIENCE_MS });
    try {
      await client.connect();
      await client.sync('/');
      const read = async (path: string) => Buffer.from((await client.getData(path)).data ?? []).toString();
      assert.deepEqual([await read('/before'), await read('/after')], ['kept', 'new'], address);
      const { children } = await client.getChildren('/');
      if (children.includes('registry'))
        assert.deepEqual((await client.getChildren('/registry/service-0')).children, []);
    } finally {
      await client.close();
    }
  }
}
