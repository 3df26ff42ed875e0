// @module-tag ci
import type { ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { change, FAULT_TEXTS, pageMessage, serverMessage } from '@vivarium/contract';
import { ConfigError, readZooConfig } from '@vivarium/host';
import { ApiTokens } from '@vivarium/server';
import { COMMAND_LIST } from '@vivarium/shell';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { DashboardClient } from '../harness/dashboard-client.ts';
import { freePort } from '../harness/free-port.ts';
import { startServe, terminate, Vivarium } from '../harness/vivarium-up.ts';
import { accepts, runVivarium } from './command-line.ts';
// The names of all releases up to badecaf. Add those of each release, and remove one only for a documented break.
import names from './interface.json' with { type: 'json' };
// The first release has further kinds of names, and marks the required fields of requests.
import released from './interface-43779e6.json' with { type: 'json' };
import { exportNames, fieldNames, namesInSource, type OpenApi, routeNames, type Schema } from './names.ts';

const missing = (then: readonly string[], now: Iterable<string>): string[] => {
  const there = new Set(now);
  return then.filter((name) => !there.has(name));
};

let vivarium: Vivarium;
let api: DashboardClient;
let serve: ChildProcess | undefined;
/** Origin of the monitoring port of `vivarium serve`. */
let monitor: string;
/** The OpenAPI document of each command. */
let documents: Readonly<Record<'up' | 'serve', OpenApi>>;

beforeAll(async () => {
  vivarium = await Vivarium.start('--members', '3');
  api = await DashboardClient.enter(vivarium);
  const [listen, metrics] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  const dataDir = mkdtempSync(join(vivarium.dataDir, 'serve-'));
  const token = await new ApiTokens(dataDir, Date.now).add('test', 3_600_000);
  const config = {
    version: 1,
    server: { listen, dataDir, metrics: { listen: metrics } },
    login: { local: true },
    access: [{ role: 'admin', to: ['token:test'], on: ['*'] }],
    ensembles: [{ name: 'main', connect: vivarium.members.join(',') }],
  };
  writeFileSync(join(dataDir, 'vivarium.yaml'), JSON.stringify(config));
  serve = await startServe(join(dataDir, 'vivarium.yaml'));
  monitor = `http://${metrics}`;
  const team = DashboardClient.withToken(`http://${listen}`, token);
  documents = { up: await api.get('/api/openapi.json'), serve: await team.get('/api/openapi.json') };
  for (const client of [api, team]) {
    await client.until('a connection to the ensemble', (view) => view.client.state === 'connected');
    // `vivarium_jobs` has no sample before the first job.
    await client.job('/api/bulk/sizes', { under: '/' });
    // `vivarium_finding` has none before the first finding, which Health would otherwise reach at its own pace.
    await client.post('/api/health/check', {});
  }
});
afterAll(async () => {
  if (serve !== undefined) await terminate(serve);
  await vivarium?.discard();
});

/** Returns each metric of a Prometheus text twice: as its name, and as `name (type)`. */
const metricsIn = (text: string): string[] =>
  [...text.matchAll(/^# TYPE (\S+) (\S+)$/gm)].flatMap(([, name = '', type]) => [name, `${name} (${type})`]);

describe('as in 43779e6, a running dashboard', () => {
  it.each(released.routes)('takes $method $path', ({ method, path, query = [], bodies = [] }) => {
    const operation = documents.up.paths[path]?.[method.toLowerCase()];
    expect(operation).toBeDefined();
    const parameters = (operation?.parameters ?? []).map(({ name, required }) => ({ name, required }));
    expect(changesOf(query, parameters)).toEqual([]);
    const body = operation?.requestBody?.content?.['application/json']?.schema;
    const now = (body?.anyOf ?? (body === undefined ? [] : [body])).map(fieldsOf);
    for (const then of bodies)
      expect(
        now.map((fields) => changesOf(then, fields)),
        `${then}`,
      ).toContainEqual([]);
  });

  it('has its metrics', async () => {
    // Some metrics appear only a moment after the start.
    await expect
      .poll(async () => missing(released.metrics, metricsIn(await api.text('/metrics'))))
      .toEqual([]);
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

describe('of 43779e6', () => {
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
    const listed = [...released.environment, ...released.browserStorage];
    expect(missing(listed, namesInSource(listed))).toEqual([]);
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

describe('of all releases', () => {
  it.each(Object.entries(names.commands))(
    '"%s" still accepts its verbs and flags',
    async (command, words) => {
      const [, ...args] = command.split(' ');
      expect(await runVivarium(...args, '--help')).toMatchObject({ code: 0 });
      const refused: string[] = [];
      for (const word of words) if (!(await accepts(args[0], word))) refused.push(word);
      expect(refused).toEqual([]);
    },
  );

  it('all keys of vivarium.yaml are in the output of "vivarium schema"', async () => {
    const schema: Schema = JSON.parse((await runVivarium('schema')).output);
    expect(missing(names.config['vivarium.yaml'], fieldNames(schema))).toEqual([]);
  });

  it.each(['up', 'serve'] as const)(
    'all routes of "vivarium %s" still exist with their fields',
    (command) => {
      const listed = Object.entries(names.routes)
        .filter(([route]) => route.startsWith(`${command}: `))
        .flatMap(([route, fields]) => [route, ...fields.map((field) => `${route} ${field}`)]);
      expect(listed).not.toEqual([]);
      const found = routeNames(documents[command]).map((name) => `${command}: ${name}`);
      expect(missing(listed, found)).toEqual([]);
    },
  );

  it.each(Object.entries(names.messages))('the message %s still has its fields', (message, fields) => {
    const { up } = documents;
    expect(missing(fields, fieldNames(up.components.schemas[message] ?? {}, up))).toEqual([]);
  });

  it('all metrics of "vivarium up" still exist', async () => {
    const listed = names.metrics['up: /metrics'];
    await expect.poll(async () => missing(listed, metricsIn(await api.text('/metrics')))).toEqual([]);
  });

  it('the monitoring port of "vivarium serve" still has its routes and metrics', async () => {
    for (const path of names.metrics['serve: monitoring port'])
      await expect.poll(async () => (await fetch(monitor + path)).status, { message: path }).toBe(200);
    const metrics = async (): Promise<string[]> =>
      metricsIn(await (await fetch(`${monitor}/metrics`)).text());
    await expect.poll(async () => missing(names.metrics['serve: /metrics'], await metrics())).toEqual([]);
  });

  it.each(Object.entries(names.exports))(
    '%s still exports its values and their methods',
    async (name, listed) => {
      expect(missing(listed, await exportNames(name))).toEqual([]);
    },
  );
});

/**
 * Lists the changes that would break a client of 43779e6: request fields that were removed or became required.
 * `then` holds the released fields, with a `*` on the required ones.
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

function fieldsOf({ properties = {}, required = [] }: Schema): { name: string; required: boolean }[] {
  return Object.entries(properties).map(([name, schema]) => ({
    name: schema.const === undefined ? name : `${name}=${schema.const}`,
    required: required.includes(name),
  }));
}

function literals(union: readonly unknown[], field: string): string[] {
  return union.map((schema) => String((schema as Schema).properties?.[field]?.const));
}
