// @module-tag ci
// @module-tag needs-linux
import { createPrivateKey } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { printSummary } from '@vivarium/server';
import { afterAll, beforeAll, expect, it } from 'vitest';
import {
  FAULT_KINDS,
  type FaultStage,
  stageConnectionFaults,
} from '../../../e2e/harness/connection-faults.ts';
import { Desktop, formOf, SAVED } from '../../server/test/connections/desktop.ts';
import { runDoctor } from '../src/commands/doctor/check-up.ts';
import { launcher, run } from './built.ts';

let stage: FaultStage;
const reports = new Map<string, string>();
const fileOf = (kind: string): string => join(stage.folder, `${kind}.yaml`);

beforeAll(async () => {
  stage = await stageConnectionFaults();
  // A finding about a silent port takes 20 s, and more on a busy machine, so all runs share one minute.
  await Promise.all(
    FAULT_KINDS.map(async (kind) => {
      const { connect, tls, proxy, saslPassword } = stage.faults[kind];
      const secret = { file: join(stage.folder, `${kind}.secret`) };
      writeFileSync(secret.file, saslPassword ?? '');
      const auth = saslPassword && [{ scheme: 'sasl', username: 'ada', secret }];
      writeFileSync(fileOf(kind), JSON.stringify({ name: 'faulty', connect, tls, proxy, auth }));
      const connectConfig = { file: fileOf(kind), ensemble: null };
      reports.set(kind, printSummary(await runDoctor({ connectConfig, adminPort: 0, forMs: 60_000 })));
    }),
  );
}, 180_000);
afterAll(() => stage.stop());

async function submitForm(...form: Parameters<typeof formOf>): Promise<unknown> {
  return (await Desktop.start(SAVED)).ask('/server/ensembles/add', formOf(...form));
}

it.each(FAULT_KINDS)(
  'the form, doctor, status and cli name the same cause for the fault %s',
  async (kind) => {
    const { connect, tls, proxy, saslPassword, cause, setting, isOfTree } = stage.faults[kind];
    const result = await submitForm(connect, {
      tls: tls === undefined ? null : { ...tls, ca: stage.read(tls.ca), own: '' },
      ...(saslPassword && { sasl: { username: 'ada', password: saslPassword } }),
      options: { adminPort: 0, ...(proxy && { proxy }) },
    });
    const failed = expect.objectContaining({ ok: false, problem: expect.objectContaining({ kind }) });
    expect(result).toMatchObject({ name: null, hosts: [{ steps: expect.arrayContaining([failed]) }] });

    const outputs = [reports.get(kind)];
    if (!isOfTree) {
      const [status, cli] = await Promise.all([
        run(launcher, ['status', '--connect-config', fileOf(kind), '--admin-port', '0']),
        run(launcher, ['cli', '--connect-config', fileOf(kind), '-timeout', '3000', 'ls', '/']),
      ]);
      expect([status.code, cli.code]).toEqual([kind === 'credentials' ? 0 : 3, 1]);
      outputs.push(status.stdout, cli.stderr);
    }
    for (const output of outputs) {
      expect(output?.replace(/\s+/g, ' ')).toContain(cause);
      if (setting !== undefined) expect(output?.replace(/\s+/g, ' ')).toContain(setting.file);
    }
  },
  120_000,
);

it('status names a flag if flags describe the connection', async () => {
  const { stdout } = await run(launcher, [
    'status',
    '--connect',
    stage.faults.wantsTls.connect,
    '--admin-port',
    '0',
  ]);
  expect(stdout).toContain('Configure TLS with --connect-config FILE');
});

const encrypted = (key: string): string =>
  String(
    createPrivateKey(key).export({
      type: 'pkcs8',
      format: 'pem',
      cipher: 'aes-256-cbc',
      passphrase: 'secret',
    }),
  );

it.each<[string, () => { ca?: string; own?: string }]>([
  ['noCa', () => ({ ca: '/etc/ssl/ca.pem' })],
  ['noKey', () => ({ own: stage.read('server.pem') })],
  ['noCertificate', () => ({ own: stage.read('server.key') })],
  ['keyMismatch', () => ({ own: stage.read('other.key') + stage.read('server.pem') })],
  ['encryptedKey', () => ({ own: stage.read('server.pem') + encrypted(stage.read('server.key')) })],
])('the form reports the mistake %s without connecting', async (mistake, pem) => {
  const tls = { ca: stage.read('server.pem'), own: '', ...pem() };
  expect(await submitForm(stage.faults.wantsTls.connect, { tls })).toMatchObject({
    hosts: [],
    refusal: { kind: 'mistake', mistake },
  });
});

it('the form accepts a client certificate with its key', async () => {
  const tls = { ca: stage.read('server.pem'), own: stage.read('store.pem') };
  expect(await submitForm(stage.faults.wantsTls.connect, { tls })).toMatchObject({
    name: expect.any(String),
  });
});

it('the form calls an invalid jump host by the name of its field', async () => {
  expect(
    await submitForm(stage.faults.refused.connect, { options: { adminPort: 0, ssh: 'two words' } }),
  ).toMatchObject({
    refusal: { text: expect.stringMatching(/^“Jump host” must be/) },
  });
});
