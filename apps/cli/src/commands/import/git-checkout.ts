import { execFile } from 'node:child_process';
import { existsSync, lstatSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { LEFT_OUT_FILE, MODULES_FILE, parseSubmodulePaths } from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { isHiddenName, PARTIAL_FILE } from '@vivarium/server';

export interface OuterDirectory {
  readonly path: string;
  /** The names that lead from it to the inner directory. */
  readonly names: readonly string[];
}

/** Returns the directories above `dir`, nearest first, up to the top of its Git checkout if it is in one. */
export function outerDirectories(dir: string): OuterDirectory[] {
  const outer: OuterDirectory[] = [];
  for (let at = resolve(dir); at !== dirname(at) && !existsSync(join(at, '.git')); at = dirname(at))
    outer.push({ path: dirname(at), names: [basename(at), ...(outer.at(-1)?.names ?? [])] });
  return outer;
}

/** Returns the submodules that a directory itself declares, as relative paths. */
export function submodulesIn(dir: string): string[] {
  const file = join(dir, MODULES_FILE);
  return existsSync(file) ? parseSubmodulePaths(readFileSync(file, 'utf8')) : [];
}

/**
 * Returns the submodules below `dir` that the directories above it declare, as relative paths.
 * @throws StartError if `dir` is a submodule that is not initialized
 */
export function outerSubmodules(dir: string): string[] {
  return outerDirectories(dir).flatMap(({ path, names }) => {
    const own = names.join('/');
    const declared = submodulesIn(path);
    if (declared.includes(own) && readdirSync(dir).every(isHiddenName))
      throw new StartError(`${dir} is an uninitialized Git submodule. Run git submodule update --init`);
    return declared.flatMap((each) => (each.startsWith(`${own}/`) ? each.slice(own.length + 1) : []));
  });
}

interface ListedFile {
  /** The status that `git ls-files -t` prints. */
  readonly tag: string;
  /** The mode in Git's index, if `--stage` was given. */
  readonly mode: string | undefined;
  /** The names that lead from the listed directory to the file. */
  readonly names: readonly string[];
}

const SKIP_WORKTREE = 'S';
const UNMERGED = 'M';
const SYMBOLIC_LINK = '120000';
/** A line of `git ls-files -t`, with the mode, hash and stage that `--stage` adds. */
const LISTED = /^(.) (?:(\d{6}) \w+ \d\t)?(.*)$/s;

function checkoutOf(dir: string): OuterDirectory | null {
  const top = outerDirectories(dir).at(-1) ?? { path: dir, names: [] };
  return existsSync(join(top.path, '.git')) ? top : null;
}

/**
 * Returns the files of a directory that `git ls-files` lists with these flags. Rejects if Git fails. Git runs at the top
 * of the checkout, because it would obey exported znodes that look like a repository.
 */
async function listFiles(
  { path, names }: OuterDirectory,
  ...flags: readonly string[]
): Promise<ListedFile[]> {
  const settings = ['-C', path, '-c', 'core.fsmonitor=false', '--literal-pathspecs'];
  const args = [...settings, 'ls-files', '-z', '-t', ...flags, '--', names.join('/') || '.'];
  const { stdout } = await promisify(execFile)('git', args, { maxBuffer: Infinity });
  return stdout.split('\0').flatMap((line) => {
    const [, tag, mode, file] = LISTED.exec(line) ?? [];
    return tag === undefined || file === undefined
      ? []
      : { tag, mode, names: file.split('/').slice(names.length) };
  });
}

/** Returns the files below `dir` that `git add` would skip; none if `dir` is not in a checkout. */
export async function ignoredFiles(dir: string): Promise<string[]> {
  const checkout = checkoutOf(dir);
  if (checkout === null) return [];
  const files = await listFiles(checkout, '--others', '--ignored', '--exclude-standard');
  return files.map(({ names }) => join(dir, ...names));
}

/**
 * Checks that the files below `dir` are what Git's index means. An import would take a file that a sparse checkout has left
 * out for a deleted one, the text of a link for a value, and one side of a conflict for the result.
 * @throws StartError, also if Git cannot list the files of a sparse checkout
 */
export async function requireCheckedOut(dir: string): Promise<void> {
  const checkout = checkoutOf(realpathSync(dir));
  if (checkout === null) return;
  const files = await listFiles(checkout, '--stage').catch((cause: Error) => {
    // Containers that deploy a checkout often have no Git, or one that distrusts its owner.
    if (!hasSparsePatterns(checkout.path)) return [];
    throw new StartError(
      `${dir} may be in a sparse checkout, and Git could not list its files: ${cause.message.trim()}`,
    );
  });
  for (const { tag, mode, names } of files.filter((each) => each.names.every(affectsImport))) {
    const path = join(dir, ...names);
    if (tag === UNMERGED)
      throw new StartError(`${path} has an unresolved merge conflict. Resolve it with Git first`);
    if (mode === SYMBOLIC_LINK && lstatSync(path, { throwIfNoEntry: false })?.isFile())
      throw new StartError(
        `${path} is a symbolic link in Git. Replace it with the file or directory itself, and run git add`,
      );
    if (tag === SKIP_WORKTREE && !existsSync(path))
      throw new StartError(
        `${path} is not checked out, because the Git checkout is sparse. Add all of ${dir} with git sparse-checkout add, or import only a directory that is complete`,
      );
  }
}

function affectsImport(name: string): boolean {
  return !isHiddenName(name) || [LEFT_OUT_FILE, PARTIAL_FILE, MODULES_FILE].includes(name);
}

/** In a linked worktree or a submodule, `.git` is a file that names the Git directory. */
function hasSparsePatterns(top: string): boolean {
  const entry = join(top, '.git');
  const gitDir = statSync(entry).isFile()
    ? readFileSync(entry, 'utf8').replace('gitdir:', '').trim()
    : '.git';
  return existsSync(resolve(top, gitDir, 'info', 'sparse-checkout'));
}
