import { realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { apacheVersionClassPath } from '../../../harness/apache-versions.ts';
import { freshDirectory, installAdminServer, installApacheVersion } from '../../../harness/index.ts';
import type { Engine } from './engine.ts';
import { type Members, untilModes } from './main-uses.ts';

/** The last line of releases whose AdminServer is on by default. */
const VERSION = '3.9.7';
const IDS = [1, 2, 3];
const addressOf = (id: number): string => `192.0.2.1${id}`;

/** Flags with which a container on the host's network knows the members by their names. */
export const MEMBER_HOSTS = IDS.map((id) => `--add-host zk${id}:${addressOf(id)}`).join(' ');

/** Starts Apache's server with its default settings in a container, into which this machine's Java is mounted. */
export async function startApache(
  engine: Engine,
  flags: string,
  id = 1,
  servers: readonly string[] = [],
): Promise<void> {
  const data = freshDirectory('apache');
  const settings = ['dataDir=/data', 'clientPort=2181', 'tickTime=2000', 'initLimit=10', 'syncLimit=5'];
  writeFileSync(join(data, 'zoo.cfg'), [...settings, ...servers].join('\n'));
  writeFileSync(join(data, 'myid'), `${id}`);
  await Promise.all([installApacheVersion(VERSION), installAdminServer()]);
  const [server, admin] = apacheVersionClassPath(VERSION).split(':').map(dirname);
  await engine.shell(`java=$(for folder in /usr/lib/jvm /etc/java-*; do echo "-v $folder:$folder:ro"; done)
    docker run -d ${flags} $java -v '${data}:/data' \
      -v '${server}:/server:ro' -v '${admin}:/admin:ro' \
      localhost/debian ${realpathSync('/usr/bin/java')} -XX:TieredStopAtLevel=1 -cp '/server/*:/admin/*' \
      org.apache.zookeeper.server.quorum.QuorumPeerMain /data/zoo.cfg`);
}

/** Starts the containers zk1 to zk3 on the network `zk`. */
export async function startApacheEnsemble(engine: Engine): Promise<Members> {
  await engine.shell('docker network create --subnet 192.0.2.0/24 zk');
  const servers = IDS.map((id) => `server.${id}=zk${id}:2888:3888;2181`);
  for (const id of IDS)
    await startApache(engine, `--name zk${id} --network zk --ip ${addressOf(id)}`, id, servers);
  const members: Members = {
    names: IDS.map((id) => `zk${id}`),
    status: (name) => `echo srvr | nc -w 5 ${addressOf(Number(name.slice(2)))} 2181`,
    stop: (name) => `docker stop ${name}`,
    cli: `apps/cli/bin/zkCli.sh -server ${IDS.map(addressOf)}`,
  };
  await untilModes(engine, members);
  return members;
}
