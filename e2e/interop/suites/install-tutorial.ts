import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fourLetterWord, freePort, freshDirectory } from '../../harness/index.ts';
import { example, expect, localised, shell, untilPrinted } from './documented-shell.ts';

const step = (containing: string): string => example('guide/zkserver.md', containing);

/** Types the manual's tutorial with the package that is installed below `prefix`, on free ports of 127.0.0.1. */
export async function typeTutorial(prefix: string): Promise<void> {
  const home = freshDirectory('tutorial');
  const conf = join(prefix, 'lib/node_modules/vivarium/apps/cli/conf');
  const variables = await shell(home, `${step('npm root -g')}declare -p ZOOKEEPER_HOME PATH`, {
    'npm root': `npm --prefix '${prefix}' root`,
  });
  const type = (commands: string): Promise<string> => shell(home, `exec 2>&1\n${variables}${commands}`, {});
  const ports = [await freePort(), await freePort(), await freePort()];
  const replaced: Record<string, string> = {
    $HOME: home,
    '$((2180 + id))': `$(echo ${ports.join()} | cut -d, -f$id)`,
    'server.1=': 'clientPortAddress=127.0.0.1 server.1=',
  };
  for (const id of [1, 2, 3]) replaced[`288${id}:388${id}`] = `${await freePort()}:${await freePort()}`;

  await assert.rejects(type('zkServer.sh start'), /copy \S+zoo_sample\.cfg to \S+zoo\.cfg/);
  await type(localised(step('zoo_sample.cfg'), replaced));
  let stopped: string;
  try {
    assert.equal((await type(step('./zkServer.sh start'))).match(/ STARTED$/gm)?.length, 3);
    for (const port of ports) await untilPrinted(() => fourLetterWord(port, 'srvr'), 'Mode: ');
    const output = await type(localised(step('zkCli.sh -server'), { ':2181': `:${ports[0]}` }));
    assert.deepEqual(output.match(/(?<=^Mode: )\w+/gm)?.sort(), ['follower', 'follower', 'leader']);
    expect(output, '[zookeeper]');

    // Without a name, the installation's zoo.cfg counts with its environment file, unless the working folder has one.
    copyFileSync(join(conf, 'zoo1.cfg'), join(conf, 'zoo.cfg'));
    writeFileSync(join(conf, 'zookeeper-env.sh'), 'echo environment\n');
    expect(await type('cd /; zkServer.sh status'), `environment\nUsing config: ${conf}/zoo.cfg\n`);
    mkdirSync(join(home, 'conf'));
    copyFileSync(join(conf, 'zoo2.cfg'), join(home, 'conf/zoo.cfg'));
    assert.match(await type('zkServer.sh status'), /^Using config: conf\/zoo\.cfg\n/);
  } finally {
    stopped = await type('for id in 1 2 3; do zkServer.sh stop zoo$id.cfg & done; wait');
  }
  assert.equal(stopped.match(/STOPPED/g)?.length, 3);
}
