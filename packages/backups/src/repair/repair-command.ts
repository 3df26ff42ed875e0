import { existsSync, realpathSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { shellWord } from '@vivarium/jute';
import type { MemberData } from '../examine/examine.ts';
import type { MemberFiles } from '../files/member-files.ts';

/** The arguments of `vivarium open` or `vivarium repair`, and the members that they name. */
export interface OpenedFiles {
  readonly paths: readonly string[];
  readonly members: readonly MemberFiles[];
  /** The servers' `jute.maxbuffer`, if it is not the default. */
  readonly maxBuffer?: number;
}

export type RepairCommand = (copy: MemberData, without: readonly string[]) => { command: string; to: string };

/** Returns the command that repairs a copy into a folder that does not exist yet. It works in any directory. */
export function repairCommand(opened: OpenedFiles): RepairCommand {
  return ({ name, member }, without) => {
    const parent = [process.cwd(), homedir()].find((each) => !isInOpened(opened, each)) ?? tmpdir();
    const first = join(parent, `${name.replace(/[^\p{L}\p{N}._-]+/gu, '-')}-repaired`);
    let to = first;
    for (let number = 2; existsSync(to); number++) to = `${first}-${number}`;
    const words = [
      ...['vivarium', 'repair', ...argumentsOf(member, opened), '--to', to],
      ...without.flatMap((zxid) => ['--without', zxid]),
      ...(opened.maxBuffer === undefined ? [] : ['--jute-maxbuffer', String(opened.maxBuffer)]),
    ];
    return { command: words.map(shellWord).join(' '), to };
  };
}

function argumentsOf(member: MemberFiles, { paths, members }: OpenedFiles): string[] {
  const { kind, archive, name, snapshotFolder, logFolder, snapshots, logs } = member;
  if (archive !== null)
    return [...paths.map((path) => resolve(path)), ...(members.length > 1 ? ['--member', name] : [])];
  if (kind === 'snapshot' || kind === 'log') return [...snapshots, ...logs].map(({ path }) => path);
  return [[...new Set([snapshotFolder.path, logFolder.path])].join(',')];
}

/** Whether a path lies in a folder that was opened, also by way of a link. */
export function isInOpened({ paths, members }: OpenedFiles, path: string): boolean {
  const folders = members
    .flatMap(({ kind, snapshotFolder, logFolder }) =>
      [snapshotFolder, logFolder].map((each) => ({ kind, ...each })),
    )
    .filter(({ kind, path: folder }) => kind === 'folder' || basename(folder) === 'version-2');
  const given = paths.flatMap((each) => (existsSync(each) ? each : each.split(','))).filter(existsSync);
  const inner = `${realPathOf(resolve(path))}${sep}`;
  return [...given, ...folders.map((folder) => folder.path)].some((outer) =>
    inner.startsWith(join(realPathOf(resolve(outer)), sep)),
  );
}

function realPathOf(path: string): string {
  if (existsSync(path)) return realpathSync(path);
  return dirname(path) === path ? path : join(realPathOf(dirname(path)), basename(path));
}
