import { deepStrictEqual } from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freshDirectory, run, type ServerKind, serverCommand, writeConfig } from '../../harness/index.ts';
import { isRelease } from '../form.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { kindOf, type Side } from '../subject.ts';

const packages = '/usr/lib/python3/dist-packages';
const plugin = fileURLToPath(new URL('../kazoo', import.meta.url));
/** The result of each test of Debian's kazoo on Debian's ZooKeeper. */
const record = join(plugin, 'apache-results.json');

/**
 * kazoo's test files, in groups that take about equally long. test_sasl.py needs logins and runs in the suite
 * `sasl logins`.
 */
const groups: readonly (readonly string[])[] = [
  ['client'],
  ['eventlet_handler', 'gevent_handler'],
  ['partitioner', 'watchers'],
  [
    ...['barrier', 'build', 'cache', 'connection', 'counter', 'election', 'exceptions', 'hosts', 'interrupt'],
    ...['lease', 'lock', 'party', 'paths', 'queue', 'retry', 'security', 'threading_handler', 'utils'],
  ],
];

/** The configuration of kazoo's own harness, without its SASL provider. */
const config: Readonly<Record<string, string>> = {
  maxClientCnxns: '0',
  reconfigEnabled: 'true',
  // The super user's password is "test".
  'DigestAuthenticationProvider.superDigest': 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=',
};

type Outcome = 'passed' | 'skipped' | 'failed';

interface TestResult {
  readonly outcome: Outcome;
  readonly detail: string;
}

type Results = ReadonlyMap<string, TestResult>;

interface ReportLine {
  readonly test: string;
  readonly phase: string;
  readonly outcome: Outcome;
  readonly detail: string;
}

const severity: Readonly<Record<Outcome, number>> = { passed: 0, skipped: 1, failed: 2 };

/**
 * Writes the server configurations for one pytest process. Returns the command, port and log file of each server, for
 * our pytest plugin (e2e/interop/kazoo).
 */
export type PrepareServers = (kind: ServerKind, dir: string) => Promise<readonly ServerSetting[]>;

export interface ServerSetting {
  readonly argv: readonly string[];
  readonly port: number;
  readonly log: string;
}

export interface KazooRun {
  readonly prepare: PrepareServers;
  /** Groups of test files, named without "test_" and ".py". Each group gets its own servers. */
  readonly groups: readonly (readonly string[])[];
  /** Additional arguments of pytest. */
  readonly pytest: readonly string[];
  /** Additional environment variables of pytest and the servers. */
  readonly env: Readonly<Record<string, string>>;
}

const standalone: KazooRun = {
  groups,
  pytest: [],
  env: {},
  prepare: async (kind, dir) => {
    const { configPath, port } = await writeConfig(dir, config);
    const { file, args } = serverCommand(kind, configPath);
    return [{ argv: [file, ...args], port, log: join(dir, 'server.log') }];
  },
};

/**
 * Runs kazoo's own tests; a test that passes on Apache's server must also pass on ours. The short form takes Apache's
 * results from a record, and the long form checks that record.
 */
export const kazooSuite: Suite = {
  name: 'kazoo',
  tag: 'ci',
  runsAlone: true,
  async run(report) {
    if (isRelease) await report.check("the record has Apache's results", () => checkRecord(report));
    compareResults(report, readRecord(), await runAll('subject', report, standalone));
  },
};

function readRecord(): Results {
  const outcomes = Object.entries<Outcome>(JSON.parse(readFileSync(record, 'utf8')));
  return new Map(outcomes.map(([test, outcome]) => [test, { outcome, detail: '' }]));
}

async function checkRecord(report: SuiteReport): Promise<void> {
  const results = await runAll('reference', report, standalone);
  const outcomes = Object.fromEntries([...results].map(([test, { outcome }]) => [test, outcome]).sort());
  const fresh = join(freshDirectory('kazoo-record'), basename(record));
  writeFileSync(fresh, `${JSON.stringify(outcomes, null, 2)}\n`);
  report.note(`to renew the record after a change of kazoo or Apache: cp ${fresh} ${record}`);
  deepStrictEqual(outcomes, JSON.parse(readFileSync(record, 'utf8')));
}

