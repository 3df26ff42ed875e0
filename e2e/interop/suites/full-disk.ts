import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { appendFileSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeper, ZooKeeperError } from '@vivarium/client';
import {
  fourLetterWord,
  freePort,
  freshDirectory,
  run,
  vivariumScript,
  writeConfig,
} from '../../harness/index.ts';
import { Scope } from '../../harness/scope.ts';
import { until } from '../../harness/until.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { withClient } from './documented-shell.ts';
import { command } from './packed.ts';

const CLIENTS = 20;
const DISK_MIB = 64;
const PATIENCE_MS = 90_000;
const BLOCK_BYTES = 4096;

type Member = Awaited<ReturnType<typeof writeConfig>>;

/** Fills a real disk that holds the data and the default log of a server that `zkServer.sh start` has started. */
export const fullDiskSuite: Suite = {
  name: 'full disk',
  tag: 'release',
  async run(report) {
    await report.check('a single server serves again, with every acknowledged write', () =>
      onSmallDisks(report, 1),
    );
    await report.check('the leader of three serves again, with every acknowledged write', () =>
      onSmallDisks(report, 3),
    );
  },
};

async function onSmallDisks(report: SuiteReport, size: number): Promise<void> {
  const keys: Record<string, string> = { initLimit: '10', syncLimit: '10' };
  for (let sid = 1; size > 1 && sid <= size; sid += 1)
    keys[`server.${sid}`] = `127.0.0.1:${await freePort()}:${await freePort()}`;
  const members: Member[] = [];
  const options = { env: { ZOO_LOG_DIR: undefined }, leavesServer: true };
  try {
    for (let sid = 1; sid <= size; sid += 1) {
      const member = await writeConfig(freshDirectory('full-disk'), keys);
      await command('mount', ['-t', 'tmpfs', '-o', `size=${DISK_MIB}m`, 'tmpfs', member.dataDir], {});
      Scope.current()?.onEnd(() => void spawnSync('umount', ['--lazy', member.dataDir]));
      members.push(member);
      writeFileSync(join(member.dataDir, 'myid'), `${sid}\n`);
      await command(vivariumScript, ['start', member.configPath], options);
    }
    report.note(`${size} member(s): all ${await fillAndFree(members)} acknowledged writes are there`);
  } finally {
    for (const { configPath } of members) await run(vivariumScript, ['stop', configPath]);
  }
}

/** Returns the number of acknowledged writes. */
async function fillAndFree(members: readonly Member[]): Promise<number> {
  const modes = await Promise.all(members.map((member) => untilStatus(member, /Mode: \w+/)));
  const victim = members[modes.findIndex((mode) => /leader|standalone/.test(mode))]!;
  const log = join(victim.dataDir, readdirSync(victim.dataDir).find((name) => name.endsWith('.out'))!);
  const ballast = join(victim.dataDir, 'ballast');
  const load = startLoad(members.map(({ port }) => `127.0.0.1:${port}`).join());
  try {
    await load.untilAllWrite();
    assert.throws(() => appendFileSync(ballast, Buffer.alloc(DISK_MIB * 2 ** 20)), { code: 'ENOSPC' });
    await untilStatus(victim, /the disk is full/);
    // Each unknown command is a log line. The server may have freed some blocks, so fill these too.
    const isLineDropped = async (): Promise<boolean> => {
      assert.throws(() => appendFileSync(ballast, Buffer.alloc(DISK_MIB * 2 ** 20)), { code: 'ENOSPC' });
      const { size } = statSync(log);
      for (let line = 0; line < 10; line += 1) await fourLetterWord(victim.port, 'none');
      return size % BLOCK_BYTES === 0 && statSync(log).size === size;
    };
    await until('the log takes no more lines', isLineDropped, PATIENCE_MS);
    const { size } = statSync(log);
    rmSync(ballast);
    for (const member of members) await untilStatus(member, /Mode: \w+/);
    await load.untilAllWrite();
    assert.match(readFileSync(log).subarray(size).toString(), /INFO .* at zxid/);
  } finally {
    await load.stop();
  }
  for (const { port } of members)
    await withClient(port, async (client) => {
      await client.sync('/');
      await Promise.all(
        load.acknowledged.map(async (path) =>
          assert.ok(valueFor(path).equals((await client.getData(path)).data!), path),
        ),
      );
    });
  return load.acknowledged.length;
}

const valueFor = (path: string): Buffer => Buffer.alloc(2_000, path);

function untilStatus({ port }: Member, pattern: RegExp): Promise<string> {
  return until(
    `srvr says ${pattern}`,
    async () => pattern.exec(await fourLetterWord(port, 'srvr'))?.[0],
    PATIENCE_MS,
  );
}

interface Load {
  readonly acknowledged: readonly string[];
  /** Resolves when each client has had a further write acknowledged. */
  untilAllWrite(): Promise<unknown>;
  stop(): Promise<unknown>;
}

function startLoad(connectString: string): Load {
  const acknowledged: string[] = [];
  const succeeded = new Set<number>();
  const clients = Array.from({ length: CLIENTS }, () => new ZooKeeper(connectString));
  const writing = clients.map(async (client, id) => {
    for (let round = 0; !['closed', 'expired'].includes(client.state.name); round += 1) {
      const path = `/${id}-${round}`;
      try {
        acknowledged.push(await client.createNode(path, valueFor(path)));
        succeeded.add(id);
      } catch (error) {
        if (!(error instanceof ZooKeeperError)) throw error;
      }
      await delay(50);
    }
  });
  return {
    acknowledged,
    untilAllWrite() {
      succeeded.clear();
      return until('all clients write', () => succeeded.size === CLIENTS, PATIENCE_MS);
    },
    stop: () => Promise.all([...clients.map((client) => client.close()), ...writing]),
  };
}
