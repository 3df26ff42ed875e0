import { createHash } from 'node:crypto';
import { mkdir, open, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import {
  asBackupError,
  type BackupDraft,
  type BackupStorage,
  type EnsembleMark,
  encrypt,
  encryptBytes,
  ignoreStorageError,
  loadStored,
  type Manifest,
  manifestText,
  newBackupId,
  noKey,
  noSession,
  noSource,
  SourceError,
  type StoredBackup,
  sha256Of,
} from '@vivarium/backups';
import type { ZooKeeper } from '@vivarium/client';
import type { BackupSource, BackupsView, BackupTrigger, LocalText } from '@vivarium/contract';
import type { SnapshotFacts } from '@vivarium/host';
import { hex64 } from '@vivarium/jute';
import { rename } from '@vivarium/platform';
import { SEARCH_READS } from '../../features/applications/search/application-search.ts';
import { findApplications } from '../../features/applications/search/find-applications.ts';
import type { EnsembleClients } from '../../source/connection/ensemble-clients.ts';
import { clientTree } from '../../tree/client-tree.ts';
import { bulkReader } from '../../tree/tree-reader.ts';
import { LimitedSample } from '../../tree/tree-sample.ts';
import type { Capture, CaptureSource } from './capture.ts';
import { serverOf } from './server-kind.ts';

/** Longest wait for a session, ms. The first scheduled backup may have to wait for members that are starting. */
const CONNECT_MS = { scheduled: 60_000, manual: 15_000, command: 15_000 };
const LINEAGE_MAX = 16;
const PATHS_LISTED = 100;
/** File suffixes by first byte. A member sends its snapshot as it stores it (`snapshot.compression.method`). */
const SUFFIXES: Readonly<Record<number, string>> = { 31: '.gz', 130: '.snappy' };

export type BackupProgress = Omit<NonNullable<BackupsView['running']>, 'startedAtMs'>;

export interface BackupDeps {
  readonly storage: BackupStorage;
  readonly ensemble: EnsembleMark;
  readonly clients: EnsembleClients;
  /** Public keys of age. Without any, the backup is not encrypted. */
  readonly encryptTo?: readonly string[] | undefined;
  /** See `DeclaredBackups.isKeyMissing`. */
  readonly isKeyMissing?: boolean | undefined;
  readonly wallMs: () => number;
}

export interface BackupRun {
  /** In the order in which they are tried. */
  readonly sources: readonly CaptureSource[];
  readonly trigger: BackupTrigger;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: BackupProgress) => void;
  /** Receives why a source was passed over. */
  readonly onSkipped: (source: BackupSource, reason: LocalText) => void;
}

type CaptureSummary = Omit<Manifest, 'id' | 'ensemble' | 'source' | 'trigger' | 'applications'>;

/**
 * Makes one backup from the first source that works. It is stored even if it is incomplete or does not load, and its
 * manifest then says so.
 *
 * @throws BackupError
 */
export async function takeBackup(deps: BackupDeps, run: BackupRun): Promise<StoredBackup> {
  const { storage, ensemble, clients, wallMs } = deps;
  const { trigger, signal } = run;
  if (deps.isKeyMissing) throw noKey();
  const client = clients.open();
  const stop = () => void client.close();
  signal.addEventListener('abort', stop);
  let draft: BackupDraft | undefined;
  try {
    await client
      .connect({ signal, deadlineMs: CONNECT_MS[trigger] })
      .then(() => client.sync('/'))
      .catch((error: Error) => {
        throw noSession(clients.connectString, error.message.replace(/\.$/, ''));
      });
    // A store that allows no deletes must still get its backup.
    await storage.sweep().catch(ignoreStorageError);
    const id = newBackupId(wallMs());
    draft = await storage.begin(id, signal);
    const made = await fromBest(deps, run, client, draft);
    const [server, applications] = await Promise.all([serverOf(clients, client), applicationsOf(client)]);
    const manifest = { id, ensemble, ...server, trigger, ...made, applications };
    signal.throwIfAborted();
    await draft.commit(manifestText(await withoutPaths(manifest)));
    return { manifest, isPinned: false, storedBytes: manifest.file.bytes };
  } catch (error) {
    throw asBackupError(error, storage.label, draft && dirname(draft.dir));
  } finally {
    signal.removeEventListener('abort', stop);
    await Promise.all([draft?.release(), client.close()]);
  }
}

async function fromBest(deps: BackupDeps, run: BackupRun, client: ZooKeeper, draft: BackupDraft) {
  const { signal } = run;
  const reasons = new Map<BackupSource, LocalText>();
  for (const { name: source, read } of run.sources) {
    let bytes = 0;
    const report = (step: BackupProgress['step'], read = bytes): void => {
      bytes = Math.max(bytes, read);
      run.onProgress({ source, step, bytes });
    };
    report('reading');
    try {
      const onBytes = (read: number) => report('reading', read);
      const write = (capture: Capture) => writeAndVerify(deps, draft, capture, signal, report);
      return {
        source,
        ...(await read({ client, signal, dir: draft.dir, wallMs: deps.wallMs, onBytes }, write)),
      };
    } catch (error) {
      if (!(error instanceof SourceError) || signal.aborted) throw error;
      reasons.set(source, error.reason);
      run.onSkipped(source, error.reason);
    }
  }
  throw noSource(reasons);
}

