import fileSystem from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';

type Call = (...args: unknown[]) => Promise<unknown>;

const OF_PATHS = ['appendFile', 'copyFile', 'link', 'mkdir', 'open', 'readFile', 'rename', 'rm', 'stat'];
const OF_HANDLES = ['appendFile', 'datasync', 'read', 'sync', 'truncate', 'write', 'writeFile'];
/** The files that a write needs: those of jobs, undo records and the audit log. */
const WATCHED = /[\\/](?:jobs|undo|audit-[\d-]+\.jsonl)(?:[\\/]|$)/;

export interface Failure {
  /** Number of calls that succeed first. */
  readonly after: number;
  /** Whether all later calls fail too. */
  readonly lasts: boolean;
  readonly code: string;
}

/** Makes the calls of `node:fs/promises` fail. A failing append or write stores half of its bytes. */
class FailingDisk {
  /** The first call that has failed in the last `during`. */
  failed: string | null = null;
  #failure: Failure | null = null;
  #calls = 0;

  async during<T>(failure: Failure, work: () => Promise<T>): Promise<T> {
    this.#failure = failure;
    this.#calls = 0;
    this.failed = null;
    try {
      return await work();
    } finally {
      this.#failure = null;
    }
  }

  /** Intercepts the calls of this process. Returns a function that ends this. */
  install(): () => void {
    const real = { ...fileSystem };
    const open: typeof real.open = async (path, ...rest) =>
      this.#intercept(await real.open(path, ...rest), OF_HANDLES, String(path));
    this.#intercept(Object.assign(fileSystem, { open }), OF_PATHS);
    syncBuiltinESMExports();
    return () => {
      for (const name of OF_PATHS) Reflect.set(fileSystem, name, Reflect.get(real, name));
      syncBuiltinESMExports();
    };
  }

  #intercept<Owner>(owner: Owner, names: readonly string[], openedPath?: string): Owner {
    const calls = owner as Record<string, Call>;
    for (const name of names) {
      const real = (calls[name] as Call).bind(owner);
      calls[name] = async (...args) => {
        const path = openedPath ?? String(args[0]);
        const code = WATCHED.test(path) ? this.#nextCode() : null;
        if (code === null) return real(...args);
        this.failed ??= `${name} ${path}`;
        const half = halved(name, args, openedPath === undefined ? 1 : 0);
        if (half !== null) await real(...half);
        throw Object.assign(new Error(`${code}: ${name} ${path}`), { code, syscall: name });
      };
    }
    return owner;
  }

  #nextCode(): string | null {
    if (this.#failure === null) return null;
    const { after, lasts, code } = this.#failure;
    const call = this.#calls++;
    return call === after || (lasts && call > after) ? code : null;
  }
}

/** Returns the arguments with which a call writes half of its data; null if it adds no data. */
function halved(name: string, args: readonly unknown[], dataAt: number): unknown[] | null {
  if (name === 'write' && typeof args[2] === 'number') return args.with(2, args[2] >> 1);
  if (name !== 'appendFile' && name !== 'writeFile') return null;
  const text = String(args[dataAt]);
  return args.with(dataAt, text.slice(0, text.length >> 1));
}

export const disk = new FailingDisk();
