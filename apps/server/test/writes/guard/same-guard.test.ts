// @module-tag ci
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { ZooKeeper } from '@vivarium/client';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Ensemble, startEnsemble } from '../../../../../e2e/harness/ensemble.ts';
import { run, vivariumCommand } from '../../../../../e2e/harness/index.ts';
import { freshDirectory } from '../../../../../e2e/harness/work-directory.ts';
import { type MaskedTeam, PATIENTLY, startMaskedTeam } from '../../auth/access/masks/masked-team.ts';
import { type Attempt, LOGIN, OTHER_LOGIN, RISKY_WRITES, type RiskyWrite } from './risky-writes.ts';

/** Every confirmation but the one for unchecked members. None of them lifts a refusal that has no confirmation. */
const ALL = { lockOut: true, unmask: true, harmful: true, irreversible: true, acceptLoss: true };

let ensemble: Ensemble;
let team: MaskedTeam;
let zk: ZooKeeper;
let down: string;
let roots = 0;

beforeAll(async () => {
  ensemble = await startEnsemble({
    members: ['vivarium', 'vivarium', 'vivarium'],
    flagsOf: () => ['-Djute.maxbuffer=8000000'],
  });
  const connect = [1, 2, 3].map((sid) => ensemble.member(sid).server.address).join(',');
  down = ensemble.member(1).server.address;
  await ensemble.member(1).server.kill();
  team = await startMaskedTeam(
    { what: 'roleTaken', path: '/election', name: 'one', how: null },
    { connect, login: LOGIN },
  );
  const auth = [LOGIN, OTHER_LOGIN].map((login) => ({ scheme: 'digest', auth: login }));
  zk = new ZooKeeper(ensemble.member(3).server.address, { auth, maxRequestBytes: 8_000_000 });
  await zk.connect({ deadlineMs: PATIENTLY.timeout });
});
afterAll(async () => {
  await zk.close();
  await team.close();
  await ensemble.end();
});

async function stateOf(path: string): Promise<unknown[]> {
  await zk.sync(path);
  const { children, stat } = await zk.getChildren(path);
  return [path, stat, await Promise.all(children.sort().map((name) => stateOf(`${path}/${name}`)))];
}

/** Returns the command's way of sending a write. Its exit code 1 stands for the refusal. */
function commandOf({ command, refusal }: RiskyWrite, attempt: Attempt) {
  return async (isConfirmed: boolean): Promise<string> => {
    const { args = [], input = '', flag = '' } = command?.(attempt) ?? {};
    const dir = freshDirectory('command');
    writeFileSync(join(dir, 'INPUT'), input);
    const [name = '', ...rest] = args.map((arg) => (['INPUT', 'DATA'].includes(arg) ? join(dir, arg) : arg));
    const all = [...vivariumCommand.args, name, ...(isConfirmed ? [flag] : []), ...rest];
    const { code, stdout, stderr } = await run(vivariumCommand.file, all, { timeoutMs: PATIENTLY.timeout });
    if (code === 0) return 'ok';
    return code === 1 && (stdout + stderr).includes(flag) ? refusal : stdout + stderr;
  };
}

/** Sends a write without and with its confirmation. Returns both decisions, and whether each has changed the tree. */
async function decisionsOf(write: RiskyWrite, way: string): Promise<unknown[]> {
  roots += 1;
  const { path: root } = await zk.create(`/case${roots}`, '');
  const attempt = {
    team,
    zk,
    root,
    asker: way === 'page' ? team.page() : team.token(),
    isPage: way === 'page',
  };
  const send = await write.stage(attempt);
  const confirmation = write.confirmation?.(down) ?? ALL;
  const request = (isConfirmed: boolean) => send({ reviewed: true, ...(isConfirmed && confirmation) });
  const decide = way === 'command' ? commandOf(write, attempt) : request;
  const decisions: unknown[] = [];
  for (const isConfirmed of [false, true]) {
    const before = await stateOf(root);
    const decision = await decide(isConfirmed);
    decisions.push({ decision, hasWritten: !isDeepStrictEqual(before, await stateOf(root)) });
  }
  return decisions;
}

it.each(RISKY_WRITES)('gives the page, a token and a command the same decision on $name', async (write) => {
  const refused = { decision: write.refusal, hasWritten: false };
  const expected = [refused, write.confirmation ? { decision: 'ok', hasWritten: true } : refused];
  for (const way of ['page', 'token', ...(write.command ? ['command'] : [])])
    expect(await decisionsOf(write, way), way).toEqual(expected);
});
