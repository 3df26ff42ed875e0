import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { Scope } from './scope.ts';

/** Process groups that were started here and still run. */
const groups = new Set<number>();

process.on('exit', () => {
  for (const pid of groups) killGroup(pid);
});
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  // Use `on`, not `once`. The `timeout` command may send a second signal, which would otherwise end this process before
  // it has killed its servers.
  process.on(signal, () => exit(signal === 'SIGINT' ? 130 : 143));
}

/** Ends this process, also in a worker of vitest, where `process.exit` only throws. */
function exit(code: number): void {
  try {
    process.exit(code);
  } catch {
    process.emit('exit', code);
    process.kill(process.pid, 'SIGKILL');
  }
}

function killGroup(pid: number): void {
  try {
    process.kill(-pid, 'SIGKILL');
  } catch {
    // The group has already exited.
  }
}

/**
 * Spawns a child in a new process group. The whole group is killed when the current suite or process ends for any reason,
 * so a failed test leaves no server behind.
 *
 * The child also gets its own session. Linux can divide CPU time by session (autogroup), so servers that share the
 * session of the tests would starve beside those that do not.
 */
export function spawnGroup(
  file: string,
  args: readonly string[],
  options: SpawnOptions = {},
  leavesServer = false,
): ChildProcess {
  const scope = Scope.current();
  const child = spawn(file, [...args], { ...options, detached: true });
  const { pid } = child;
  if (pid !== undefined) {
    groups.add(pid);
    scope?.onEnd(() => {
      if (groups.has(pid)) killGroup(pid);
    });
    child.once('exit', () => {
      if (!leavesServer) killGroup(pid);
      groups.delete(pid);
    });
  }
  return child;
}

export interface Finished {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
  readonly durationMs: number;
}

export interface RunOptions {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly input?: string;
  readonly timeoutMs?: number;
  /** True if the command starts a server that keeps running; the caller must stop it by its pid file. */
  readonly leavesServer?: boolean;
}

/**
 * Runs a command and resolves with its output, whatever its exit code. After `timeoutMs` (default: two minutes), kills
 * the command's process group and rejects with the output so far.
 */
export function run(file: string, args: readonly string[], options: RunOptions = {}): Promise<Finished> {
  const timeoutMs = options.timeoutMs ?? 120_000;
  const started = performance.now();
  return new Promise((resolve, reject) => {
    const spawning: SpawnOptions = {
      stdio: ['pipe', 'pipe', 'pipe'],
      env: { ...process.env, ...options.env },
      ...(options.cwd === undefined ? {} : { cwd: options.cwd }),
    };
    const child = spawnGroup(file, args, spawning, options.leavesServer);
    let stdout = '';
    let stderr = '';
    let late = false;
    child.stdout?.setEncoding('utf8').on('data', (text: string) => {
      stdout += text;
    });
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      stderr += text;
    });
    // Ignore write errors: a child may exit without reading its input.
    child.stdin?.on('error', () => undefined);
    child.stdin?.end(options.input ?? '');
    const timer = setTimeout(() => {
      late = true;
      if (child.pid !== undefined) killGroup(child.pid);
    }, timeoutMs);
    child.once('error', (error) => {
      clearTimeout(timer);
      reject(error);
    });
    child.once('close', (code) => {
      clearTimeout(timer);
      if (late) {
        reject(new Error(`${file} ${args.join(' ')}: not done in ${timeoutMs} ms\n${stdout}\n${stderr}`));
      } else {
        resolve({ code, stdout, stderr, durationMs: performance.now() - started });
      }
    });
  });
}
