import type { ChildProcess } from 'node:child_process';
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fourLetterWord } from './four-letter-word.ts';
import { freePort } from './free-port.ts';
import { forward, kill, NetworkHost, SUBNET } from './network.ts';
import { type ServerKind, serverCommand } from './server-command.ts';
import { freshDirectory } from './work-directory.ts';

const DOMAIN = 'shop.svc.cluster.local';
export const HEADLESS = 'orders-zookeeper-headless';
export const SERVICE = 'orders-zookeeper';
export const CLIENT_PORT = 2181;
const SERVICE_IP = `${SUBNET}.250`;
const RESOLV_CONF = `nameserver ${SUBNET}.1\nsearch ${DOMAIN} svc.cluster.local cluster.local\noptions ndots:5\n`;
/** Java keeps addresses for 30 s and missing names for 10 s, which would only make each event longer. */
const JVM_FLAGS = [
  ...['-Xmx128m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'],
  ...['-Dsun.net.inetaddr.ttl=1', '-Dsun.net.inetaddr.negative.ttl=0'],
];
const SETTLE_MS = 240_000;

export interface Pod {
  readonly sid: number;
  /** Its full name in DNS. */
  readonly name: string;
  readonly clientPort: number;
  /** Loopback port at which the test reaches its client port. */
  readonly port: number;
  /** Its data and log, which outlive it. */
  readonly volume: string;
  /** Null while it is deleted. */
  host: NetworkHost | null;
  server: ChildProcess | null;
}

/** The names of the members, and how their configuration lists them. */
export interface Layout {
  readonly names: readonly string[];
  /** Set if all members run on one host, with client ports in a row. */
  readonly isOneHost?: true;
  /** Returns the lines of a member's zoo.cfg that name its client port and the members. */
  buildConfigLines(own: Pod, pods: readonly Pod[], settings: readonly string[]): string[];
}

export const BITNAMI: Layout = {
  names: [0, 1, 2].map((n) => `${SERVICE}-${n}.${HEADLESS}.${DOMAIN}`),
  buildConfigLines(own, pods, settings) {
    // A dynamic configuration is the same on all members, so no member can have its own line in it.
    const isDynamic = settings.includes('reconfigEnabled=true');
    return pods.map(
      (pod) =>
        `server.${pod.sid}=${pod === own && !isDynamic ? '0.0.0.0' : pod.name}:2888:3888;${CLIENT_PORT}`,
    );
  },
};

/**
 * Members in network namespaces, with a headless name, a service address and their own DNS. By default they are the three
 * pods of Bitnami's chart. With another layout, a pod stands for a container or a virtual machine.
 */
export class StatefulSet {
  readonly pods: readonly Pod[];
  readonly #hub: NetworkHost;
  readonly #kind: ServerKind;
  readonly #layout: Layout;
  readonly #names = join(freshDirectory('dns'), 'names');
  readonly #clients: NetworkHost[] = [];
  readonly #outsiders: NetworkHost[] = [];
  readonly #forwards = new Map<Pod, () => Promise<void>>();
  #dns: ChildProcess | null = null;
  #nextNumber = 10;

  private constructor(hub: NetworkHost, pods: readonly Pod[], kind: ServerKind, layout: Layout) {
    this.#layout = layout;
    this.#hub = hub;
    this.pods = pods;
    this.#kind = kind;
  }

  /** Starts the pods without waiting for them. `settings` are further lines of zoo.cfg. */
  static async start(kind: ServerKind, settings: readonly string[], layout = BITNAMI): Promise<StatefulSet> {
    const pods: Pod[] = [];
    for (const [at, name] of layout.names.entries()) {
      pods.push({
        sid: at + 1,
        name,
        clientPort: CLIENT_PORT + (layout.isOneHost ? at : 0),
        port: await freePort(),
        volume: freshDirectory('pod'),
        host: null,
        server: null,
      });
    }
    for (const pod of pods)
      writeConfiguration(pod, [...settings, ...layout.buildConfigLines(pod, pods, settings)]);
    const set = new StatefulSet(await NetworkHost.hub(), pods, kind, layout);
    // Without this, the kernel limits the refusals of a stopped DNS server, and most queries time out instead.
    await set.#hub.shell('echo 0 > /proc/sys/net/ipv4/icmp_ratemask || true');
    for (const pod of pods) await set.#schedule(pod);
    await set.startDns();
    for (const pod of pods) await set.startServer(pod);
    return set;
  }

  /** Creates a pod without a server, which can use the cluster's names and the service address. */
  async addClient(): Promise<NetworkHost> {
    const client = await this.#hub.attach(this.#nextNumber++, [], RESOLV_CONF);
    this.#clients.push(client);
    await this.routeService();
    return client;
  }