/** Runs kazoo's tests on Apache's servers and on ours, and compares the results test by test. */
export async function compareKazoo(report: SuiteReport, set: KazooRun): Promise<void> {
  compareResults(report, await runAll('reference', report, set), await runAll('subject', report, set));
}

function compareResults(report: SuiteReport, apache: Results, vivarium: Results): void {
  report.note(`apache: ${tally(apache)}`);
  report.note(`ours: ${tally(vivarium)}`);
  for (const test of new Set([...apache.keys(), ...vivarium.keys()])) {
    const theirs = apache.get(test)?.outcome ?? 'skipped';
    const ours = vivarium.get(test);
    if (theirs === 'failed') report.note(`fails on apache: ${test} (ours: ${ours?.outcome ?? 'missing'})`);
    if (ours !== undefined && severity[ours.outcome] <= severity[theirs]) report.pass();
    else report.fail(test, ours?.detail.split('\n').slice(-40).join('\n') ?? 'did not run');
  }
}

async function runAll(side: Side, report: SuiteReport, set: KazooRun): Promise<Map<string, TestResult>> {
  const started = performance.now();
  const parts = await Promise.all(
    set.groups.map((group, index) => {
      const files = group.map((name) => `${packages}/kazoo/tests/test_${name}.py`);
      return runTests(kindOf[side], files, `${side}-${index}`, set);
    }),
  );
  report.note(`${side}: all groups in ${((performance.now() - started) / 1000).toFixed(1)} s`);
  return new Map(parts.flatMap((part) => [...part]));
}

/** Runs pytest on fresh servers. Our pytest plugin (e2e/interop/kazoo) starts and stops them. */
async function runTests(
  kind: ServerKind,
  targets: readonly string[],
  label: string,
  set: KazooRun,
): Promise<Map<string, TestResult>> {
  const dir = freshDirectory(`kazoo-${kind}-${label}`);
  const servers = await set.prepare(kind, dir);
  const reportPath = join(dir, 'report.jsonl');
  const pytest = ['-m', 'pytest', '-q', '-p', 'vivarium_kazoo', '-p', 'no:cacheprovider', '--timeout=120'];
  pytest.push(...set.pytest);
  pytest.push('--continue-on-collection-errors', `--rootdir=${packages}`);
  const finished = await run('/usr/bin/python3', [...pytest, ...targets], {
    cwd: dir,
    timeoutMs: 900_000,
    env: {
      PYTHONDONTWRITEBYTECODE: '1',
      PYTHONPATH: plugin,
      ZOOKEEPER_VERSION: '3.8.0',
      VIVARIUM_REPORT: reportPath,
      VIVARIUM_SERVERS: JSON.stringify(servers),
      ...set.env,
    },
  });
  // pytest exits with 0 or 1 when the tests ran; any other code means that there are no results.
  if (finished.code !== 0 && finished.code !== 1) {
    throw new Error(`pytest ended with ${finished.code}\n${finished.stdout}\n${finished.stderr}`);
  }
  return readResults(reportPath);
}

/** Reads the results. A test has one line per phase (setup, call, teardown); the worst phase decides. */
function readResults(path: string): Map<string, TestResult> {
  const results = new Map<string, TestResult>();
  for (const text of readFileSync(path, 'utf8').trimEnd().split('\n')) {
    const line = JSON.parse(text) as ReportLine;
    const test = line.test.slice(Math.max(0, line.test.indexOf('kazoo/tests/')));
    const known = results.get(test);
    if (known === undefined || severity[line.outcome] > severity[known.outcome]) {
      results.set(test, { outcome: line.outcome, detail: line.detail });
    }
  }
  return results;
}

function tally(results: ReadonlyMap<string, TestResult>): string {
  const count = (outcome: Outcome): number => {
    return [...results.values()].filter((result) => result.outcome === outcome).length;
  };
  return `${count('passed')} passed, ${count('failed')} failed, ${count('skipped')} skipped`;
}
