import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { membershipText, readMembership } from '@vivarium/engine';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { lineLogger, readZooConfig, startServer, zooConfigFrom } from '../../src/index.ts';

const dataDir = mkdtempSync(join(tmpdir(), 'apache-3-10-'));
writeFileSync(join(dataDir, 'myid'), '1');
afterAll(() => rmSync(dataDir, { recursive: true }));

const MEMBER = {
  dataDir,
  initLimit: '10',
  syncLimit: '5',
  standaloneEnabled: 'false',
  'ssl.keyStore.location': 'server.pem',
  'ssl.server.trustStore.location': 'clients.pem',
};

it.each([
  [';2181;2281', 2181, ';0.0.0.0:2181;0.0.0.0:2281'],
  [';;2281', undefined, ';;0.0.0.0:2281'],
  [';a:2181;[::1]:2281', 2181, ';a:2181;[::1]:2281'],
])(
  'takes the client ports from a server line that ends in %s, and passes them on',
  (ports, plain, written) => {
    const config = zooConfigFrom({ ...MEMBER, 'server.1': `a:1:2${ports}` });
    expect([config.clientPort?.port, config.secureClientPort?.port]).toEqual([plain, 2281]);
    expect(config.tls?.trustStorePath).toMatch(/clients\.pem$/);
    const text = membershipText(readMembership(`server.1=a:1:2${ports}`));
    expect(text).toBe(`server.1=a:1:2:participant${written}\nversion=0`);
  },
);

it('refuses a secureClientPort that differs from the server line', () => {
  expect(() => zooConfigFrom({ ...MEMBER, 'server.1': 'a:1:2;;2281', secureClientPort: '2282' })).toThrow(
    /secureClientPort.*2281/,
  );
});

it.each([
  ['', null],
  ['admin.enableServer=false', null],
  ['admin.enableServer=true', [200, 503, 503]],
  ['admin.enableServer=true\nadmin.snapshot.enabled=true', [200, 200, 503]],
])(
  'offers the AdminServer, snapshot and restore only if zoo.cfg enables each: %j',
  async (line, statuses) => {
    const file = join(dataDir, 'zoo.cfg');
    const ports =
      'clientPort=0\nclientPortAddress=127.0.0.1\nadmin.serverPort=0\nadmin.serverAddress=127.0.0.1';
    writeFileSync(file, `dataDir=${join(dataDir, 'data').replaceAll('\\', '/')}\n${ports}\n${line}\n`);
    const server = await startServer(readZooConfig(file, {}), { logger: lineLogger(() => undefined) });
    onTestFinished(() => server.stop());
    const statusOf = async (command: string): Promise<number> => {
      const request = { method: command === 'restore' ? 'POST' : 'GET', headers: { authorization: 'ip' } };
      return (await fetch(`http://127.0.0.1:${server.adminPort}/commands/${command}`, request)).status;
    };
    const commands = ['ruok', 'snapshot?streaming=false', 'restore'];
    expect(server.adminPort === null ? null : await Promise.all(commands.map(statusOf))).toEqual(statuses);
  },
);
