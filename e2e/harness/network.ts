import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Finished, type RunOptions, run, spawnGroup } from './children.ts';
import { freshDirectory } from './work-directory.ts';

/** Reserved for documentation. The namespaces have no route to anything else. */
export const SUBNET = '192.0.2';
const MOUNT_AND_RUN =
  'for f in hosts resolv.conf; do /bin/mount --bind "$0/$f" "/etc/$f" || exit; done; exec "$@"';

/** Returns why this process cannot make network namespaces; null if it can. */
export async function whyNoNamespaces(): Promise<string | null> {
  if (process.getuid?.() !== 0) return 'network namespaces need root on Linux';
  const trial = 'ip link add br0 type bridge && ip link add type veth && mount --bind /etc/hosts /etc/hosts';
  const { code, stderr } = await run('unshare', ['--net', '--mount', 'sh', '-c', trial]);
  return code === 0 ? null : `network namespaces cannot be made here: ${stderr.trim()}`;
}

/**
 * A host in a network namespace, with its own /etc/hosts and /etc/resolv.conf. The namespace has no name, so any number
 * of tests can run at once, and it vanishes with its processes.
 */
export class NetworkHost {
  readonly address: string;
  readonly #etc = freshDirectory('etc');
  readonly #holder = spawnGroup('unshare', ['--net', 'sh', '-c', 'ip link set lo up && echo && exec cat']);
  readonly #children: ChildProcess[] = [this.#holder];

  private constructor(number: number, hosts: readonly string[], resolvConf: string) {
    this.address = `${SUBNET}.${number}`;
    writeFileSync(join(this.#etc, 'hosts'), ['127.0.0.1 localhost', ...hosts, ''].join('\n'));
    writeFileSync(join(this.#etc, 'resolv.conf'), resolvConf);
  }

  /** Creates a host that is connected to nothing. */
  static async isolated(number = 0, hosts: readonly string[] = [], resolvConf = ''): Promise<NetworkHost> {
    const host = new NetworkHost(number, hosts, resolvConf);
    await once(host.#holder.stdout!, 'data', { signal: AbortSignal.timeout(60_000) });
    return host;
  }

  /** Creates host number 1, with the bridge that `attach` connects the others to. */
  static async hub(): Promise<NetworkHost> {
    const hub = await NetworkHost.isolated(1);
    // Without an address of its own, a bridge changes it when a port is removed.
    await hub.shell(`ip link add br0 address 02:00:00:00:00:01 up type bridge
      ip addr add ${hub.address}/24 dev br0`);
    return hub;
  }

  /** Creates a host on this hub's bridge. `hosts` are lines of its /etc/hosts. */
  async attach(number: number, hosts: readonly string[] = [], resolvConf = ''): Promise<NetworkHost> {
    const host = await NetworkHost.isolated(number, hosts, resolvConf);
    await this.shell(`ip link add port${number} type veth peer name eth0 netns ${host.#holder.pid}
      ip link set port${number} master br0 up`);
    await host.shell(`ip addr add ${host.address}/24 dev eth0; ip link set eth0 up`);
    return host;
  }

  /** Delays all packets between this hub's bridge and the host with this number. */
  async delay(number: number, roundTripMs: number): Promise<void> {
    await this.shell(`ip link add near${number} type veth peer name far${number}
      ip link set port${number} nomaster arp off
      ip link set near${number} master br0 up
      ip link set far${number} arp off up`);
    const script = join(import.meta.dirname, 'delay_frames.py');
    const link = this.spawn(
      '/usr/bin/python3',
      [script, `port${number}`, `far${number}`, `${roundTripMs}`],
      {},
    );
    await once(link.stdout!, 'data', { signal: AbortSignal.timeout(60_000) });
  }

  /** Drops all packets between this host and these others in silence, and ends any earlier cut. */
  cutFrom(others: readonly NetworkHost[]): Promise<void> {
    const drop = (field: string): string =>
      others.map(({ address }) => `ip ${field} ${address} drop;`).join(' ');
    return this.setTable(
      'cut',
      `chain received { type filter hook input priority 0; ${drop('saddr')} };
       chain sent { type filter hook output priority 0; ${drop('daddr')} };`,
    );
  }

  /** Replaces the rules in a table of nftables. */
  setTable(name: string, chains: string): Promise<void> {
    const table = `table ip ${name}`;
    return this.shell(`nft '${table} {}; flush ${table}; ${table} { ${chains} }'`);
  }

  /** Starts a process that ends with this host at the latest. */
  spawn(file: string, args: readonly string[], options: SpawnOptions = { stdio: 'ignore' }): ChildProcess {
    const child = spawnGroup('/usr/bin/nsenter', this.#inside(file, args), options);
    this.#children.push(child);
    return child;
  }

  run(file: string, args: readonly string[], options?: RunOptions): Promise<Finished> {
    return run('/usr/bin/nsenter', this.#inside(file, args), options);
  }

  /** Runs a script, and rejects if one of its commands fails. */
  async shell(script: string): Promise<void> {
    const { code, stderr } = await this.run('sh', ['-ec', script]);
    if (code !== 0) throw new Error(`${script}: ${stderr}`);
  }

  async remove(): Promise<void> {
    for (const child of this.#children.toReversed()) await kill(child);
  }

  #inside(file: string, args: readonly string[]): string[] {
    const mounted = ['/usr/bin/unshare', '--mount', '/bin/bash', '--norc', '-c', MOUNT_AND_RUN, this.#etc];
    return [`--net=/proc/${this.#holder.pid}/ns/net`, ...mounted, file, ...args];
  }
}

/** Sends SIGKILL to a process that still runs, and waits for its exit. */
export async function kill(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  child.kill('SIGKILL');
  await once(child, 'exit');
}

/** A loopback port of a host, or of this process if there is no host. */
interface LoopbackPort {
  readonly host?: NetworkHost;
  readonly port: number;
}

/** Forwards a port without a network between the hosts, as `kubectl port-forward` does. Returns a function that ends it. */
export function forward(from: LoopbackPort, to: LoopbackPort): () => Promise<void> {
  const socket = join(freshDirectory('forward'), 'socket');
  const socat = ({ host }: LoopbackPort, ...args: string[]): ChildProcess =>
    host?.spawn('socat', args) ?? spawnGroup('socat', args, { stdio: 'ignore' });
  const ends = [
    socat(
      from,
      `TCP4-LISTEN:${from.port},bind=127.0.0.1,reuseaddr,fork,backlog=64`,
      `UNIX-CONNECT:${socket}`,
    ),
    socat(to, `UNIX-LISTEN:${socket},fork,backlog=64`, `TCP4:127.0.0.1:${to.port}`),
  ];
  return async () => void (await Promise.all(ends.map(kill)));
}
