import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ZooKeeper } from '@vivarium/client';
import { freshDirectory, run, spawnGroup } from '../harness/index.ts';
import { fetchJars } from '../harness/maven-jars.ts';

/** Long enough for a JVM to start on a very busy machine. */
const PATIENCE_MS = 300_000;
const HTTP_MS = 30_000;
const STOP_MS = 30_000;
const SMALL_JVM = [
  '-Xmx320m',
  '-Xss512k',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-Djava.net.preferIPv4Stack=true',
];

/** Returns the body of a successful answer; null for any other, and if nothing listens. */
export async function ask(url: string, init: RequestInit = {}): Promise<string | null> {
  try {
    const answer = await fetch(url, { signal: AbortSignal.timeout(HTTP_MS), ...init });
    const text = await answer.text();
    return answer.ok ? text : null;
  } catch {
    return null;
  }
}

/** Like `ask`, but waits longer, and throws with the answer if it is a failure. */
export async function demand(url: string, init: RequestInit = {}): Promise<string> {
  const answer = await fetch(url, { signal: AbortSignal.timeout(PATIENCE_MS), ...init });
  const text = await answer.text();
  if (!answer.ok) throw new Error(`${url}: ${answer.status} ${text}`);
  return text;
}

/** The folder, the ensemble and the processes of one application. */
export class Site {
  readonly dir: string;
  readonly connectString: string;
  readonly zookeeper: ZooKeeper;
  readonly #running = new Map<string, ChildProcess>();
  readonly #cleanUps: (() => unknown)[] = [];
  #classPath = '';

  constructor(kind: string, connectString: string, zookeeper: ZooKeeper) {
    this.dir = freshDirectory(kind);
    this.connectString = connectString;
    this.zookeeper = zookeeper;
  }

  /** Writes a file below the folder, and returns its path. */
  write(name: string, text: string): string {
    const path = join(this.dir, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    return path;
  }

  /** Fetches jars and compiles files of `java/`. Both are then on the class path, and so is the folder `conf`. */
  async installJava(
    name: string,
    artifacts: readonly string[],
    ...sources: readonly string[]
  ): Promise<void> {
    const [classes, jars] = [join(this.dir, 'classes'), await fetchJars(name, artifacts)];
    this.#classPath = [join(this.dir, 'conf'), classes, join(jars, '*')].join(':');
    if (sources.length === 0) return;
    const files = sources.map((source) => fileURLToPath(new URL(`java/${source}`, import.meta.url)));
    await this.complete('javac', ['-proc:none', '-nowarn', '-d', classes, '-cp', this.#classPath, ...files]);
  }

  /** Returns the arguments of `java` for a class. `opens` lists packages of the JDK that it reflects on. */
  java(opens: readonly string[], ...args: readonly string[]): string[] {
    const opened = opens.map((name) => `--add-opens=java.base/${name}=ALL-UNNAMED`);
    const folders = [`-Djava.io.tmpdir=${this.dir}`, `-Duser.home=${this.dir}`];
    return [...SMALL_JVM, ...opened, ...folders, '-cp', this.#classPath, ...args];
  }

  /** Runs a command to its end. Throws if it fails. */
  async complete(file: string, args: readonly string[]): Promise<void> {
    const { code, stdout, stderr } = await run(file, args, { cwd: this.dir, timeoutMs: PATIENCE_MS });
    if (code !== 0) throw new Error(`${file}: exit code ${code}\n${`${stdout}${stderr}`.slice(-4_000)}`);
  }

  /** Starts a process, whose output is appended to `NAME.log`. */
  start(name: string, file: string, args: readonly string[], options: SpawnOptions = {}): void {
    if (this.#running.has(name)) throw new Error(`${name} is already running`);
    const log = openSync(join(this.dir, `${name}.log`), 'a');
    const child = spawnGroup(file, args, { cwd: this.dir, ...options, stdio: ['ignore', log, log] });
    closeSync(log);
    this.#running.set(name, child);
    child.once('exit', () => this.#running.delete(name));
  }

  isRunning(name: string): boolean {
    return this.#running.has(name);
  }

  log(name: string): string {
    return readFileSync(join(this.dir, `${name}.log`), 'utf8');
  }

  /** Ends a process. If it ignores the signal for too long, it is killed. */
  async stop(name: string, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const child = this.#running.get(name);
    if (child === undefined) throw new Error(`${name} is not running`);
    const ended = once(child, 'exit');
    const timer = setTimeout(() => child.kill('SIGKILL'), STOP_MS);
    child.kill(signal);
    await ended;
    clearTimeout(timer);
  }

  /** Registers work for the end, after the processes have been killed. */
  atEnd(cleanUp: () => unknown): void {
    this.#cleanUps.push(cleanUp);
  }

  async end(): Promise<void> {
    await Promise.all([...this.#running.keys()].map((name) => this.stop(name, 'SIGKILL')));
    for (const cleanUp of this.#cleanUps) await cleanUp();
  }
}
