import type { Browser, Page } from '@playwright/test';
import type { HealthView } from '@vivarium/contract';
import { expect } from '../../../harness/page.ts';
import type { SuiteReport } from '../../report.ts';
import { example } from '../documented-shell.ts';
import { type Engine, HEALTH } from './engine.ts';
import { checkMainUses, type Members, open, signIn, untilModes } from './main-uses.ts';

const PAGE = 'guide/server.md';
const LOGS = 'docker compose logs dashboard';
/** Names Docker's default timeout, without which Podman's API kills at once. */
const STOP = 'docker compose stop -t 10';
const MEMBERS: Members = {
  names: ['zk1', 'zk2', 'zk3', 'zk4'],
  status: (name) => `docker compose exec ${name} zkServer.sh status`,
  stop: (name) => `${STOP} ${name}`,
  cli: 'docker compose exec zk4 zkCli.sh',
};

/** Follows the manual's steps for docker-compose.yml. */
export async function checkCompose(report: SuiteReport, engine: Engine, browser: Browser): Promise<void> {
  // Compose builds with BuildKit, which Podman lacks.
  const up = example(PAGE, 'docker compose up').replace('--build', '--no-build');
  await engine.shell(`docker tag localhost/vivarium docker.io/library/vivarium\n${up}`);
  const page = await signIn(engine, browser, LOGS);
  await report.check('Compose: zkServer.sh status and the health check work in every container', async () => {
    const modes = ['follower', 'follower', 'leader', 'observer'].map((mode) => `Mode: ${mode}`);
    expect((await untilModes(engine, MEMBERS)).toSorted()).toEqual(modes);
    for (const name of [...MEMBERS.names, 'dashboard'])
      await engine.untilPasses(`docker compose exec ${name} ${HEALTH}`);
  });
  await report.check('Compose: the tree is empty until the demo is started', async () => {
    expect(await engine.shell(`${MEMBERS.cli} ls /`)).toMatch(/^\[zookeeper\]$/m);
    await engine.shell(`${example(PAGE, 'vivarium demo').trim()} >/dev/null 2>&1 &`);
    for (const application of ['Kafka', 'Solr'])
      await expect(page.getByRole('main')).toContainText(application);
  });
  await report.check('Compose: probe and tap are on, and no check lacks a command', async () => {
    await open(page, 'connections');
    for (const source of ['election-probe', 'observer-tap'])
      await expect(page.getByTestId(`data-source-${source}`)).toHaveAttribute('data-state', 'on');
    const { passed, unchecked } = await checkHealth(page);
    report.note(`${passed.length} checks passed; not run: ${unchecked.map(({ rule }) => rule).join(', ')}`);
    expect(JSON.stringify(unchecked)).not.toMatch(/whitelist=|is blocked on/);
  });
  await checkMainUses(report, 'Compose', engine, page, MEMBERS);
  await report.check("Compose: the advice for the stopped member searches a container's log", async () => {
    await expect
      .poll(async () => (await checkHealth(page)).findings.find(({ rule }) => rule === 'member-silent')?.copy)
      .toMatch(/^podman logs CONTAINER 2>&1 \| grep /);
  });
  await report.check('Compose: the edit and its audit record are there after down and up', async () => {
    await engine.shell(STOP);
    expect(
      await engine.shell(`docker ps -a --format '{{.ExitCode}}'`),
      'none had to be killed',
    ).not.toContain('137');
    await engine.shell(`docker compose down\n${up}`);
    const again = await signIn(engine, browser, LOGS);
    await open(again, 'tree?path=/flag');
    await expect(again.locator('.cm-content')).toHaveText('after');
    await open(again, 'audit');
    await expect(again.getByRole('main')).toContainText('/flag');
    await again.close();
    await page.reload();
    await expect(page.getByRole('main')).toContainText('container log');
  });
  await page.close();
}

async function checkHealth(page: Page): Promise<HealthView> {
  await open(page, 'health');
  const [response] = await Promise.all([
    page.waitForResponse(/health\/check/),
    page.getByRole('button', { name: 'Check now' }).click(),
  ]);
  return response.json();
}
