import { isDeepStrictEqual } from 'node:util';
import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { hasWildcards, widenedPath } from '@vivarium/config';
import type { GuardView } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import { protectedBelow } from '../../base/chroot.ts';
import { FaultError } from '../../base/faults.ts';
import { maskedBelow, namesOf } from '../../base/mask-pattern.ts';

/** Intervals between two comparisons: without a session, which costs no request, and while a path has no znode, ms. */
const RETRY_MS = 500;
const AGAIN_MS = 30_000;
/** A `*` that stands for more znodes than this is not checked. */
const CANDIDATES_MAX = 500;

type UnmatchedPath = NonNullable<GuardView['unmatched']>[number];

export interface GuardedPath extends UnmatchedPath {
  /** The znodes that it guards, as seen from the chroot. */
  readonly tops: readonly string[];
}

/** Describes paths of a file or a flag. Leaves out those that were widened, because they have a warning already. */
export function declaredPaths(
  kind: UnmatchedPath['kind'],
  paths: readonly string[],
  chroot: string,
): GuardedPath[] {
  return [...new Set(paths)]
    .filter(
      (path) => (kind === 'mask' && hasWildcards(path)) || widenedPath(path, () => undefined).length === 1,
    )
    .map((path) => ({
      kind,
      path,
      tops: kind === 'mask' ? maskedBelow(chroot, path) : protectedBelow(chroot, [path]),
    }));
}

/** Returns the paths that match no znode. @throws ZooKeeperError if the ensemble does not answer */
export async function findUnmatched(
  client: ZooKeeper,
  paths: readonly GuardedPath[],
): Promise<UnmatchedPath[]> {
  const results = await Promise.all(
    paths.map(({ kind, tops }) => Promise.all(tops.map((top) => mayMatch(client, top, kind === 'mask')))),
  );
  return paths
    .filter((_, index) => !results[index]?.includes(true))
    .map(({ kind, path }) => ({ kind, path }));
}

/** Whether a znode matches `top`. Also true if that cannot be found out. */
async function mayMatch(client: ZooKeeper, top: string, isMask: boolean): Promise<boolean> {
  try {
    let paths = ['/'];
    for (const name of namesOf(top)) {
      if (name !== '*' || !isMask) {
        paths = paths.map((path) => joinPath(path, name));
        continue;
      }
      const stats = await Promise.all(paths.map((path) => client.exists(path)));
      if (stats.reduce((sum, stat) => sum + (stat?.numChildren ?? 0), 0) > CANDIDATES_MAX) return true;
      const parents = paths.filter((_, index) => stats[index]?.numChildren);
      const lists = await Promise.all(parents.map((path) => client.getChildren(path)));
      paths = parents.flatMap((parent, index) =>
        lists[index]!.children.map((child) => joinPath(parent, child)),
      );
    }
    return (await Promise.all(paths.map((path) => client.exists(path)))).some((stat) => stat !== null);
  } catch (error) {
    const code = error instanceof ZooKeeperError ? error.codeName : null;
    if (code === 'NOAUTH' || code === 'NONODE') return true;
    if (code === 'BADARGUMENTS') return false;
    throw error;
  }
}

export function unmatchedText({ kind, path }: UnmatchedPath): string {
  const [guard, effect] = kind === 'mask' ? ['mask', 'hides'] : ['protected path', 'protects'];
  return `the ${guard} ${JSON.stringify(path)} matches no znode, so it ${effect} nothing yet: check its spelling`;
}

interface UnmatchedPathsOptions {
  readonly paths: () => readonly GuardedPath[];
  /** Throws while there is no session. */
  readonly client: () => ZooKeeper;
  readonly warn: (warning: string) => void;
  readonly onChange: () => void;
  readonly log: (text: string) => void;
}

/** Tracks the masks and protected paths of an ensemble that match no znode. It reads nothing once all have matched. */
export class UnmatchedPaths {
  readonly #options: UnmatchedPathsOptions;
  #paths: readonly GuardedPath[] = [];
  #current: readonly UnmatchedPath[] = [];
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(options: UnmatchedPathsOptions) {
    this.#options = options;
  }

  get current(): readonly UnmatchedPath[] {
    return this.#current;
  }

  /** Compares the paths with the tree if they have changed. */
  update(): void {
    const paths = this.#options.paths();
    if (isDeepStrictEqual(paths, this.#paths)) return;
    this.#paths = paths;
    this.#compareIn(0);
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
  }

  #compareIn(ms: number): void {
    clearTimeout(this.#timer);
    if (!this.#isClosed) this.#timer = setTimeout(() => void this.#compare(), ms).unref();
  }

  async #compare(): Promise<void> {
    const { client, log } = this.#options;
    const paths = this.#paths;
    try {
      const unmatchedPaths = await findUnmatched(client(), paths);
      if (paths === this.#paths && !this.#isClosed) this.#report(unmatchedPaths);
    } catch (error) {
      if (error instanceof ZooKeeperError || error instanceof FaultError) this.#compareIn(RETRY_MS);
      else log(`could not check masks and protected paths against the tree: ${(error as Error).stack}`);
    }
  }

  #report(unmatched: readonly UnmatchedPath[]): void {
    if (unmatched.length > 0) this.#compareIn(AGAIN_MS);
    if (isDeepStrictEqual(unmatched, this.#current)) return;
    const previous = this.#current.map(unmatchedText);
    this.#current = unmatched;
    for (const text of unmatched.map(unmatchedText)) if (!previous.includes(text)) this.#options.warn(text);
    this.#options.onChange();
  }
}
