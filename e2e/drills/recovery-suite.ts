import assert from 'node:assert/strict';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import type { FixAction } from '@vivarium/contract';
import { startChromium } from '../harness/chromium.ts';
import { Vivarium } from '../harness/vivarium-up.ts';
import type { Suite, SuiteReport } from '../interop/report.ts';
import { drillNamed } from './catalog.ts';
import type { DrillMember } from './drill-member.ts';
import { followSteps } from './follow-steps.ts';
import type { Scene } from './scene.ts';
import { withDrill } from './with-drill.ts';

const PATIENCE_MS = 180_000;
/** Each drill, and the cause that the page must name. CI runs the first. */
const DRILLS = Object.entries({
  'torn-log': /cannot start.*log\.100001000 ends inside its header/,
  'epoch-files': /cannot start.*currentEpoch says 0/,
  'ephemeral-fall': /jute\.maxbuffer/,
}).slice(0, process.argv.includes('--release') ? undefined : 1);

/** A step as the Files page shows it. */
interface Step {
  readonly text: string;
  readonly command: string | null;
}

const VERBS: Readonly<Record<string, 'stop' | 'start'>> = {
  'zkServer.sh stop': 'stop',
  'zkServer.sh start': 'start',
};

const nameOf = ({ id }: DrillMember): string => `zk-${id}`;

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
    await follow(scene, steps);
    await expectServing(scene);
  });
}

/**
 * Reads the members and the folder of each command from its text, as a person must: opened files have no addresses. A
 * step that does not name them fails.
 */
async function follow(scene: Scene, steps: readonly Step[]): Promise<void> {
  let members: readonly DrillMember[] = [];
  for (const { text, command: printed } of steps) {
    if (printed === null) continue;
    if (!/the same there/.test(text)) members = membersIn(scene, text);
    if (printed === 'zkServer.sh status') {
      const shouldServe = text.includes('Each prints a mode');
      for (const member of members)
        await scene.until(text, async () => Boolean(await member.mode()) === shouldServe);
      continue;
    }
    const [, folder] = /^Copy the folder "(.*?)"/.exec(text) ?? [];
    if (folder !== undefined) symlinkSync(folder, join(scene.dir, 'restored'));
    const leader = printed.includes('HOST:PORT') ? (await scene.leader()).address : '';
    const command = printed.replace(/HOST(\d?):PORT/, (_, id) =>
      id ? scene.member(Number(id)).address : leader,
    );
    assert.ok(members.length > 0 || command.startsWith('vivarium'), `this step names no member: ${text}`);
    const addresses = members.map(({ address }) => address);
    await followSteps(scene, [
      { text, command, members: addresses, action: actionOf(text, command), isLossy: false },
    ]);
  }
}

function membersIn({ members }: Scene, text: string): readonly DrillMember[] {
  const named = members.filter((each) => text.includes(` ${nameOf(each)}`));
  return text.includes('every member') ? members.filter((each) => !named.includes(each)) : named;
}

function actionOf(text: string, command: string): FixAction {
  const kind = VERBS[command];
  if (kind !== undefined) return { kind };
  if (command.startsWith('vivarium backup')) return { kind: 'export', to: 'saved' };
  const folder = (['dataLogDir', 'dataDir'] as const).find((name) => text.includes(name)) ?? null;
  assert.ok(folder !== null || command.startsWith('vivarium'), `this step names no folder: ${text}`);
  return { kind: 'run', command, folder };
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