  /** Creates a host without DNS, which has the present addresses of the pods in its /etc/hosts. */
  async addOutsider(roundTripMs = 0): Promise<NetworkHost> {
    const hosts = this.pods.map(({ host, name }) => `${host?.address} ${name}`);
    const number = this.#nextNumber++;
    const outsider = await this.#hub.attach(number, hosts);
    this.#outsiders.push(outsider);
    if (roundTripMs > 0) await this.#hub.delay(number, roundTripMs);
    return outsider;
  }

  /** Starts a pod's server. A deleted pod is created first, at a new address. */
  async startServer(pod: Pod): Promise<void> {
    const host = pod.host ?? (await this.#schedule(pod));
    const { file, args } = serverCommand(this.#kind, join(pod.volume, 'zoo.cfg'), JVM_FLAGS);
    const log = openSync(join(pod.volume, 'log'), 'a');
    pod.server = host.spawn(file, args, { stdio: ['ignore', log, log] });
    closeSync(log);
  }

  /** Kills the server; the pod keeps its address and its name. */
  async killServer(pod: Pod): Promise<void> {
    if (pod.server !== null) await kill(pod.server);
    pod.server = null;
  }

  async delete(pod: Pod): Promise<void> {
    await this.killServer(pod);
    await this.#forwards.get(pod)?.();
    await pod.host?.shell('ip link del eth0');
    await pod.host?.remove();
    pod.host = null;
    await this.#publish();
  }

  async startDns(): Promise<void> {
    const alone = [
      '--conf-file=/dev/null',
      '--no-resolv',
      '--no-hosts',
      '--local=/#/',
      '--pid-file',
      '--user=root',
    ];
    this.#dns = this.#hub.spawn('dnsmasq', ['--keep-in-foreground', ...alone, `--addn-hosts=${this.#names}`]);
    await this.#hub.shell(`until getent hosts ${SERVICE}.${DOMAIN}; do sleep 0.1; done`);
  }

  async stopDns(): Promise<void> {
    if (this.#dns !== null) await kill(this.#dns);
    this.#dns = null;
  }

  /** Waits until every running server serves, and then lets the service lead to those, as a readiness probe does. */
  async untilLed(): Promise<{ readonly leader: Pod; readonly epoch: number }> {
    const running = this.pods.filter(({ server }) => server !== null);
    for (const untilMs = performance.now() + SETTLE_MS; performance.now() < untilMs; await delay(300)) {
      const answers = await Promise.all(
        running.map(({ port }) => fourLetterWord(port, 'srvr', 10_000).catch(() => '')),
      );
      const at = answers.findIndex((answer) => answer.includes('Mode: leader'));
      if (at < 0 || !answers.every((answer) => answer.includes('Mode: '))) continue;
      await this.routeService();
      return { leader: running[at]!, epoch: Number(BigInt(/^Zxid: (\S+)/m.exec(answers[at]!)![1]!) >> 32n) };
    }
    throw new Error('the pods did not settle on a leader');
  }

  async end(): Promise<void> {
    for (const stop of this.#forwards.values()) await stop();
    for (const host of [...this.#clients, ...this.#outsiders, ...this.pods.map((pod) => pod.host), this.#hub])
      await host?.remove();
  }

  async #schedule(pod: Pod): Promise<NetworkHost> {
    const number = this.#nextNumber++;
    const shared = this.#layout.isOneHost ? this.pods[0]?.host : null;
    const host = shared ?? (await this.#hub.attach(number, [`${SUBNET}.${number} ${pod.name}`], RESOLV_CONF));
    pod.host = host;
    this.#forwards.set(pod, forward({ port: pod.port }, { host, port: pod.clientPort }));
    await this.#publish();
    return host;
  }

  async #publish(): Promise<void> {
    const lines = this.pods.flatMap(({ host, name }) =>
      host === null ? [] : [`${host.address} ${name} ${HEADLESS}.${DOMAIN}`],
    );
    writeFileSync(this.#names, [...lines, `${SERVICE_IP} ${SERVICE}.${DOMAIN}`, ''].join('\n'));
    this.#dns?.kill('SIGHUP');
    await this.routeService();
  }

  /** Sends each connection to the service address to a random server, as kube-proxy does. */
  async routeService(): Promise<void> {
    const ready = this.pods.filter(({ server }) => server !== null);
    if (ready.length === 0) return;
    const targets = ready.map(({ host }, at) => `${at} : ${host?.address}`).join(', ');
    const rule = `ip daddr ${SERVICE_IP} dnat to numgen random mod ${ready.length} map { ${targets} };`;
    for (const client of this.#clients)
      await client.setTable('service', `chain sent { type nat hook output priority -100; ${rule} };`);
  }
}

function writeConfiguration({ sid, volume }: Pod, lines: readonly string[]): void {
  const usual = [
    'tickTime=2000',
    'initLimit=10',
    'syncLimit=5',
    'admin.enableServer=false',
    `dataDir=${volume}`,
  ];
  writeFileSync(join(volume, 'zoo.cfg'), [...usual, ...lines, ''].join('\n'));
  writeFileSync(join(volume, 'myid'), `${sid}\n`);
}
