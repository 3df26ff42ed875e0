import type { Browser } from '@playwright/test';
import { expect } from '../../../harness/page.ts';
import type { SuiteReport } from '../../report.ts';
import { example } from '../documented-shell.ts';
import { startApache, startApacheEnsemble } from './apache.ts';
import type { Engine } from './engine.ts';
import { checkMainUses, open, PASSWORD, signIn, signInAsAdmin } from './main-uses.ts';

const PAGE = 'guide/install.md';
const LOGS = 'docker logs page';
/** The host's address on Podman's default network. Debian 12's Podman does not know `host-gateway`. */
const GATEWAY = '10.88.0.1';

/** Follows the manual's `docker run` commands beside Apache's servers. */
export async function checkDockerRun(report: SuiteReport, engine: Engine, browser: Browser): Promise<void> {
  const start = (line: string): Promise<string> =>
    engine.shell(`docker rm -f --ignore page\n${line.replace('docker run', 'docker run -d --name page')}`);
  const members = await startApacheEnsemble(engine);
  const onNetwork = example(PAGE, '--network zk').trim();
  await report.check('docker run: an unknown flag is refused', async () => {
    expect(await engine.run(`${onNetwork} --no-such-flag`)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("Unknown option '--no-such-flag'"),
    });
  });
  await report.check('docker run: a team server admits its first account on the published port', async () => {
    const line = example('reference/team-reference.md', 'docker run').replace(
      'IMAGE',
      '--network zk vivarium',
    );
    await start(`PASSWORD=${PASSWORD} ${line}`);
    await engine.untilPasses('docker healthcheck run page');
    expect(await engine.shell(`${LOGS} 2>&1`)).toContain('http://localhost:8180');
    await signInAsAdmin(browser, 'http://localhost:8180');
  });
  await start(onNetwork);
  const page = await signIn(engine, browser, LOGS);
  await report.check('docker run: the health check finds the page on the port of --port', () =>
    engine.untilPasses('docker healthcheck run page'),
  );
  await checkMainUses(report, 'docker run', engine, page, members);
  await page.close();
  await engine.clear();
  await report.check(
    'docker run: a server on the host keeps port 8080, and --safe-mode locks it',
    async () => {
      await start(
        `${example(PAGE, 'host-gateway').trim().replace('host-gateway', GATEWAY)} --safe-mode locked`,
      );
      await startApache(engine, '--network host');
      await engine.untilPasses(`curl -f --noproxy '*' http://127.0.0.1:8080/commands/ruok`);
      const locked = await signIn(engine, browser, LOGS);
      await open(locked, 'ensemble');
      await expect(locked.getByTestId('mode')).toHaveText('Standalone');
      await expect(locked.getByTestId('guard')).toHaveText('Writes: locked');
      await locked.close();
    },
  );
}