async function writeAndVerify(
  { ensemble, wallMs, encryptTo = [] }: BackupDeps,
  draft: BackupDraft,
  capture: Capture,
  signal: AbortSignal,
  report: (step: BackupProgress['step'], bytes?: number) => void,
): Promise<CaptureSummary> {
  const folder = join(draft.dir, 'version-2');
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { mode: 0o700 });
  const { file, identities } = await writeSnapshot(draft.dir, capture, encryptTo, (bytes) => {
    signal.throwIfAborted();
    report('reading', bytes);
  });
  report('storing');
  await draft.store(file.path);
  report('verifying');
  await draft.reread(file.path);
  const { atMs, lastTxnMs, unread = { count: 0, paths: [] } } = capture;
  const made = {
    ...{ atMs, zxid: hex64(capture.zxid), isExact: false, file, unread, loaded: null },
    ...(lastTxnMs === undefined ? {} : { lastTxnMs }),
    ...(encryptTo.length === 0 ? {} : { encryption: { recipients: [...encryptTo] } }),
  };
  const stored = join(draft.dir, file.path);
  if ((await sha256Of(stored)) !== file.sha256) return { ...made, damage: { code: 'sha256', detail: '' } };
  let facts: SnapshotFacts;
  try {
    facts = await loadStored(stored, ensemble.chroot, identities);
  } catch (error) {
    const { code = 'malformed', message } = error as NodeJS.ErrnoException;
    return { ...made, damage: { code, detail: message } };
  }
  try {
    const { znodes, ephemerals } = facts;
    const loaded = { atMs: wallMs(), znodes, ephemerals, highestZxid: hex64(facts.highestZxid) };
    return { ...made, isExact: capture.isExact(facts), loaded, ...lineageOf(facts), ...unknownAclsOf(facts) };
  } catch (error) {
    await draft.unstore(file.path);
    throw error;
  }
}

/** Returns the file, and for an encrypted one the identity that opens it. Plain text then never reaches the disk. */
async function writeSnapshot(
  dir: string,
  { zxid, chunks }: Capture,
  encryptTo: readonly string[],
  onBytes: (bytes: number) => void,
) {
  const name = `version-2/snapshot.${zxid.toString(16)}`;
  let suffix: string | undefined;
  async function* plain(): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      suffix ??= SUFFIXES[chunk[0] ?? 0] ?? '';
      yield chunk;
    }
  }
  const handle = await open(join(dir, name), 'wx', 0o600);
  const hash = createHash('sha256');
  let bytes = 0;
  let encrypted: Awaited<ReturnType<typeof encrypt>> | undefined;
  try {
    if (encryptTo.length > 0) encrypted = await encrypt(plain(), encryptTo);
    for await (const chunk of encrypted?.chunks ?? plain()) {
      hash.update(chunk);
      await handle.appendFile(chunk);
      bytes += chunk.length;
      onBytes(bytes);
    }
    await handle.sync();
  } finally {
    await handle.close();
  }
  const path = `${name}${suffix ?? ''}${encrypted === undefined ? '' : '.age'}`;
  if (path !== name) await rename(join(dir, name), join(dir, path));
  return {
    file: { path, bytes, sha256: hash.digest('hex') },
    identities: encrypted ? [encrypted.identity] : [],
  };
}

/** Apache writes its table of ACLs before the znodes, so the table lacks an ACL that is first used meanwhile. */
function unknownAclsOf({ unknownAcls }: SnapshotFacts): Partial<Pick<Manifest, 'unread'>> {
  if (unknownAcls.length === 0) return {};
  return { unread: { count: unknownAcls.length, paths: unknownAcls.slice(0, PATHS_LISTED), lacks: 'acl' } };
}

/** Removes from the manifest of an encrypted backup whatever names znodes, or lets somebody test a guessed name. */
async function withoutPaths(manifest: Manifest): Promise<Manifest> {
  const { lineage: _, encryption, unread, damage, ...rest } = manifest;
  if (encryption === undefined) return manifest;
  const listed = Buffer.from(JSON.stringify(unread.paths));
  const hidden = unread.count === 0 ? null : await encryptBytes(listed, encryption.recipients);
  return {
    ...rest,
    encryption: hidden === null ? encryption : { ...encryption, paths: hidden.toString('base64') },
    unread: { ...unread, paths: [] },
    ...(damage && { damage: { code: damage.code, detail: damage.code } }),
  };
}

function lineageOf({ children }: SnapshotFacts): Pick<Manifest, 'lineage' | 'origins'> {
  const oldest = children
    .filter(({ ctimeMs }) => ctimeMs > 0)
    .sort((a, b) => a.ctimeMs - b.ctimeMs)
    .slice(0, LINEAGE_MAX);
  const hashOf = (text: string) => createHash('sha256').update(text).digest('hex').slice(0, 12);
  return {
    lineage: oldest.map(({ name, ctimeMs }) => hashOf(`${ctimeMs} ${name}`)),
    origins: oldest.map(({ ctimeMs }) => ctimeMs),
  };
}

/** Returns the kinds of the recognised applications. They are only a hint, so no error here may cost the backup. */
async function applicationsOf(client: ZooKeeper): Promise<string[]> {
  const tree = new LimitedSample(bulkReader(clientTree(() => client)), SEARCH_READS);
  const instances = await findApplications(tree).catch(() => null);
  return [...new Set(instances?.applications.map(({ application }) => application.kind))];
}
