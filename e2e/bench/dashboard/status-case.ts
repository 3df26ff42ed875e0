import assert from 'node:assert/strict';
import { join } from 'node:path';
import { freePort, installApacheVersion, run } from '../../harness/index.ts';
import { Site } from '../watching/site.ts';
import type { Comparison } from './comparison.ts';

const APACHE = '3.9.6';
const ROOT = join(import.meta.dirname, '../../..');
const ZK_SERVER = '/usr/share/zookeeper/bin/zkServer.sh';
/** The commands are short, so each repetition runs them several times. */
const ROUNDS = 4;

const SERVING = { name: 'vivarium status', ratioMax: null };
const REFUSED = { name: 'vivarium status at a closed port', ratioMax: null };
const BESIDE_APACHE = { name: 'vivarium status against zkServer.sh status', ratioMax: 0.7 };

/** Measures `vivarium status` for one of Apache's servers, in turns with Debian's `zkServer.sh status`. */
export async function measureStatus(comparison: Comparison): Promise<void> {
  await installApacheVersion(APACHE);
  await Site.during(APACHE, 1, async ({ server }) => {
    const closed = `127.0.0.1:${await freePort()}`;
    await comparison.inTurns(async (checkout, note) => {
      note(SERVING, await timeStatus(server.address, /standalone/, checkout));
      note(REFUSED, await timeStatus(closed, /nothing (?:listens|is listening)/i, checkout));
    });
    const ours: number[] = [];
    const apache: number[] = [];
    while (ours.length < ROUNDS * comparison.repetitions) {
      ours.push(await timeStatus(server.address, /standalone/));
      apache.push(await timeCommand(ZK_SERVER, ['status', join(server.dir, 'zoo.cfg')], /standalone/));
    }
    comparison.report(BESIDE_APACHE, ours, apache);
  });
}

function timeStatus(address: string, expected: RegExp, checkout = ROOT): Promise<number> {
  const launcher = join(checkout, 'apps/cli/bin/vivarium.js');
  return timeCommand(process.execPath, [launcher, 'status', '--connect', address], expected);
}

async function timeCommand(file: string, args: readonly string[], expected: RegExp): Promise<number> {
  // With this variable, Node.js parses all root certificates before it runs any program.
  const { stdout, durationMs } = await run(file, args, { env: { NODE_EXTRA_CA_CERTS: undefined } });
  assert.match(stdout, expected);
  return durationMs;
}
