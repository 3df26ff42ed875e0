import type { ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { apacheVersionClassPath, installAdminServer } from '../../../harness/apache-versions.ts';
import { condaProgram } from '../../../harness/conda.ts';
import { freshDirectory, installApacheVersion, run } from '../../../harness/index.ts';
import { installOnce } from '../../../harness/install-once.ts';
import { kill, NetworkHost, whyNoNamespaces } from '../../../harness/network.ts';
import { until } from '../../../harness/until.ts';
import { requirePackages } from '../../debian-packages.ts';
import { addBaseImages } from '../containers/base-images.ts';
import { Engine, ROOT } from '../containers/engine.ts';
import { command } from '../packed.ts';
import { Laptop } from './laptop.ts';

export const APACHE = '3.9.7';
export const ROLLED_OUT = 'kubectl rollout status statefulset/zookeeper --timeout=400s';
const PROGRAMS = ['kubernetes-server=1.34', 'kubernetes-node=1.34', 'kubernetes-client=1.34', 'etcd'];
const CONTROLLERS = ['cpu', 'cpuacct', 'cpuset', 'memory', 'devices', 'freezer', 'blkio', 'pids', 'systemd'];
/** Each user has a context of that name, and the name as token. The API server does not know `expired`. */
const USERS = ['admin', 'developer', 'reader', 'expired'];
const TOKENS = 'admin,admin,1,system:masters\ndeveloper,developer,2\nreader,reader,3\n';
/** Installing the package would start the machine's own containerd. */
const UNPACK_RUNTIME = `mkdir -p "$0"; cd "$0"; apt-get download containerd containernetworking-plugins
  for file in *.deb; do dpkg -x "$file" .; done`;
const START = `#!/bin/sh
exec /zk/jre/bin/java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/zk/*' \\
  -Dorg.slf4j.simpleLogger.showDateTime=true "-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd'T'HH:mm:ss.SSSX" \\
  org.apache.zookeeper.server.quorum.QuorumPeerMain /tmp/zoo.cfg
`;

/** Returns the folders of this process's cgroups of version 1. */
function ownCgroups(): string[] {
  const lines = readFileSync('/proc/self/cgroup', 'utf8').matchAll(/^\d+:(?:name=)?(\w+):(.*)$/gm);
  return [...lines].flatMap(([, name = '', path = '']) =>
    CONTROLLERS.includes(name) ? join('/sys/fs/cgroup', name, path) : [],
  );
}

export async function whyNoCluster(): Promise<string | null> {
  const obstacle = await whyNoNamespaces();
  return (
    obstacle ??
    (ownCgroups().length === CONTROLLERS.length ? null : 'the node needs cgroups v1, each mounted alone')
  );
}

/** A real Kubernetes of one node without a route outside, and a laptop that reaches only its API server. */
export class Cluster {
  readonly node: NetworkHost;
  readonly laptop: Laptop;
  /** Contains the logs of the node's programs, and the volumes. */
  readonly folder = freshDirectory('kubernetes');
  readonly #engine: Engine;
  readonly #env: NodeJS.ProcessEnv;
  readonly #cgroups: readonly string[];
  readonly #init: ChildProcess;

  private constructor(engine: Engine, node: NetworkHost, laptop: NetworkHost, path: string, plugins: string) {
    const { folder } = this;
    this.#engine = engine;
    this.node = node;
    this.#env = {
      PATH: path,
      HOME: folder,
      NO_PROXY: '*',
      no_proxy: '*',
      KUBECONFIG: this.#writeConfig('admin'),
    };
    this.laptop = new Laptop(laptop, { ...this.#env, KUBECONFIG: this.#writeConfig('developer') });
    const group = `vivarium-${randomUUID()}`;
    this.#cgroups = ownCgroups().map((parent) => join(parent, group));
    writeFileSync(join(folder, 'tokens'), TOKENS);
    const log = openSync(join(folder, 'node.log'), 'w');
    const args = [join(import.meta.dirname, 'node.sh'), node.address, plugins, ...this.#cgroups];
    this.#init = node.spawn('bash', args, { cwd: folder, env: this.#env, stdio: ['ignore', log, log] });
  }

  /** Runs `use` with a cluster that has the namespace `shop`, and the image `zookeeper`. */
  static async during(use: (cluster: Cluster) => Promise<void>): Promise<void> {
    await requirePackages({ jq: '/usr/bin/jq' });
    const programs = await installOnce('kubernetes', (folder) => [
      'micromamba',
      'create',
      '-y',
      '-c',
      'conda-forge',
      '-p',
      folder,
      ...PROGRAMS,
    ]);
    const runtime = await installOnce('containerd', (folder) => ['sh', '-ec', UNPACK_RUNTIME, folder]);
    const helm = dirname(await condaProgram('helm', 'kubernetes-helm'));
    const engine = await Engine.start(join(ROOT, '.cache/podman/kubernetes'));
    await buildImages(engine);
    const hub = await NetworkHost.hub();
    const [node, laptop] = [await hub.attach(2), await hub.attach(3)];
    await node.setTable(
      'api',
      'chain received { type filter hook input priority 0; iif eth0 tcp dport != 6443 reject; };',
    );
    const path = `${programs}/bin:${runtime}/usr/bin:${helm}:${process.env.PATH}`;
    const cluster = new Cluster(engine, node, laptop, path, `${runtime}/usr/lib/cni`);
    try {
      await cluster.#untilStarted();
      await cluster.#load('pause');
      await cluster.#load('zookeeper');
      await cluster.shell('kubectl create namespace shop');
      await use(cluster);
    } finally {
      await cluster.#end();
    }
  }

  /** Runs lines of shell in the checkout as the cluster's administrator, and returns what they printed. */
  async shell(script: string): Promise<string> {
    const options = { cwd: ROOT, env: this.#env, timeoutMs: 600_000 };
    const { code, stdout, stderr } = await this.node.run('sh', ['-ec', script], options);
    if (code !== 0) throw new Error(`${script}: ${stdout}${stderr}`);
    return stdout;
  }

  /** Starts three members as `shop/zookeeper`. */
  async deployEnsemble(): Promise<void> {
    await this.shell(`kubectl apply -f '${import.meta.dirname}/zookeeper.yaml'; ${ROLLED_OUT}`);
  }

  /** Builds the checkout's Dockerfile as `localhost/vivarium:1`. */
  async addVivariumImage(): Promise<void> {
    await this.#engine.build('docker build -f apps/server/Dockerfile -t vivarium:1 .');
    await this.#load('vivarium');
  }

  async #untilStarted(): Promise<void> {
    await until('the node', () => {
      if (this.#init.exitCode !== null) throw new Error(readFileSync(join(this.folder, 'node.log'), 'utf8'));
      return existsSync(join(this.folder, 'names'));
    });
  }

  async #load(image: string): Promise<void> {
    const file = join(this.folder, `${image}.tar`);
    await this.#engine.shell(`docker save -q -o '${file}' localhost/${image}:1`);
    const spaces = `/proc/${this.#init.pid}/ns`;
    const inside = [`--mount=${spaces}/mnt`, `--pid=${spaces}/pid_for_children`];
    await command('nsenter', [...inside, 'ctr', '-n', 'k8s.io', 'images', 'import', file], {
      env: this.#env,
    });
  }

  #writeConfig(current: string): string {
    const file = join(this.folder, `${current}.kubeconfig`);
    const cluster = {
      server: `https://${this.node.address}:6443`,
      'certificate-authority': join(this.folder, 'crt'),
    };
    const config = {
      'current-context': current,
      clusters: [{ name: 'test', cluster }],
      contexts: USERS.map((name) => ({ name, context: { cluster: 'test', user: name, namespace: 'shop' } })),
      users: USERS.map((name) => ({ name, user: { token: name } })),
    };
    writeFileSync(file, JSON.stringify(config), { mode: 0o600 });
    return file;
  }

  async #end(): Promise<void> {
    await kill(this.#init);
    await until('the removal of the cgroups', async () => {
      await run('find', [...this.#cgroups, '-type', 'd', '-delete']);
      return !this.#cgroups.some((group) => existsSync(group));
    });
  }
}

async function buildImages(engine: Engine): Promise<void> {
  await Promise.all([addBaseImages(engine), installApacheVersion(APACHE), installAdminServer()]);
  const folder = freshDirectory('images');
  const [jars, adminJars] = apacheVersionClassPath(APACHE).split(':').map(dirname);
  writeFileSync(join(folder, 'start'), START, { mode: 0o755 });
  writeFileSync(join(folder, 'pause'), 'FROM localhost/debian\nENTRYPOINT ["sleep", "infinity"]\n');
  writeFileSync(join(folder, 'zookeeper'), 'FROM localhost/debian\nCOPY zk /zk\n');
  await engine.build(`cd '${folder}'
    jlink --add-modules java.se,jdk.unsupported,jdk.management,jdk.crypto.ec --output zk/jre
    cp start '${jars}'/*.jar zk
    cp '${adminJars}'/j*.jar zk
    for image in pause zookeeper; do docker build -f $image -t $image:1 .; done`);
}
