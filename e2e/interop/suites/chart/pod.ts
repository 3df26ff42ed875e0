import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, chownSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freshDirectory } from '../../../harness/index.ts';
import type { NetworkHost } from '../../../harness/network.ts';
import { vivariumCommand } from '../../../harness/server-command.ts';

const SCRIPTS = fileURLToPath(new URL('../../../../apps/server/container', import.meta.url));
/** An id without an entry in /etc/passwd, as OpenShift assigns them. */
const USER = 1_000_650_000;
/** Makes everything read-only except the folder $0. It acts only on the mount namespace of this one process. */
const READ_ONLY_ROOT = 'mount --bind "$0" "$0" && mount -o remount,bind,ro / && exec "$@"';

interface Probe {
  readonly httpGet: { readonly port: string; readonly path: string };
}

/** The fields of a rendered container that the kubelet acts on. */
export interface ContainerSpec {
  readonly args: readonly string[];
  readonly env: readonly { readonly name: string; readonly value: string }[];
  readonly ports: readonly { readonly name: string; readonly containerPort: number }[];
  readonly volumeMounts: readonly { readonly mountPath: string }[];
  readonly startupProbe: Probe;
  readonly readinessProbe: Probe;
  readonly livenessProbe: Probe;
}

/** Runs a rendered container through the image's entry point, with its volumes moved into a temporary folder. */
export class DashboardPod {
  readonly #host: NetworkHost;
  readonly #spec: ContainerSpec;
  readonly #root = freshDirectory('pod');
  #process: ChildProcess | null = null;

  /** `files` are the contents of mounted Secrets, by their paths in the container. */
  constructor(host: NetworkHost, spec: ContainerSpec, files: Readonly<Record<string, string>>) {
    this.#host = host;
    this.#spec = spec;
    chmodSync(dirname(this.#root), 0o711);
    for (const { mountPath } of spec.volumeMounts) {
      // With `fsGroup`, a volume belongs to root and is writable for that group.
      const folder = join(this.#root, mountPath);
      mkdirSync(folder, { recursive: true });
      chownSync(folder, 0, USER);
      chmodSync(folder, 0o2775);
    }
    for (const [path, text] of Object.entries(files)) writeFileSync(join(this.#root, path), text);
    symlinkSync(vivariumCommand.args[0]!, join(this.#root, 'vivarium'));
  }

  addressOf(port: string): string {
    return `${this.#host.address}:${this.#spec.ports.find(({ name }) => name === port)?.containerPort}`;
  }

  start(): void {
    const command = ['gosu', `${USER}:${USER}`, join(SCRIPTS, 'entrypoint.sh'), ...this.#spec.args];
    this.#process = this.#host.spawn('sh', ['-c', READ_ONLY_ROOT, this.#root, ...command], {
      env: this.#variables(),
      stdio: ['ignore', 'ignore', 'inherit'],
    });
  }

  /** Sends SIGTERM, and resolves with the exit code. */
  async stop(): Promise<number | null> {
    const child = this.#process!;
    if (child.kill('SIGTERM')) await once(child, 'exit');
    return child.exitCode;
  }

  /** Sends each probe from another host, and then runs the image's health check. Rejects if one fails. */
  async probe(kubelet: NetworkHost): Promise<void> {
    const { startupProbe, readinessProbe, livenessProbe } = this.#spec;
    for (const { httpGet } of [startupProbe, readinessProbe, livenessProbe])
      await kubelet.shell(`curl -fsS --noproxy '*' http://${this.addressOf(httpGet.port)}${httpGet.path}`);
    const { code } = await this.#host.run(join(SCRIPTS, 'health.sh'), [], { env: this.#variables() });
    if (code !== 0) throw new Error(`health.sh: exit code ${code}`);
  }

  #variables(): Record<string, string> {
    const moved = (value: string): string => (value.startsWith('/') ? join(this.#root, value) : value);
    return {
      ...Object.fromEntries(this.#spec.env.map(({ name, value }) => [name, moved(value)])),
      PATH: `${this.#root}:${process.env.PATH}`,
      TMPDIR: moved('/tmp'),
      ZOO_DATA_DIR: moved('/data'),
    };
  }
}
