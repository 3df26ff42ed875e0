import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseConnectString } from '@vivarium/client';
import { loadEnsemble, tunnelOf } from '@vivarium/config';
import { expect, it, onTestFinished, vi } from 'vitest';
import { markOf } from '../../src/backups/backup-settings.ts';
import { newRecipients, readForm } from '../../src/connections/connection-form.ts';
import { connectionYaml } from '../../src/connections/connection-yaml.ts';
import { runStatus } from '../../src/health/report/read-status.ts';
import { connectedEnsemble } from '../../src/source/connection/connected-ensemble.ts';
import { formOf, temporaryFolder } from './desktop.ts';

const KUBE = { kube: 'shop/zk:2281/kafka', kubeContext: 'prod' };
const SSH = { ssh: 'ada@jump:2222' };
const settingsOf = (options: object) => readForm(formOf('zk1:2181', { options }));

async function withoutPrograms(): Promise<void> {
  vi.stubEnv('PATH', await temporaryFolder());
  // A tunnel must not retry after the test, with the machine's own programs.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers().unstubAllEnvs());
}

it.each([KUBE, SSH])('exports the route %j as a file that leads to the same servers', async (options) => {
  const settings = await settingsOf(options);
  const file = join(await temporaryFolder(), 'vivarium.yaml');
  await writeFile(file, await connectionYaml({ ...settings, name: 'far' }, await temporaryFolder()));
  expect(await loadEnsemble(file, null, parseConnectString)).toMatchObject({
    connect: settings.connect,
    tunnel: tunnelOf(options),
  });
});

it.each([
  [KUBE, KUBE, []],
  [KUBE, { ...KUBE, kubeContext: 'staging' }, ['shop/zk (staging)']],
  [SSH, { ssh: 'other' }, ['zk1:2181', 'other']],
  [SSH, {}, ['zk1:2181']],
])('asks before a login that was saved for %j takes another route: %j', async (before, after, recipients) => {
  const saved = { ...(await settingsOf(before)), login: 'ada:secret' };
  expect(newRecipients(await settingsOf(after), saved, ['digest'])).toEqual(recipients);
});

it('names the program that is missing', async () => {
  await withoutPrograms();
  await expect(runStatus(KUBE)).rejects.toThrow('the program kubectl was not found');
  await expect(runStatus({ ...SSH, connect: 'zk1' })).rejects.toThrow('the program ssh was not found');
});

it('keeps the backups of equal names behind different routes apart', async () => {
  await withoutPrograms();
  const routes = [
    KUBE,
    { ...KUBE, kubeContext: 'staging' },
    { ...SSH, connect: 'zk1' },
    { ssh: 'other', connect: 'zk1' },
  ];
  const opened = await Promise.all(
    routes.map((flags) => connectedEnsemble(flags, undefined, undefined, () => true)),
  );
  expect(new Set(opened.flatMap((each) => markOf(each!.clients, null).servers)).size).toBe(4);
});
