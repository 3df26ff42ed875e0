import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { expect } from '../../../harness/page.ts';
import type { SuiteReport } from '../../report.ts';
import { type Engine, HEALTH } from './engine.ts';

const NAMES = ['zk-0', 'zk-1', 'zk-2'];
/** Health checks of compose files for the official image. */
const HEALTH_CHECKS = [
  'echo ruok | nc -w 2 localhost 2181 | grep imok',
  'echo srvr | nc -q 1 localhost 2181 | grep Mode',
  'nc -z localhost 2181',
  'wget -q --no-proxy -O - http://localhost:8080/commands/ruok | grep ruok',
  'zkServer.sh status',
  './bin/zkServer.sh status',
  'bin/zkCli.sh -server localhost:2181 ls / | grep zookeeper',
  'zkCli.sh -server localhost:2181 ls / | grep zookeeper',
];

const quoted = (words: readonly string[]): string => words.map((word) => `'${word}'`).join(' ');

/**
 * Starts three servers as people start the official image: the first by the default command, the second by the manifest
 * official-image.yaml. The third has a read-only root, and finds its id by its name.
 */
export async function checkLikeOfficial(report: SuiteReport, engine: Engine): Promise<void> {
  const pod = parse(readFileSync(new URL('official-image.yaml', import.meta.url), 'utf8'));
  const { command, startupProbe, livenessProbe, readinessProbe } = pod.spec.containers[0];
  const servers = NAMES.map((name, at) => `server.${at + 1}=${name}:2888:3888;2181`).join(' ');
  const ways = [
    '-e ZOO_MY_ID=1 vivarium',
    `--entrypoint= vivarium ${quoted(command)}`,
    '--read-only vivarium',
  ];
  await engine.shell('docker network create zk');
  for (const [at, name] of NAMES.entries())
    await engine.shell(`docker run -d --name ${name} --hostname ${name} --network zk \
      -e 'ZOO_SERVERS=${servers}' -e 'ZOO_4LW_COMMANDS_WHITELIST=srvr, ruok' ${ways[at]}`);

  await report.check('servers start with the variables of the official image, and leave root', async () => {
    for (const name of NAMES) {
      await engine.untilPasses(`docker exec ${name} ${HEALTH}`);
      expect(await engine.shell(`docker exec ${name} cat /proc/1/status`)).toMatch(/^Uid:\s+1000\s/m);
    }
    const printed = await engine.shell(`docker exec zk-0 zkServer.sh status
      docker exec zk-1 zkServer.sh status
      docker exec zk-2 zkServer.sh status /data/generated-conf/zoo.cfg`);
    expect(printed.match(/(?<=^Mode: )\w+/gm)?.toSorted()).toEqual(['follower', 'follower', 'leader']);
  });
  await report.check('the probes of a manifest that calls /docker-entrypoint.sh pass', async () => {
    for (const { exec } of [startupProbe, livenessProbe, readinessProbe])
      await engine.untilPasses(`docker exec zk-1 ${quoted(exec.command)}`);
  });
  for (const check of HEALTH_CHECKS)
    await report.check(check, () => engine.untilPasses(`docker exec zk-0 sh -c '${check}'`));
  await report.check('health checks fail without a server', async () => {
    for (const check of [[HEALTH], livenessProbe.exec.command])
      expect(await engine.run(`docker run --rm vivarium ${quoted(check)}`)).toMatchObject({ code: 1 });
  });
  await report.check('the configuration is written for any command, and for none', async () => {
    const print = 'cat "$ZOO_DATA_DIR/myid" && grep tickTime /conf/zoo.cfg';
    for (const way of [
      `vivarium sh -c '${print}'`,
      `--entrypoint= vivarium sh -c '/docker-entrypoint.sh && ${print}'`,
    ])
      expect(await engine.shell(`docker run --rm -e ZOO_MY_ID=7 -e ZOO_TICK_TIME=500 ${way}`)).toBe(
        '7\ntickTime=500\n',
      );
  });
}
