import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import type { ChangeLine } from '../../../apps/cli/src/commands/status/change-lines.ts';
import { runRollingRestart } from '../../../apps/cli/test/manual/rolling-restart.ts';
import { startChromium } from '../../harness/chromium.ts';
import {
  type Ensemble,
  freshDirectory,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  run,
  spawnGroup,
  startEnsemble,
  vivariumCommand,
} from '../../harness/index.ts';
import { expect, newPage, PATIENCE_MS } from '../../harness/page.ts';
import { until } from '../../harness/until.ts';
import { terminate, Vivarium } from '../../harness/vivarium-up.ts';
import { requirePackages } from '../debian-packages.ts';
import type { Suite, SuiteReport } from '../report.ts';

/** The first member starts this long after its restart command has returned. */
const SLOW_MS = 30_000;

/** Runs the guide's script on Apache's servers, watched by `status --watch` and by the Failover page. */
export const rollingRestartSuite: Suite = {
  name: 'rolling restart',
  tag: 'release',
  timeoutMinutes: 15,
  async run(report) {
    await requirePackages({ curl: '/usr/bin/curl' });
    await installApacheVersion(NEWEST_APACHE);
    await using stack = new AsyncDisposableStack();
    const members = [NEWEST_KIND, NEWEST_KIND, NEWEST_KIND];
    const ensemble = await startEnsemble({ members, label: 'rolling-restart' });
    stack.defer(() => ensemble.end());
    const vivarium = await Vivarium.connectedTo(ensemble.address);
    stack.defer(() => vivarium.discard());
    const page = await newPage(await startChromium());
    await vivarium.open(page, '/c/local/failover');
    const connect = ['--connect', ensemble.address, '--admin-port', '0'];
    const besideUp = [...connect, '--data', vivarium.dataDir];
    const direct = await watch([...connect, '--data', freshDirectory('rolling-restart-watch')], stack);
    const served = await watch(besideUp, stack);
    const writer = await startWriter(ensemble, stack);
    const leader = await ensemble.untilLed();

    await report.check(
      "the guide's script restarts all members, the leader last, and keeps the quorum",
      async () => {
        const restarted = await restartAll(ensemble, report, stack);
        assert.deepEqual(restarted.toSorted(), ensemble.address.split(',').toSorted());
        assert.equal(restarted.at(-1), leader.server.address);
        const { acknowledged, longestMs } = await writer.finish();
        report.note(
          `the writer kept its session; ${acknowledged} writes, longest pause ${Math.round(longestMs)} ms`,
        );
        assert.ok(longestMs < SLOW_MS / 2);
      },
    );

    await report.check('status --watch reports the same outages as the Failover page', async () => {
      await expect.poll(async () => (await historyOf(page)).length).toBe(3);
      await expect.poll(async () => `${rowsOf(served)}` === `${await historyOf(page)}`).toBe(true);
      const shown = await historyOf(page);
      // Another process has its own polls, so it measures slightly different durations.
      const withoutDurations = (rows: string[]) => rows.map((row) => row.replace(/(after|\|) .*/, '$1'));
      for (const row of shown) report.note(`page:   ${row}`);
      for (const row of rowsOf(direct)) report.note(`direct: ${row}`);
      assert.deepEqual(withoutDurations(rowsOf(direct)), withoutDurations(shown));
      assert.doesNotMatch(shown.join(), /quorum/i);
    });

    await report.check('a follower that has just frozen makes the other one unsafe to stop', async () => {
      const led = await ensemble.untilLed();
      const [frozen, other] = ensemble.members.filter((each) => each !== led);
      frozen!.server.pause();
      const checks = [besideUp, connect].map((flags) =>
        run(vivariumCommand.file, [
          ...vivariumCommand.args,
          'status',
          '--safe-to-stop',
          other!.server.address,
          ...flags,
        ]),
      );
      for (const { code, stdout } of await Promise.all(checks)) {
        report.note(`exit ${code}: ${stdout.trimEnd().split('\n').at(-1)}`);
        assert.ok(code === 2 || code === 3, stdout);
        assert.match(stdout, /Safe to stop/);
      }
    });
  },
};

