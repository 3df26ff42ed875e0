import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { targetOf } from '../src/commands/cli/cli-target.ts';
import { parseCliArguments } from './parse-arguments.ts';

const folder = mkdtempSync(join(tmpdir(), 'kerberos-flags-'));
afterAll(() => rmSync(folder, { recursive: true }));
const keytab = join(folder, 'hbase.keytab');
writeFileSync(keytab, '');

/** Returns the client options for a file with these keys, and these flags. */
async function optionsOf(keys: string, ...flags: string[]): Promise<unknown> {
  const file = join(folder, 'ensemble.yaml');
  writeFileSync(file, `name: hbase\nconnect: zk1\n${keys}\n`);
  return (await targetOf(parseCliArguments(['--connect-config', file, ...flags]))).options;
}

const FROM_FILE = 'kerberos: { keytab: hbase.keytab, principal: hbase, serviceName: zk }';

it.each([
  ['kerberos: true', [], {}],
  ['kerberos: false', [], undefined],
  [FROM_FILE, [], { keytab, principal: 'hbase', serviceName: 'zk' }],
  [FROM_FILE, ['--principal', 'ada'], { keytab, principal: 'ada', serviceName: 'zk' }],
  [FROM_FILE, ['--ticket-cache', 'KCM:1000'], { ticketCache: 'KCM:1000', serviceName: 'zk' }],
  ['', ['--kerberos'], {}],
])('reads the Kerberos login from "%s" and the flags %j', async (keys, flags, kerberos) => {
  expect(await optionsOf(keys, ...flags)).toEqual({ kerberos });
});

it.each([
  ['kerberos: { keytab: missing }', [], /kerberos\.keytab: .*missing cannot be read: ENOENT/],
  ['', ['--keytab', join(folder, 'missing')], /--keytab: .*missing cannot be read: ENOENT/],
  ['', ['--principal', ''], /--principal: must not be empty/],
  [
    'kerberos: true\nauth: { scheme: sasl, username: a, secret: { env: A } }',
    [],
    /one SASL mechanism is allowed/,
  ],
  ['auth: { scheme: Kerberos, keytab: a }', [], /use kerberos: \{ keytab: FILE \}/],
])('refuses the Kerberos login "%s" with the flags %j', async (keys, flags, message) => {
  await expect(optionsOf(keys, ...flags)).rejects.toThrow(message);
});
