// @module-tag needs-posix
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it } from 'vitest';
import type { EnsembleConfig } from '../../src/config/ensemble-settings.ts';
import { readZooConfig } from '../../src/config/read-zoo-config.ts';
import { lineLogger } from '../../src/server/logger.ts';
import { ConfigurationFiles } from '../../src/storage/configuration-files.ts';

const folder = mkdtempSync(join(tmpdir(), 'configuration-'));
const file = join(folder, 'conf', 'zoo.cfg');
const log: string[] = [];
afterAll(() => rmSync(folder, { recursive: true }));

const own = 'server.1=127.0.0.1:2888:3888:participant;127.0.0.1:2181';
const other = 'server.2=127.0.0.1:2889:3889:participant;127.0.0.1:2182';
const written = [
  '# the clients connect here',
  'clientPort=2181',
  'clientPortAddress=127.0.0.1',
  'server.1=127.0.0.1:2888:3888',
  'server.2=127.0.0.1:\\',
  '  2889:3889',
  `dataDir=${join(folder, 'data')}`,
  'tickTime=500',
  'initLimit=10',
  'syncLimit=5',
].join('\n');

beforeEach(() => {
  rmSync(join(folder, 'conf'), { recursive: true, force: true });
  for (const name of ['conf', 'data']) mkdirSync(join(folder, name), { recursive: true });
  writeFileSync(join(folder, 'data', 'myid'), '1');
  log.length = 0;
});

async function opened(more = 'reconfigEnabled=true'): Promise<ConfigurationFiles> {
  writeFileSync(file, `${written}\n${more}\n`);
  return reopened();
}

function reopened(): Promise<ConfigurationFiles> {
  const config = readZooConfig(file, {});
  return ConfigurationFiles.open(
    config,
    config.ensemble as EnsembleConfig,
    lineLogger((line) => log.push(line)),
  );
}

it('writes a committed configuration to a file of its own, and keeps the rest of zoo.cfg', async () => {
  const files = await opened();
  const text = `${other}\n${own}\nversion=100000000`;
  await files.store({ type: 'storeConfiguration', name: 'proposed', text, version: 0x100000000 });
  expect(readFileSync(`${file}.dynamic.next`, 'utf8')).toBe(`${own}\n${other}\nversion=100000000`);
  await files.store({ type: 'storeConfiguration', name: 'committed', text, version: 0x100000000 });
  const dynamic = `${file}.dynamic.100000000`;
  expect(readFileSync(dynamic, 'utf8')).toBe(`${own}\n${other}`);
  expect(readFileSync(file, 'utf8').split('\n')).toEqual([
    '# the clients connect here',
    ...written.split('\n').slice(6),
    'reconfigEnabled=true',
    `dynamicConfigFile=${dynamic}`,
    '',
  ]);
  expect(readdirSync(join(folder, 'conf'))).toEqual(['zoo.cfg', 'zoo.cfg.bak', 'zoo.cfg.dynamic.100000000']);
  const { membership, proposed } = (await reopened()).known;
  expect([membership.version, membership.members.size, proposed]).toEqual([0x100000000, 2, null]);
});

it('finds a proposed configuration after a restart', async () => {
  const files = await opened();
  const text = `${own}\n${other}`;
  await files.store({
    type: 'storeConfiguration',
    name: 'committed',
    text: `${text}\nversion=5`,
    version: 5,
  });
  await files.store({ type: 'storeConfiguration', name: 'proposed', text: `${own}\nversion=7`, version: 7 });
  const { membership, proposed } = (await reopened()).known;
  expect([membership.version, proposed?.version, proposed?.members.size]).toEqual([5, 7, 1]);
});

it('writes nothing unless reconfigEnabled is set, but knows the configuration until the process ends', async () => {
  const files = await opened('reconfigEnabled=false');
  const text = `${own}\n${other}\nversion=5`;
  await files.store({ type: 'storeConfiguration', name: 'committed', text, version: 5 });
  expect(readdirSync(join(folder, 'conf'))).toEqual(['zoo.cfg']);
  expect(files.known.membership.version).toBe(5);
});

it('logs that a configuration cannot be written, and continues', async () => {
  const files = await opened();
  rmSync(join(folder, 'conf'), { recursive: true });
  const text = `${own}\n${other}\nversion=5`;
  await files.store({ type: 'storeConfiguration', name: 'committed', text, version: 5 });
  expect(log.join()).toContain('cannot be saved');
});

it('finds the dynamic file again if its path has backslashes and letters outside ASCII, as on Windows', async () => {
  const odd = join(folder, 'conf', 'Users\\ursula\\数据.cfg');
  writeFileSync(odd, `${written}\nreconfigEnabled=true\n`);
  const config = readZooConfig(odd, {});
  const logger = lineLogger((line) => log.push(line));
  const files = await ConfigurationFiles.open(config, config.ensemble as EnsembleConfig, logger);
  await files.store({
    type: 'storeConfiguration',
    name: 'committed',
    text: `${own}\n${other}`,
    version: 2 ** 32,
  });
  expect([readZooConfig(odd, {}).ensemble?.membership.version, log]).toEqual([2 ** 32, []]);
});
