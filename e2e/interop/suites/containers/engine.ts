import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { condaProgram } from '../../../harness/conda.ts';
import {
  type Finished,
  freePort,
  freshDirectory,
  type RunOptions,
  spawnGroup,
} from '../../../harness/index.ts';
import { forward, NetworkHost } from '../../../harness/network.ts';
import { until } from '../../../harness/until.ts';
import { requirePackages } from '../../debian-packages.ts';
import { command } from '../packed.ts';

export const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));
/** The image's health check. Run directly, it has no timeout that a busy machine could exceed. */
export const HEALTH = '/vivarium/apps/server/container/health.sh';
/** Keeps the layers of images between runs. */
const HOME = join(ROOT, '.cache/podman');
const BUILD_MS = 30 * 60_000;
const PACKAGES = {
  podman: '/usr/bin/podman',
  runc: '/usr/sbin/runc',
  netavark: '/usr/lib/podman/netavark',
  'aardvark-dns': '/usr/lib/podman/aardvark-dns',
  iptables: '/usr/sbin/iptables',
};
/** Podman's default limits exceed those that a test in a container may set. */
const LIMITS = ['nofile=4096:4096', 'nproc=4096:4096'];
const SETTINGS = `[containers]
default_ulimits = ${JSON.stringify(LIMITS)}
http_proxy = false
[network]
network_backend = "netavark"
network_config_dir = "/run/networks"
`;
const SOCKET = 'unix:///run/engine.sock';
// The default runtime, crun, refuses hybrid cgroups.
const PODMAN = `podman --root "$ENGINE_STORAGE" --runtime runc`;
/** Gives Podman an empty /run, except for a resolv.conf that lies there, and then waits. */
const PRIVATE_STATE = `resolver=$(readlink -f /etc/resolv.conf); exec 3<"$resolver"
  mount -t tmpfs none /run
  mkdir -p /run/networks "$(dirname "$resolver")"
  [ -e "$resolver" ] || cat <&3 >"$resolver"
  echo; cat; exit`;

/**
 * Podman and Docker's Compose behind a command named `docker`. They have their own mounts and process ids, so all
 * containers end with the suite. Their network has no route outside, and the ports of the manual are free in it.
 */
export class Engine {
  /** The machine on whose network the containers are. */
  readonly host: NetworkHost;
  readonly #folder = freshDirectory('engine');
  readonly #holder = spawnGroup('unshare', [
    '--pid',
    '--kill-child',
    '--mount-proc',
    'sh',
    '-ec',
    PRIVATE_STATE,
  ]);
  readonly #options: RunOptions;

  private constructor(host: NetworkHost, storage: string) {
    this.host = host;
    this.#options = {
      leavesServer: true,
      timeoutMs: 300_000,
      env: {
        PATH: `${HOME}:${process.env.PATH}`,
        CONTAINERS_CONF: join(this.#folder, 'containers.conf'),
        CONTAINER_HOST: undefined,
        DOCKER_CONFIG: this.#folder,
        DOCKER_CONTEXT: undefined,
        DOCKER_HOST: SOCKET,
        COMPOSE_PROJECT_NAME: 'vivarium',
        ENGINE_STORAGE: storage,
      },
    };
  }

  /** Engines that run at the same time each need their own `storage` for images and containers. */
  static async start(storage: string = join(HOME, 'storage')): Promise<Engine> {
    await requirePackages(PACKAGES);
    writeDockerCommand(await condaProgram('docker-compose', 'docker-compose'));
    const engine = new Engine(await NetworkHost.isolated(), storage);
    await once(engine.#holder.stdout!, 'data', { signal: AbortSignal.timeout(60_000) });
    writeFileSync(join(engine.#folder, 'containers.conf'), SETTINGS);
    writeFileSync(join(engine.#folder, 'config.json'), '{}');
    await engine.clear();
    await engine.shell(`docker image prune -f --filter until=24h
      docker system service --time 0 ${SOCKET} >'${engine.#folder}/service.log' 2>&1 &`);
    await engine.untilPasses('docker compose ps');
    return engine;
  }

  /** Runs lines of shell in the checkout, and resolves whatever their exit code. */
  run(script: string): Promise<Finished> {
    return this.host.run('nsenter', this.#inside(script), this.#options);
  }

  /** Runs lines of shell, and returns what they printed. Rejects if one fails. */
  async shell(script: string): Promise<string> {
    const { code, stdout, stderr } = await this.run(script);
    if (code !== 0) throw new Error(`${script}: exit code ${code}\n${stdout}${stderr}`);
    return stdout;
  }

  async untilPasses(script: string): Promise<void> {
    await until(script, async () => (await this.run(script)).code === 0);
  }

  /** Runs a `docker build` on the machine's own network, where it can fetch packages. */
  async build(script: string): Promise<void> {
    await command('nsenter', this.#inside(script), { ...this.#options, timeoutMs: BUILD_MS });
  }

  /** Forwards these published ports, and returns the flag with which Chromium finds them under their own numbers. */
  async browserFlag(ports: readonly number[]): Promise<string> {
    const rules: string[] = [];
    for (const port of ports) {
      const local = await freePort();
      forward({ port: local }, { host: this.host, port });
      rules.push(`MAP *:${port} 127.0.0.1:${local}`);
    }
    return `--host-resolver-rules=${rules.join()}`;
  }

  /** Removes all containers, volumes and networks. */
  async clear(): Promise<void> {
    await this.shell('docker rm -af -t 0; docker volume prune -f; docker network prune -f');
  }

  #inside(script: string): string[] {
    const spaces = `/proc/${this.#holder.pid}/ns`;
    return [
      `--mount=${spaces}/mnt`,
      `--pid=${spaces}/pid_for_children`,
      'sh',
      '-ec',
      `cd "$0"\n${script}`,
      ROOT,
    ];
  }
}

function writeDockerCommand(compose: string): void {
  const limits = LIMITS.map((limit) => `--ulimit ${limit}`).join(' ');
  const script = `#!/bin/sh
verb=$1
shift
case $verb in
  compose) exec '${compose}' "$@" ;;
  build) exec ${PODMAN} build --network host --format docker --pull=never ${limits} "$@" ;;
  *) exec ${PODMAN} "$verb" "$@" ;;
esac
`;
  mkdirSync(HOME, { recursive: true });
  writeFileSync(join(HOME, 'docker'), script, { mode: 0o755 });
}