/** Returns the members in the order of their restarts. Each restart checks for itself that the others are serving. */
async function restartAll(
  ensemble: Ensemble,
  report: SuiteReport,
  stack: AsyncDisposableStack,
): Promise<string[]> {
  const restarted: string[] = [];
  const modesBefore: string[] = [];
  const server = createServer(async ({ url = '' }, response) => {
    const member = ensemble.members.find((each) => `/${each.server.address}` === url)!.server;
    modesBefore.push([...(await ensemble.modes()).values()].sort().join());
    await member.stop();
    const timer = setTimeout(() => member.launch(), restarted.push(member.address) === 1 ? SLOW_MS : 0);
    stack.defer(() => clearTimeout(timer));
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  stack.defer(() => void server.close());
  const restart = `curl -fsS --noproxy '*' "http://127.0.0.1:${(server.address() as AddressInfo).port}/$1"`;
  const { code, stdout, stderr } = await runRollingRestart(
    freshDirectory('rolling-restart'),
    restart,
    ensemble.address,
  );
  assert.equal(code, 0, stdout + stderr);
  for (const line of stdout.match(/^Safe to stop.*/gm) ?? []) report.note(line);
  assert.deepEqual(modesBefore, Array(3).fill('follower,follower,leader'));
  return restarted;
}

/** Starts `status --watch --json`, and returns the list to which its lines are added. */
async function watch(flags: readonly string[], stack: AsyncDisposableStack): Promise<ChangeLine[]> {
  const args = [...vivariumCommand.args, 'status', '--watch', '--json', ...flags];
  const child = spawnGroup(vivariumCommand.file, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  stack.defer(() => terminate(child));
  const lines: ChangeLine[] = [];
  createInterface({ input: child.stdout! }).on('line', (line) => lines.push(JSON.parse(line)));
  await until('the watch has begun', () => lines.length > 0, PATIENCE_MS);
  return lines;
}

/** Returns the last version of each row, in the form of `historyOf`. */
function rowsOf(lines: readonly ChangeLine[]): string[] {
  const rows = new Map<string, string>();
  for (const line of lines)
    if (line.type === 'withdrawn') rows.delete(line.id);
    else if ('downtime' in line) rows.set(line.id, `${line.text} | ${line.downtime ?? ''}`);
  return [...rows.values()];
}

/** Returns the rows of History without their times, oldest first. */
async function historyOf(page: Page): Promise<string[]> {
  const rows = await page.getByRole('region', { name: 'History' }).locator('tbody tr').all();
  const cells = await Promise.all(rows.map((row) => row.locator('th, td').allTextContents()));
  return cells.map((each) => each.slice(1).join(' | ')).reverse();
}

/** Writes until `finish`, which fails if the session's ephemeral znode is gone. */
async function startWriter(ensemble: Ensemble, stack: AsyncDisposableStack) {
  const client = new ZooKeeper(ensemble.address, { sessionTimeoutMs: 20_000 });
  await client.create('/writer', '', { mode: 'ephemeral' });
  const result = { acknowledged: 0, longestMs: 0 };
  let isRunning = true;
  const writing = (async () => {
    for (let lastMs = performance.now(); isRunning; await delay(50)) {
      const isAcknowledged = await client.setData('/writer', 'x').then(
        () => true,
        () => false,
      );
      result.longestMs = Math.max(result.longestMs, performance.now() - lastMs);
      if (!isAcknowledged) continue;
      result.acknowledged += 1;
      lastMs = performance.now();
    }
  })();
  const stop = (): Promise<void> => {
    isRunning = false;
    return writing;
  };
  stack.defer(() => stop().then(() => client.close()));
  return {
    async finish() {
      await stop();
      await client.setData('/writer', 'last');
      return result;
    },
  };
}
