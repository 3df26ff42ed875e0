import { chmodSync, cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  freshDirectory,
  installApacheVersion,
  NEWEST_APACHE,
  run,
  serverCommand,
  vivariumScript,
} from '../../harness/index.ts';
import type { Suite } from '../report.ts';
import { type Side, sides } from '../subject.ts';

const MODULE = 'github.com/go-zookeeper/zk@v1.0.4';
const APACHE = NEWEST_APACHE;
const SUITE_MS = 900_000;

/** Runs the Go client's tests on Apache's servers and on ours; a test that passes on Apache's must pass on ours. */
export const goZkSuite: Suite = {
  name: 'go-zk',
  tag: 'release',
  // Its tests choose ports from 10,000 to 16,000 without checking that they are free.
  runsAlone: true,
  timeoutMinutes: 30,
  async run(report) {
    await installApacheVersion(APACHE);
    const source = await fetchSource();
    const scripts: Record<Side, string> = { reference: apacheScripts(), subject: dirname(vivariumScript) };
    const results: Record<Side, ReadonlyMap<string, boolean>> = { reference: new Map(), subject: new Map() };
    for (const side of sides) {
      results[side] = await runTests(source, scripts[side]);
      const passed = [...results[side].values()].filter(Boolean).length;
      report.note(`${side}: ${passed} of ${results[side].size} tests passed`);
    }
    for (const [test, passes] of results.reference) {
      if (!passes) report.note(`fails on apache: ${test} (ours: ${results.subject.get(test)})`);
      if (!passes || results.subject.get(test) === true) report.pass();
      else report.fail(test, 'passed on apache, failed on ours');
    }
  },
};

/**
 * Returns a folder with a patched copy of the Go client's source. The patch makes it parse the build date that 3.6 and
 * later print in `srvr`; the client's tests wait until they can parse that reply.
 */
async function fetchSource(): Promise<string> {
  const dir = freshDirectory('go-zk');
  const fetched = await run('go', ['mod', 'download', '-json', MODULE], { cwd: dir, timeoutMs: SUITE_MS });
  if (fetched.code !== 0) throw new Error(`Go did not fetch ${MODULE}\n${fetched.stdout}${fetched.stderr}`);
  const source = join(dir, 'source');
  cpSync((JSON.parse(fetched.stdout) as { Dir: string }).Dir, source, { recursive: true });
  chmodSync(source, 0o755);
  const words = join(source, 'flw.go');
  chmodSync(words, 0o644);
  const text = readFileSync(words, 'utf8');
  writeFileSync(
    words,
    text
      .replace(String.raw`\d\d/\d\d/\d\d\d\d`, String.raw`\d{4}-\d\d-\d\d`)
      .replace('01/02/2006', '2006-01-02'),
  );
  return source;
}

/** Returns a folder with a zkServer.sh that starts Apache's server. */
function apacheScripts(): string {
  const folder = join(freshDirectory('go-zk-apache'), 'bin');
  mkdirSync(folder);
  const { file, args } = serverCommand(`apache-${APACHE}`, '"$2"');
  const [main = '', ...rest] = [...args].reverse();
  const options = rest.reverse().map((argument) => `'${argument}'`);
  const script = `#!/bin/sh\nexec ${file} $SERVER_JVMFLAGS ${options.join(' ')} ${main}\n`;
  writeFileSync(join(folder, 'zkServer.sh'), script, { mode: 0o755 });
  return folder;
}

/** Returns whether each test passed. */
async function runTests(source: string, scripts: string): Promise<Map<string, boolean>> {
  const finished = await run('go', ['test', '-json', '-count=1', '-run', 'Integration', '.'], {
    cwd: source,
    timeoutMs: SUITE_MS,
    env: { ZOOKEEPER_BIN_PATH: scripts },
  });
  const results = new Map<string, boolean>();
  for (const line of finished.stdout.split('\n')) {
    if (!line.startsWith('{')) continue;
    const { Action, Test } = JSON.parse(line) as { Action: string; Test?: string };
    if (Test !== undefined && (Action === 'pass' || Action === 'fail')) results.set(Test, Action === 'pass');
  }
  if (results.size === 0) throw new Error(`no test ran\n${finished.stdout}${finished.stderr}`);
  return results;
}
