import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { mkdir, readdir, readFile, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseObject } from '@vivarium/base';
import { MISSING, nullIf, nullIfSystemError, rename } from '@vivarium/platform';
import type { EnsembleStorage } from './ensemble-state.ts';
import { hostsIn, type KnownEnsembles } from './known-ensembles.ts';

/** Folder for records whose ensemble cannot be determined from the audit log. They are neither read nor deleted. */
const UNASSIGNED = 'unassigned';
const KINDS = ['undo', 'jobs', 'uploads'] as const;
type Kind = (typeof KINDS)[number];

/**
 * Migrates a version 1 data folder, in which all ensembles shared the folders for undo records, jobs and uploads. Each
 * record moves to its ensemble's folder in one rename, so the next start can finish an interrupted migration.
 * `guard.json` stays in place, so that an older release started on this folder still finds its write protections.
 *
 * @param log prints a line for the operator if the ensemble of some records is unknown
 */
export async function moveFirstLayout(
  dataDir: string,
  registry: KnownEnsembles,
  log: (line: string) => void,
): Promise<void> {
  const namesByKind = await Promise.all(KINDS.map((kind) => namesIn(join(dataDir, kind))));
  const [undo = [], jobs = [], uploads = []] = namesByKind;
  if (undo.length + jobs.length + uploads.length === 0) return;
  const labels = await labelsOf(dataDir, new Set([...undo.map(idOf), ...jobs]));
  for (const job of jobs) {
    const upload = await uploadOf(join(dataDir, 'jobs', job, 'job.json'));
    const label = labels.get(job);
    if (upload !== null && label !== undefined) labels.set(upload, label);
  }
  const states = new Map<string, EnsembleStorage>();
  let unassigned = 0;
  const move = async (kind: Kind, name: string): Promise<void> => {
    const label = labels.get(idOf(name));
    let target = join(dataDir, UNASSIGNED, kind);
    if (label === undefined) unassigned += 1;
    else {
      const state = states.get(label) ?? (await stateFor(label, registry));
      states.set(label, state);
      target = join(state.recordsDir, kind);
    }
    await mkdir(target, { recursive: true, mode: 0o700 });
    await rename(join(dataDir, kind, name), join(target, name));
  };
  // Move uploads before jobs. An upload's ensemble is found through its job, so the job must still be in the old folder
  // if the migration is interrupted and runs again.
  for (const name of uploads) await move('uploads', name);
  for (const name of undo) await move('undo', name);
  for (const name of jobs) await move('jobs', name);
  // Remove the old folders if they are empty. `rmdir` fails on a non-empty folder, and that error is ignored.
  for (const kind of KINDS) await rmdir(join(dataDir, kind)).catch(nullIfSystemError);
  if (unassigned > 0)
    log(
      `${unassigned} older undo, job and upload files could not be matched to an ensemble; they are in ${join(dataDir, UNASSIGNED)}`,
    );
}

/**
 * Migrates an ensemble's history from layout version 1, where its folder was named by a hash of the hosts. Does nothing
 * if the ensemble's own folder already has a history.
 *
 * @param key the text that was hashed: `embedded`, or the sorted hosts
 */
export async function moveFirstHistory(
  dataDir: string,
  { dir }: EnsembleStorage,
  key: string,
): Promise<void> {
  const folder = createHash('sha256').update(key).digest('hex').slice(0, 16);
  const target = join(dir, 'history');
  if ((await namesIn(target)).length > 0) return;
  await rename(join(dataDir, 'history', folder), target).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error;
  });
  await rmdir(join(dataDir, 'history')).catch(nullIfSystemError);
}

async function stateFor(label: string, registry: KnownEnsembles): Promise<EnsembleStorage> {
  if (label.startsWith('local · ')) return registry.embedded();
  return (await registry.recognise({ hosts: hostsIn(label), root: '/', tree: null })).state;
}

/**
 * Maps the ids of writes and jobs to the connection label in their audit records. The log may be large, so it is
 * streamed.
 */
async function labelsOf(dataDir: string, ids: ReadonlySet<string>): Promise<Map<string, string>> {
  const labels = new Map<string, string>();
  const files = (await namesIn(dataDir)).filter((name) => /^audit.*\.jsonl$/.test(name));
  for (const file of files) {
    for await (const line of createInterface({ input: createReadStream(join(dataDir, file)) })) {
      const record = parseObject(line);
      if (typeof record?.connection !== 'string') continue;
      for (const id of [record.job, `w${record.seq}`])
        if (typeof id === 'string' && ids.has(id)) labels.set(id, record.connection);
    }
  }
  return labels;
}

/** Returns the id of the uploaded file that a stored job refers to; null if the job has no upload. */
async function uploadOf(jobFile: string): Promise<string | null> {
  const text = (await readFile(jobFile, 'utf8').catch(nullIf(...MISSING))) ?? '';
  const { spec } = (parseObject(text) ?? {}) as { spec?: { body?: { upload?: unknown } } };
  const upload = spec?.body?.upload;
  return typeof upload === 'string' ? upload : null;
}

const idOf = (name: string): string => name.replace(/\.jsonl$/, '');

async function namesIn(folder: string): Promise<string[]> {
  return readdir(folder).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return [];
    throw error;
  });
}
