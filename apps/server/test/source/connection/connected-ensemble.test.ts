import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { connectedEnsemble } from '../../../src/source/connection/connected-ensemble.ts';

const folder = mkdtempSync(join(tmpdir(), 'connected-ensemble-'));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const jaas = saved('jaas.conf', 'Client { a.DigestLoginModule required username="app" password="pw"; };');
const sasl = { username: 'app', password: 'pw' };

it("takes the servers from Kafka's file and the login from a JAAS file, and warns of the rest", async () => {
  const file = saved('server.properties', 'zookeeper.connect=zk:2181/kafka\nzookeeper.set.acl=true');
  const warnings: string[] = [];
  const options = { connectConfig: { file, ensemble: null }, clientFiles: [jaas] };
  const found = await connectedEnsemble(options, (warning) => warnings.push(warning));
  expect(found?.clients).toMatchObject({ connectString: 'zk:2181/kafka', login: { sasl } });
  expect(warnings).toEqual([
    expect.stringContaining('server.properties line 2: zookeeper.set.acl is not used'),
  ]);
});

it('keeps the proxy and the AdminServer port of a YAML file beside a JAAS file', async () => {
  const file = saved('a.yaml', 'name: a\nconnect: zk\nproxy: socks5://jump:1081\nwatch: { adminPort: 9990 }');
  const found = await connectedEnsemble({ connectConfig: { file, ensemble: null }, clientFiles: [jaas] });
  const route = { proxy: { host: 'jump', port: 1081 } };
  expect(found).toMatchObject({ watch: { adminPort: 9990 }, clients: { route, login: { sasl } } });
});

it('refuses a file without servers, and a password in the address of the proxy', async () => {
  const connectConfig = { file: jaas, ensemble: null };
  await expect(connectedEnsemble({ connectConfig })).rejects.toThrow(
    'does not specify a server: use --connect',
  );
  const proxy = 'socks5://ada:secret@jump';
  await expect(connectedEnsemble({ connect: 'zk', proxy })).rejects.toThrow('VIVARIUM_PROXY_PASSWORD');
});
