import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  type Ensemble,
  type EnsembleMember,
  fourLetterWord,
  freshDirectory,
  prepareEnsemble,
  vivariumScript,
  writeConfig,
} from '../../harness/index.ts';
import type { SuiteReport } from '../report.ts';
import {
  example,
  expect,
  expectChildren,
  localised,
  shell,
  untilPrinted,
  vivarium,
  whileRunning,
  withClient,
} from './documented-shell.ts';
import { copyOfApacheScript } from './scripts.ts';

const CONFIG = '/etc/zookeeper/conf/zoo.cfg';
const SUPER = { password: 'test', digest: 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=' };

const configOf = ({ server }: EnsembleMember): string => join(server.dir, 'zoo.cfg');
const untilMode = (port: number, mode: string) =>
  untilPrinted(() => fourLetterWord(port, 'srvr', 2_000), `Mode: ${mode}`);

export async function tryLaunchers(): Promise<void> {
  const cwd = freshDirectory('launcher-example');
  const { configPath, port } = await writeConfig(cwd);
  const ours = { 'npx --no -- vivarium': vivarium };
  const background = localised(example('reference/server-reference.md', 'conf status'), {
    'apps/cli/bin/zkServer.sh': vivariumScript,
    '/etc/zookeeper/conf': cwd,
  });
  try {
    expect(await shell(cwd, background, ours), 'Mode: standalone');
  } finally {
    await shell(cwd, `zkServer.sh stop ${configPath}`, {});
  }
  const foreground = localised(example('reference/server-reference.md', 'start-foreground zoo.cfg'), ours);
  await whileRunning(cwd, foreground, () => untilMode(port, 'standalone'));
}

export async function tryMoveFromApache(): Promise<void> {
  const cwd = freshDirectory('move-example');
  const { configPath, port } = await writeConfig(cwd);
  const apache = copyOfApacheScript(cwd);
  const move = localised(example('guide/server.md', '/usr/share/zookeeper'), {
    '/usr/share/zookeeper/bin/zkServer.sh': apache,
    '/opt/vivarium/apps/cli/bin/zkServer.sh': vivariumScript,
    [CONFIG]: configPath,
  });
  try {
    await shell(cwd, `JMXDISABLE=true ${apache} start ${configPath}`, {});
    await untilMode(port, 'standalone');
    await withClient(port, (client) => client.create('/kept', null));
    const [stop = '', start = ''] = move.split('\n');
    await shell(cwd, stop, {});
    // Apache's script returns a second after its signal, whether the server has ended or not.
    await untilPrinted(() => fourLetterWord(port, 'srvr').catch(String), 'ECONNREFUSED');
    await shell(cwd, start, {});
    await expectChildren(port, 'kept zookeeper');
  } finally {
    // Apache's server and ours use the same pid file, so this stops whichever is running.
    await shell(cwd, `${apache} stop ${configPath}`, {});
  }
}

/**
 * Runs the manual's maintenance examples on an ensemble of three voters. A fourth server is prepared but not yet in
 * their configuration; one of the examples replaces member 3 with it.
 */
export async function tryMaintenance(report: SuiteReport): Promise<void> {
  const ensemble = await prepareEnsemble({
    members: ['vivarium', 'vivarium', 'vivarium'],
    observers: ['vivarium'],
    label: 'maintenance-example',
    config: { reconfigEnabled: 'true', 'DigestAuthenticationProvider.superDigest': SUPER.digest },
  });
  try {
    for (const voter of ensemble.voters) {
      writeFileSync(configOf(voter), readFileSync(configOf(voter), 'utf8').replace(/^server\.4=.*\n/m, ''));
      voter.server.launch();
    }
    await Promise.all(ensemble.voters.map((voter) => voter.untilServing()));
    await report.check('handover changes the leader', () => tryHandOver(ensemble));
    await report.check('a member is replaced at the same address', () => trySameAddress(ensemble));
    await report.check('a member is replaced at a new address by reconfig', () => tryNewAddress(ensemble));
  } finally {
    await ensemble.end();
  }
}

/** Runs a documented `vivarium cli` session against member 1. The first line is the command; the rest is its input. */
function typeIntoCli(ensemble: Ensemble, session: string): Promise<string> {
  const { dir, address } = ensemble.member(1).server;
  const here = { 'zk1:2181': address, PASSWORD: SUPER.password, 'vivarium cli': `${vivarium} cli` };
  const [command, ...typed] = localised(session, here).split('\n');
  return shell(dir, `${command} 2>&1 <<'END'\n${typed.join('\n')}END`, {});
}

async function tryHandOver(ensemble: Ensemble): Promise<void> {
  const before = await ensemble.untilLed();
  expect(await typeIntoCli(ensemble, example('guide/server.md', 'handover')), 'Leadership was transferred');
  await untilMode(before.server.port, 'follower');
}

async function trySameAddress(ensemble: Ensemble): Promise<void> {
  const member = ensemble.member(3);
  const { dir, dataDir, port } = member.server;
  const commands = localised(example('guide/zkserver.md', 'echo 3 >'), {
    [CONFIG]: configOf(member),
    '/var/lib/zookeeper': dataDir,
  });
  const [number, start, status = ''] = commands.split('\n');
  await withClient(port, (client) => client.create('/kept', null));
  await member.server.kill();
  member.wipe();
  rmSync(join(dataDir, 'myid'));
  await ensemble.untilLed();
  try {
    await shell(dir, `${number}\n${start}`, {});
    await untilPrinted(() => shell(dir, status, {}), 'Mode: follower');
    await expectChildren(port, 'kept zookeeper');
  } finally {
    await shell(dir, `zkServer.sh stop ${configOf(member)}`, {});
    member.server.launch();
  }
}

async function tryNewAddress(ensemble: Ensemble): Promise<void> {
  const joiner = ensemble.member(4);
  const [, peerAddress = ''] =
    /^server\.4=(.*):observer$/m.exec(readFileSync(configOf(joiner), 'utf8')) ?? [];
  const session = localised(example('guide/zkserver.md', 'reconfig -add'), {
    'zk4:2888:3888': peerAddress,
    ';2181': `;${joiner.server.address}`,
  });
  joiner.server.launch();
  await ensemble.untilServing();
  const [, added = '', replaced = ''] = (await typeIntoCli(ensemble, session)).split(
    'Committed new configuration',
  );
  expect(added, `server.4=${peerAddress}:observer`);
  expect(`[${replaced.match(/^server\.\d/gm)}]`, '[server.1,server.2,server.4]');
  await untilMode(joiner.server.port, 'follower');
}
