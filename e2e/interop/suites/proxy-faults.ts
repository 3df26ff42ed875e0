import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { freePort, freshDirectory, spawnGroup } from '../../harness/index.ts';
import { expect, PATIENCE_MS } from '../../harness/page.ts';
import { startNginx } from '../nginx.ts';
import type { SuiteReport } from '../report.ts';
import { submitSignIn } from '../sign-in.ts';

const LAUNCHER = fileURLToPath(new URL('../../../apps/cli/bin/vivarium.js', import.meta.url));
const PASSWORD = 'correct horse battery';

/** Starts `vivarium serve` from variables behind an nginx with its defaults, and adds the lines that the page advises. */
export async function checkProxyFaults(report: SuiteReport, page: Page, member: string): Promise<void> {
  const [own, port, folder] = [await freePort(), await freePort(), freshDirectory('proxy-faults')];
  const origin = `http://127.0.0.1:${port}`;
  const server = serve(folder, own, origin, member);
  let printed = '';
  server.stdout?.on('data', (chunk) => {
    printed += chunk;
  });
  let lines = `proxy_pass http://127.0.0.1:${own}; proxy_set_header Host $http_host;`;
  const start = (ofSave: string) =>
    startNginx(
      folder,
      `server { listen 127.0.0.1:${port}; location / { ${lines} } location ~ /tree/set$ { ${lines} ${ofSave} } }`,
    );
  let proxy = start('');
  const untilServed = () =>
    expect(async () => expect((await fetch(origin)).status).not.toBe(502)).toPass({ timeout: PATIENCE_MS });
  const restart = async (ofSave = ''): Promise<void> => {
    proxy.kill('SIGTERM');
    await once(proxy, 'exit');
    proxy = start(ofSave);
    await untilServed();
  };
  const adviceFor = (code: string): Promise<string> =>
    page.getByRole('alert').filter({ hasText: code }).locator('code').innerText();
  const review = async (name: string, text: string): Promise<void> => {
    await page.goto(`${origin}/c/one/tree?path=/${name}`);
    await page.locator('.cm-content[contenteditable=true]').fill(text);
    await page.getByRole('button', { name: 'Save all' }).click();
  };
  const save = () => page.getByRole('button', { name: 'Save', exact: true }).click();
  const saved = () => expect(page.getByTestId('node-version')).toHaveText('version 1');
  const savePaused = async <T>(until: () => Promise<T>): Promise<T> => {
    server.kill('SIGSTOP');
    return save()
      .then(until)
      .finally(() => server.kill('SIGCONT'));
  };
  const other = new ZooKeeper(member);
  try {
    for (const name of ['large', 'late', 'patient']) await other.create(`/${name}`, 'old');
    await untilServed();
    await expect.poll(() => printed).toContain('"ensemble-started"');
    await report.check('the first account of a server from variables signs in', async () => {
      await page.goto(`${origin}/c/one/tree?path=/`);
      await submitSignIn(page, 'admin', PASSWORD);
      await page.waitForURL(`${origin}/c/one/tree?**`);
    });
    await report.check('a proxy without WebSockets is named, and the advised lines mend it', async () => {
      lines += await adviceFor('PROXY_NO_WEBSOCKET');
      await restart();
      await expect(page.getByText('Live', { exact: true }).first()).toBeVisible();
    });
    await report.check('a body limit is named, and the advised line mends it', async () => {
      await restart('client_max_body_size 1k;');
      await review('large', 'x'.repeat(1_100));
      await save();
      await restart(await adviceFor('PROXY_BODY_LIMIT'));
      await review('large', 'y'.repeat(1_100));
      await save();
      await saved();
    });
    await report.check('a timeout is named, and the advised line mends it', async () => {
      await restart('proxy_read_timeout 300ms;');
      await review('late', 'new');
      await restart(await savePaused(() => adviceFor('PROXY_TIMEOUT')));
      await review('patient', 'new');
      await savePaused(() => delay(600));
      await expect(page.getByRole('button', { name: 'Undo' })).toBeVisible();
      await saved();
    });
  } finally {
    await other.close();
    proxy.kill('SIGTERM');
    server.kill('SIGTERM');
  }
}

function serve(folder: string, port: number, publicUrl: string, member: string) {
  writeFileSync(join(folder, 'password'), `${PASSWORD}\n`);
  const env = {
    ...process.env,
    VIVARIUM_ENSEMBLES_0_NAME: 'one',
    VIVARIUM_ENSEMBLES_0_CONNECT: member,
    VIVARIUM_ENSEMBLES_0_WATCH_ADMIN_PORT: '0',
    VIVARIUM_SERVER_LISTEN: `127.0.0.1:${port}`,
    VIVARIUM_SERVER_PUBLIC_URL: publicUrl,
    VIVARIUM_SERVER_DATA_DIR: join(folder, 'data'),
    VIVARIUM_ADMIN_PASSWORD_FILE: join(folder, 'password'),
  };
  return spawnGroup(process.execPath, [LAUNCHER, 'serve'], { env, stdio: ['ignore', 'pipe', 'inherit'] });
}
