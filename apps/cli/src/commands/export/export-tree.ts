import { createWriteStream, lstatSync, readdirSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { count, plural } from '@vivarium/base';
import type { CountName, JobItem, JobView } from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { movedPath } from '@vivarium/jute';
import { CloseStack, hasCode, openScratch } from '@vivarium/platform';
import { countOf, FaultError, namesOf, patternMatcher, relativePatterns } from '@vivarium/server';
import { type CommandApi, type CommandOptions, openApi, rethrow } from '../../client/command-api.ts';
import { followJob, itemsOf } from '../../client/follow-job.ts';
import { ignoredFiles } from '../import/git-checkout.ts';
import { unpackExport } from './unpack-export.ts';

export interface ExportOptions extends CommandOptions {
  readonly path: string;
  /** A file if it ends in `.jsonl` or `.zip`, and otherwise a directory. */
  readonly to: string;
  readonly exclude?: readonly string[];
  /** Stores restricted values in a directory or ZIP archive too. */
  readonly dropsAcls?: boolean;
}

/** What `--json` prints. */
export interface ExportReport {
  readonly outcome: 'done' | 'incomplete';
  readonly path: string;
  readonly to: string;
  readonly znodes: number;
  readonly omitted: readonly { readonly path: string; readonly reason: string }[];
  readonly excluded: readonly string[];
  /** The files of a directory that Git would not commit. */
  readonly ignored: readonly string[];
  readonly notes: readonly string[];
}

const WHY_OMITTED: Readonly<Record<string, string>> = {
  MASKED: 'masked',
  NOAUTH: 'not readable with these credentials',
  NO_FILE_NAME: 'cannot be a file name',
  aclRestricted: 'restricted by its own ACL',
  aclUnknown: 'its ACL cannot be read',
};

const SECRETS_NOTE =
  'A directory never contains masked values or known secrets. A .zip or .jsonl file keeps them, if you may reveal them.';

const ACL_NOTE =
  'Files cannot hold ACLs, so an import could make the omitted values readable by others. Leave them out on purpose with --exclude, keep their ACLs in a .jsonl file, or add --drop-acls.';

const IGNORED_NOTE =
  'Git ignores these files, so a checkout will lack them, and an import with --prune will delete their znodes. Commit them with "git add --force", change the ignore rules, or export again with --exclude.';

const ROOT_NOTE =
  'The exported znode has a restricted ACL, which files cannot hold. Anyone with these files can read the values, and an import at a new path does not restrict them. Keep the ACL in a .jsonl file, or accept this with --drop-acls.';

/** The advice for each `detail` of an item. */
const ADVICE: Readonly<Record<string, string>> = {
  aclRestricted: ACL_NOTE,
  aclUnknown: ACL_NOTE,
  rootRestricted: ROOT_NOTE,
};

const NOTES: Partial<Record<CountName<'export'>, string>> = {
  secrets: 'Masked values or known secrets that the file contains in clear text',
  skipped: 'Skipped ephemeral znodes',
  withoutAcl: 'Exported without their restricted ACL',
  withoutKind: 'Exported without their container or TTL type',
  hiddenName: 'Names that start with a dot, which an import skips',
  hashless:
    "Exported without password hashes, of which an import can restore only that of Vivarium's own login",
};

/** Exports a subtree through the routes that the page uses. It overwrites nothing. @throws StartError, ConfigError */
export async function exportTree(options: ExportOptions): Promise<ExportReport> {
  const { path, to, print, exclude = [], dropsAcls = false } = options;
  const format = /\.(jsonl|zip)$/i.exec(to)?.[1]?.toLowerCase();
  checkDestination(to, format === undefined);
  return CloseStack.run(async (stack) => {
    try {
      const api = await openApi(options, stack);
      // This fails with the usual reasons if the token or the ensemble is wrong.
      await api.get('GET /api/guard');
      const started = await api.post('POST /api/transfer/export', {
        path,
        format: format === 'jsonl' ? format : 'zip',
        // A directory is meant for Git, and cannot say which of its values are masked.
        withoutSecrets: format === undefined,
        dropAcls: dropsAcls && format !== 'jsonl',
        exclude: [...exclude],
      });
      const job = await followJob(api, started.job, 'Reading', options);
      options.signal.throwIfAborted();
      if (job.fault?.code === 'NONODE') throw new StartError(`${path} does not exist`);
      if (job.state !== 'done')
        throw job.fault ? new FaultError(job.fault) : new StartError('the export was canceled');
      const listed = await itemsOf(api, job);
      const items = listed.filter(({ what }) => what === 'missed');
      const excluded = listed.filter(({ what }) => what === 'excluded').map((item) => item.path);
      const omitted = items
        .filter(({ detail }) => detail !== 'PROTECTED')
        .map(({ path: each, detail }: JobItem) => ({
          path: each,
          reason: WHY_OMITTED[detail ?? ''] ?? `${detail}`,
        }));
      // A job lists only its first items.
      const unlisted = countOf(job, 'missed') - items.length;
      let znodes = countOf(job, 'nodes');
      if (format !== undefined) await download(api, job, to);
      else {
        const { dir, release } = await openScratch(tmpdir());
        stack.defer(release);
        await download(api, job, join(dir, 'export.zip'));
        for (const each of await unpackExport(join(dir, 'export.zip'), to)) {
          omitted.push({ path: movedPath(each, '/', path), reason: 'cannot be a file name here' });
          znodes -= 1;
        }
      }
      const notes = notesOf(job, unlisted);
      if (format === undefined && items.some(({ detail }) => detail === 'MASKED')) notes.push(SECRETS_NOTE);
      notes.push(...new Set(listed.flatMap(({ detail }) => ADVICE[detail ?? ''] ?? [])));
      if (excluded.length === countOf(job, 'excluded'))
        notes.push(...unmatchedNotes(path, exclude, excluded));
      const ignored = format === undefined ? await askGit(to, notes) : [];
      for (const each of excluded) print(`  excluded ${each}`);
      for (const each of omitted) print(`  omitted  ${each.path}  (${each.reason})`);
      for (const each of ignored) print(`  ignored  ${each}`);
      for (const note of notes) print(`Note: ${note}`);
      const missing = omitted.length + unlisted;
      print(
        `Exported ${plural(znodes, 'znode')} to ${to}${missing > 0 ? `, and omitted ${count(missing)}` : ''}.`,
      );
      const isWhole = missing === 0 && ignored.length === 0 && job.fault === null;
      return {
        outcome: isWhole ? 'done' : 'incomplete',
        path,
        to,
        znodes,
        omitted,
        excluded,
        ignored,
        notes,
      };
    } catch (error) {
      return rethrow(error);
    }
  });
}

/** Returns the exported files that Git ignores, and adds a note about them or about the failure to ask. */
async function askGit(dir: string, notes: string[]): Promise<string[]> {
  try {
    const ignored = await ignoredFiles(dir);
    if (ignored.length > 0) notes.push(IGNORED_NOTE);
    return ignored;
  } catch (error) {
    const { stderr, message } = error as Error & { readonly stderr?: string };
    const [cause] = (stderr || message).split('\n');
    notes.push(`Git failed to list ignored files (${cause}). Before you commit, run "git status --ignored".`);
    return [];
  }
}

/** Names the patterns that have excluded nothing, because they may be mistyped. */
function unmatchedNotes(path: string, exclude: readonly string[], excluded: readonly string[]): string[] {
  const tops = excluded.map((each) => namesOf(movedPath(each, path, '/')));
  return exclude
    .filter((typed) => !tops.some(patternMatcher(relativePatterns(path, typed))))
    .map((typed) => `--exclude ${typed} did not exclude any znode.`);
}

function checkDestination(to: string, isDirectory: boolean): void {
  const stats = lstatSync(resolve(to), { throwIfNoEntry: false });
  if (stats === undefined) return;
  if (stats.isSymbolicLink()) throw new StartError(`--to ${to}: is a symbolic link. Specify the real path`);
  if (!isDirectory || !stats.isDirectory() || readdirSync(to).length > 0)
    throw new StartError(`--to ${to}: must be a new file, or a new or empty directory`);
}

async function download(api: CommandApi, { id }: JobView, to: string): Promise<void> {
  await mkdir(dirname(to), { recursive: true });
  try {
    await pipeline(
      await api.download('GET /api/jobs/file', { id }),
      createWriteStream(to, { flags: 'wx', mode: 0o600 }),
    );
  } catch (error) {
    if (!hasCode(error, 'EEXIST')) await rm(to, { force: true });
    throw error;
  }
}

function notesOf(job: JobView, unlisted: number): string[] {
  const notes = Object.entries(NOTES).flatMap(([name, text]) => {
    const n = countOf(job, name as CountName);
    return n === 0 ? [] : `${text}: ${count(n)}.`;
  });
  return unlisted === 0 ? notes : [`Omitted, but not listed: ${count(unlisted)}.`, ...notes];
}
