import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { installApacheVersion, NEWEST_APACHE, NEWEST_KIND } from '../../../harness/index.ts';
import { SUBNET } from '../../../harness/network.ts';
import { serverCommand } from '../../../harness/server-command.ts';
import { CLIENT_PORT } from '../../../harness/stateful-set.ts';
import { freshDirectory } from '../../../harness/work-directory.ts';
import { Engine, ROOT } from '../containers/engine.ts';
import type { Link } from './ways.ts';
import { type Strike, Witnessed, type WitnessOptions } from './witnessed.ts';

const SIDS = [1, 2, 3];
const JVM_FLAGS = ['-Xmx128m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];

export const containerAddress = (sid: number): string => `${SUBNET}.1${sid}`;

/** Three of Apache's members under a real container engine. They run this machine's Java, and so need no image. */
export class Containers extends Witnessed {
  readonly #engine: Engine;

  private constructor(engine: Engine, options: WitnessOptions) {
    super(engine.host, options);
    this.#engine = engine;
    for (const sid of SIDS) this.locate(sid, containerAddress(sid), CLIENT_PORT);
  }

  static async start(options: WitnessOptions): Promise<Containers> {
    await installApacheVersion(NEWEST_APACHE);
    const engine = await Engine.start(freshDirectory('podman'));
    await engine.shell(`docker network create --disable-dns --subnet ${SUBNET}.0/24 zk`);
    for (const sid of SIDS) await engine.shell(startScript(sid));
    return new Containers(engine, options);
  }

  /** The way of a dashboard on the containers' network. */
  get link(): Link {
    const connect = SIDS.map((sid) => `${containerAddress(sid)}:${CLIENT_PORT}`).join();
    return { host: this.#engine.host, connect, given: [], visible: [], route: async () => {} };
  }

  async strike(sid: number, how: Strike): Promise<void> {
    this.setFault(sid, how === 'freeze' ? 'frozen' : 'stopped');
    await this.#engine.shell(`docker ${how === 'freeze' ? 'pause' : how} zk${sid}`);
  }

  async repair(): Promise<void> {
    for (const [sid, fault] of this.faults) {
      await this.#engine.shell(`docker ${fault === 'frozen' ? 'unpause' : 'start'} zk${sid}`);
      this.faults.delete(sid);
      this.emit('change');
    }
  }

  async end(): Promise<void> {
    await this.#engine.clear();
    await this.#engine.host.remove();
  }
}

function startScript(sid: number): string {
  const root = freshDirectory('container');
  const servers = SIDS.map((each) => `server.${each}=${containerAddress(each)}:2888:3888;${CLIENT_PORT}`);
  const settings = ['dataDir=/', 'tickTime=2000', 'initLimit=10', 'syncLimit=5', 'admin.enableServer=false'];
  writeFileSync(join(root, 'zoo.cfg'), [...settings, ...servers].join('\n'));
  writeFileSync(join(root, 'myid'), `${sid}`);
  const { args } = serverCommand(NEWEST_KIND, '/zoo.cfg', JVM_FLAGS);
  const jars = join(ROOT, '.cache/jars');
  return `mounts=$(for folder in /usr /lib* /etc/java-*; do echo "-v $folder:$folder:ro"; done)
docker run -d --name zk${sid} --network zk --ip ${containerAddress(sid)} --mac-address 02:00:00:00:01:0${sid} $mounts \
  -v '${jars}:${jars}:ro' --rootfs '${root}' $(readlink -f /usr/bin/java) '${args.join("' '")}'`;
}
