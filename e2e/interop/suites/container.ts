import { chmodSync, chownSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { type Finished, freshDirectory } from '../../harness/index.ts';
import type { Host } from './ensemble-hosts.ts';

export const READY_MS = 60_000;
const SCRIPTS = '/vivarium/apps/server/container';
const USER = 1000;
const isRoot = process.getuid?.() === 0;

type Variables = Readonly<Record<string, string>>;
/** Texts to substitute in the image's files and commands, such as addresses and ports. */
export type Replaced = readonly (readonly [from: string, to: string])[];

const stages = readFileSync(new URL('../../../apps/server/Dockerfile', import.meta.url), 'utf8')
  .replaceAll('\\\n', '')
  .split(/^(?=FROM )/m);

/** Returns the arguments of all instructions of this kind in a stage of the Dockerfile. */
export function instructions(stage: 1 | 2, kind: string): string[] {
  return [...stages[stage]!.matchAll(new RegExp(`^${kind} (.*)$`, 'gm'))].map(([, rest]) => rest!);
}

/** Returns the words of the image's ENTRYPOINT, CMD or HEALTHCHECK. */
export function commandOf(kind: string): string[] {
  return JSON.parse(/\[.*\]/.exec(instructions(2, kind)[0]!)![0]);
}

/**
 * Imitates a container with plain processes. They get the links, variables and working folder of the Dockerfile, with
 * the image's paths moved into a temporary folder. The data folders belong to the user of the test, like mounted ones.
 */
export class Container {
  readonly name: string;
  readonly host: Host;
  readonly #dir: string;
  readonly #replaced: Replaced;
  /** The local folder that stands in for /vivarium in the Docker image. */
  readonly #image: string;
  readonly #variables: Variables;
  #pid = 0;

  constructor(name: string, host: Host, replaced: Replaced, image: string, variables: Variables = {}) {
    this.name = name;
    this.host = host;
    this.#replaced = [...replaced, ['clientPort=2181', `clientPort=${host.clientPort}`]];
    this.#image = image;
    this.#variables = variables;
    this.#dir = freshDirectory(`container-${name}`);
  }

  get log(): string {
    return readFileSync(join(this.#dir, 'log'), 'utf8');
  }

  /** True if the main process runs as the image's user, or as the user of the test if that is not root. */
  get hasLeftRoot(): boolean {
    return statSync(`/proc/${this.#pid}`).uid === (isRoot ? USER : process.getuid?.());
  }

  async create(): Promise<void> {
    chmodSync(dirname(this.#dir), 0o711);
    for (const folder of ['data', 'datalog', 'conf', 'logs', 'bin']) mkdirSync(join(this.#dir, folder));
    if (isRoot) chownSync(join(this.#dir, 'conf'), USER, USER);
    for (const name of ['entrypoint.sh', 'health.sh', 'zoo.cfg']) {
      const original = join(this.#image, 'apps/server/container', name);
      const { mode } = statSync(original);
      writeFileSync(join(this.#dir, name), this.#here(readFileSync(original, 'utf8')), { mode });
    }
    for (const step of instructions(2, 'RUN'))
      if (step.startsWith('ln ')) await this.output(['sh', '-c', step]);
  }

  /** Starts the main process. `command` includes the entry point. */
  async start(command: readonly string[]): Promise<void> {
    const line = `exec "$@" >${this.#dir}/log 2>&1 </dev/null & echo $!`;
    const { stdout } = await this.#exec(['bash', '-c', line, 'bash', ...command], true);
    this.#pid = Number(stdout);
  }

  /** Runs a command like `docker exec`, and returns what it printed. Throws if it fails. */
  async output(command: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await this.#exec(command);
    if (code !== 0)
      throw new Error(`${this.name}: ${command.join(' ')}: exit code ${code}\n${stdout}${stderr}`);
    return stdout;
  }

  #exec(command: readonly string[], leavesServer = false): Promise<Finished> {
    const pairs = instructions(2, 'ENV')
      .flatMap((line) => line.split(/\s+/))
      .map((pair) => this.#here(pair).replace('$PATH', `${this.#dir}/bin:${process.env.PATH}`).split('='));
    const env = { ...Object.fromEntries(pairs), ...this.#variables };
    const cwd = this.#here(instructions(2, 'WORKDIR')[0]!);
    return this.host.run(
      'env',
      command.map((word) => this.#here(word)),
      { cwd, env, leavesServer },
    );
  }

  #here(written: string): string {
    const moved = written.replace(
      /(?<![\w./])\/(vivarium\/apps\/server\/container|vivarium|usr\/local\/bin|docker-entrypoint\.sh|conf|data|datalog|logs)\b/g,
      (path) => {
        if (path === '/vivarium') return this.#image;
        return path === SCRIPTS ? this.#dir : `${this.#dir}${path.replace('/usr/local', '')}`;
      },
    );
    return this.#replaced.reduce((all, [from, to]) => all.replaceAll(from, to), moved);
  }

  async mode(config = `${SCRIPTS}/zoo.cfg`): Promise<string | undefined> {
    const { code, stdout } = await this.#exec(['zkServer.sh', 'status', config]);
    return code === 0 ? /^Mode: (\S+)$/m.exec(stdout)?.[1] : undefined;
  }

  /** Repeats a health check until it passes; by default that of the image. */
  async untilHealthy(check: readonly string[] = commandOf('HEALTHCHECK')): Promise<void> {
    const deadline = performance.now() + READY_MS;
    while (!(await this.passes(check))) {
      if (performance.now() > deadline)
        throw new Error(`${this.name}: ${check.join(' ')} fails\n${this.log}`);
      await delay(500);
    }
  }

  async passes(check: readonly string[]): Promise<boolean> {
    return (await this.#exec(check)).code === 0;
  }

  async stop(): Promise<void> {
    process.kill(this.#pid, 'SIGTERM');
    const deadline = performance.now() + READY_MS;
    while (this.#runs()) {
      if (performance.now() > deadline) throw new Error(`${this.name} does not end\n${this.log}`);
      await delay(50);
    }
  }

  #runs(): boolean {
    try {
      return process.kill(this.#pid, 0);
    } catch {
      return false;
    }
  }

  kill(): void {
    if (this.#pid !== 0 && this.#runs()) process.kill(this.#pid, 'SIGKILL');
  }
}
