import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { change, FAULT_TEXTS, pageMessage, serverMessage } from '@vivarium/contract';
import { ConfigError, readZooConfig } from '@vivarium/host';
import { COMMAND_LIST } from '@vivarium/shell';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { DashboardClient } from '../harness/dashboard-client.ts';
import { Vivarium } from '../harness/vivarium-up.ts';
// The public interface of the first release. Later releases may only extend it, so never remove entries from the JSON.
import released from './interface.json' with { type: 'json' };

interface ObjectSchema {
  readonly properties?: Readonly<Record<string, { readonly const?: unknown }>>;
  readonly required?: readonly string[];
}
interface Operation {
  readonly parameters?: readonly { readonly name: string; readonly required: boolean }[];
  readonly requestBody?: {
    readonly content: Readonly<
      Record<string, { readonly schema: ObjectSchema & { readonly anyOf?: readonly ObjectSchema[] } }>
    >;
  };
}
interface OpenApi {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
}

const missing = (then: readonly string[], now: Iterable<string>): string[] => {
  const there = new Set(now);
  return then.filter((name) => !there.has(name));
};

describe('of the first release, a running dashboard', () => {
  let vivarium: Vivarium;
  let api: DashboardClient;
  let document: OpenApi;
  beforeAll(async () => {
    vivarium = await Vivarium.start('--members', '3');
    api = await DashboardClient.enter(vivarium);
    document = await api.get<OpenApi>('/api/openapi.json');
  });
  afterAll(() => vivarium?.discard());

  it.each(released.routes)('takes $method $path', ({ method, path, query = [], bodies = [] }) => {
    const operation = document.paths[path]?.[method.toLowerCase()];
    expect(operation).toBeDefined();
    const parameters = (operation?.parameters ?? []).map(({ name, required }) => ({ name, required }));
    expect(changesOf(query, parameters)).toEqual([]);
    const body = operation?.requestBody?.content['application/json']?.schema;
    const now = (body?.anyOf ?? (body === undefined ? [] : [body])).map(fieldsOf);
    for (const then of bodies)
      expect(
        now.map((fields) => changesOf(then, fields)),
        `${then}`,
      ).toContainEqual([]);
  });

  it('has its metrics', async () => {
    await api.job('/api/bulk/sizes', { under: '/' });
    let absent: string[] = released.metrics;
    // Some metrics appear only a moment after the start, so retry.
    for (; absent.length > 0; await delay(500)) {
      const types = (await api.text('/metrics')).matchAll(/^# TYPE (\S+) (\S+)$/gm);
      absent = missing(
        released.metrics,
        [...types].map(([, name, kind]) => `${name} (${kind})`),
      );
    }
  });

  it('has members that answer its four-letter commands, with its figures in mntr', async () => {
    const answers = await Promise.all(released.fourLetterWords.map((word) => vivarium.ask(word)));
    expect(released.fourLetterWords.filter((_, at) => answers[at] === '')).toEqual([]);
    const told = new Set<string>();
    for (const member of vivarium.members)
      for (const line of (await vivarium.ask('mntr', member)).split('\n'))
        told.add(line.split('\t')[0] as string);
    expect(missing(released.mntr, told)).toEqual([]);
  });
});

describe('of the first release', () => {
  it('all error codes still exist', () => {
    expect(missing(released.faultCodes, Object.keys(FAULT_TEXTS))).toEqual([]);
  });

  it('all messages and changes of the stream still exist', () => {
    expect(missing(released.pageMessages, literals(pageMessage.anyOf, 'type'))).toEqual([]);
    expect(missing(released.serverMessages, literals(serverMessage.anyOf, 'type'))).toEqual([]);
    expect(missing(released.changes, literals(change.anyOf, 'kind'))).toEqual([]);
  });

  it('all commands of the shell still exist with their options', () => {
    const words = (usage: string): string[] => usage.split(/[\s[\]|]+/);
    const now = new Map(COMMAND_LIST.map(({ name, usage }) => [name, words(usage)]));
    const changed = released.shellCommands.filter((line) => {
      const [name = '', ...options] = words(line);
      return missing(options, now.get(name) ?? []).length > 0 || !now.has(name);
    });
    expect(changed).toEqual([]);
  });

  it('all environment variables and browser storage keys are still read', () => {
    const cwd = fileURLToPath(new URL('../..', import.meta.url));
    const names = [...released.environment, ...released.browserStorage];
    const options = names.flatMap((name) => ['-e', name]);
    const shipped = ['apps/*/src/*', 'apps/*/bin/*', 'packages/*/src/*'];
    const found = execFileSync('git', ['grep', '-hoFw', ...options, '--', ...shipped], {
      cwd,
      encoding: 'utf8',
    });
    expect(missing(names, found.split('\n'))).toEqual([]);
  });

  it('all keys of zoo.cfg are known', () => {
    const folder = mkdtempSync(join(tmpdir(), 'released-'));
    const file = join(folder, 'zoo.cfg');
    const keys = [...released.zooKeys, ...released.zooIgnored];
    const unknown = keys.filter((key) => {
      const settings = new Map([
        ['dataDir', folder],
        ['clientPort', '2181'],
        [key, key === 'dataDir' ? folder : '2181'],
      ]);
      writeFileSync(file, [...settings].map((setting) => setting.join('=')).join('\n'));
      try {
        return readZooConfig(file).warnings.some((warning) => warning.includes('unknown key'));
      } catch (error) {
        // If the error names the key, only our test value was rejected, so the key itself is known.
        return !(error instanceof ConfigError && error.message.includes(key));
      }
    });
    rmSync(folder, { recursive: true });
    expect(unknown).toEqual([]);
  });
});

/**
 * Lists the changes that would break a client of the first release: request fields that were removed or became
 * required. `then` holds the first release's fields, with a `*` on the required ones.
 */
function changesOf(
  then: readonly string[],
  now: readonly { readonly name: string; readonly required: boolean }[],
): string[] {
  const given = then.filter((field) => field.includes('*')).map((field) => field.replace('*', ''));
  const needed = now.filter(({ required }) => required).map(({ name }) => name);
  return [
    ...missing(
      then.map((field) => field.replace('*', '')),
      now.map(({ name }) => name),
    ).map((name) => `${name} is gone`),
    ...missing(needed, given).map((name) => `${name} is needed`),
  ];
}

function fieldsOf({ properties = {}, required = [] }: ObjectSchema): { name: string; required: boolean }[] {
  return Object.entries(properties).map(([name, schema]) => ({
    name: schema.const === undefined ? name : `${name}=${schema.const}`,
    required: required.includes(name),
  }));
}

function literals(union: readonly unknown[], field: string): string[] {
  return union.map((schema) => String((schema as ObjectSchema).properties?.[field]?.const));
}
