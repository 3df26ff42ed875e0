import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ConfigError } from '@vivarium/config';
import { afterAll, describe, expect, it } from 'vitest';
import { buildZooConfig } from '../../src/config/build-zoo-config.ts';
import { zooConfigFrom } from '../../src/config/read-zoo-config.ts';
import { type Setting, SettingsReader } from '../../src/config/settings.ts';

const folder = mkdtempSync(join(tmpdir(), 'documented-keys-'));
afterAll(() => rmSync(folder, { recursive: true }));
mkdirSync(join(folder, 'data'));
writeFileSync(join(folder, 'data', 'myid'), '1\n');

const page = readFileSync(new URL('../../../../docs/reference/zoo-cfg.md', import.meta.url), 'utf8');

/** Configuration of an ensemble member with a TLS port, so that every part of the configuration reader runs. */
const complete: Readonly<Record<string, string>> = {
  dataDir: join(folder, 'data'),
  clientPort: '2181',
  secureClientPort: '2281',
  'ssl.keyStore.location': join(folder, 'server.pem'),
  'ssl.trustStore.location': join(folder, 'ca.pem'),
  initLimit: '10',
  syncLimit: '5',
  'autopurge.purgeInterval': '1',
  'server.1': 'zk1:2888:3888',
  'server.2': 'zk2:2888:3888',
  'server.3': 'zk3:2888:3888',
};

/** Records the keys that the code reads, the keys that it recognises but does not read, and the default values. */
class RecordingSettings extends SettingsReader {
  readonly read = new Set<string>();
  readonly known = new Set<string>();
  readonly defaults = new Map<string, string>();

  override text(key: string): string | null {
    this.read.add(key);
    return super.text(key);
  }

  override integer(key: string, fallback: number, range?: Parameters<SettingsReader['integer']>[2]): number {
    this.defaults.set(key, String(fallback));
    return super.integer(key, fallback, range);
  }

  override optionalInteger(
    key: string,
    range?: Parameters<SettingsReader['optionalInteger']>[1],
  ): number | null {
    this.read.add(key);
    return super.optionalInteger(key, range);
  }

  override choice<T>(key: string, choices: Readonly<Record<string, T>>, fallback: T): T {
    this.read.add(key);
    const named = Object.keys(choices).find((name) => choices[name] === fallback);
    if (named !== undefined && named !== '') this.defaults.set(key, named);
    return super.choice(key, choices, fallback);
  }

  override withPrefix(prefix: string): [key: string, setting: Setting][] {
    this.known.add(`${prefix}*`);
    return super.withPrefix(prefix);
  }

  override passOver(keys: Iterable<string>): void {
    const list = [...keys];
    for (const key of list) this.known.add(key);
    super.passOver(list);
  }

  override warnIfSet(key: string, consequence: string): void {
    this.known.add(key);
    super.warnIfSet(key, consequence);
  }
}

function record(keys: Readonly<Record<string, string>>): RecordingSettings {
  const place = 'the test';
  const settings = new RecordingSettings(
    new Map(Object.entries(keys).map(([key, value]) => [key, { value, place }])),
  );
  buildZooConfig(settings, 'zoo.cfg', () => new Map());
  return settings;
}

/** Returns the cells of the table under a heading, without the header and its separator. */
function rowsUnder(heading: string): string[][] {
  const section = page.split(`\n## ${heading}\n`)[1]?.split(/\n##/)[0] ?? '';
  const lines = section.split('\n').filter((line) => line.startsWith('|'));
  return lines.slice(2).map((line) =>
    line
      .split(/(?<!\\)\|/)
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
}

const codeIn = (cell = ''): string[] => [...cell.matchAll(/`([^`]+)`/g)].map((match) => match[1] as string);

const settings = record(complete);
const honoured = rowsUnder('Supported');
const passedOver = rowsUnder('Ignored');
const refused = rowsUnder('Refused');
const keysOf = (rows: readonly string[][]): string[] => rows.flatMap(([cell]) => codeIn(cell));
const refusedKeys = keysOf(refused).map((line) => line.split('=')[0] as string);

describe('the tables of zoo.cfg keys in docs/reference/zoo-cfg.md', () => {
  it('list every key that the server reads', () => {
    const named = new Set([...keysOf(honoured), ...keysOf(passedOver), ...refusedKeys]);
    expect([...settings.read].filter((key) => !named.has(key))).toEqual([]);
  });

  it('list every key or prefix that the server ignores', () => {
    const all = [...keysOf(honoured), ...keysOf(passedOver), ...refusedKeys];
    const isNamed = (key: string): boolean =>
      all.some((name) => name === key || (name.endsWith('*') && key.startsWith(name.slice(0, -1))));
    expect([...settings.known].filter((key) => !isNamed(key))).toEqual([]);
  });

  it('list no unknown key and no key twice', () => {
    const known = new Set([...settings.read, ...settings.known]);
    const all = [...keysOf(honoured), ...keysOf(passedOver), ...refusedKeys];
    expect(all.filter((key) => !known.has(key))).toEqual([]);
    expect(all.filter((key, at) => all.indexOf(key) !== at)).toEqual([]);
  });

  it('state the defaults of the code', () => {
    const written = honoured.map(
      ([key, value]) => [codeIn(key)[0], codeIn(value)[0]?.toLowerCase()] as const,
    );
    const wrong = written.filter(([key = '', value]) => {
      const fallback = settings.defaults.get(key)?.toLowerCase();
      return fallback !== undefined && fallback !== value;
    });
    expect(wrong).toEqual([]);
  });

  it.each(refused.flatMap(([cell]) => codeIn(cell)))('state rightly that the server refuses %s', (line) => {
    const [key = '', value = ''] = line.split('=');
    expect(() => zooConfigFrom(complete)).not.toThrow();
    expect(() => zooConfigFrom({ ...complete, [key]: value })).toThrow(ConfigError);
  });
});
