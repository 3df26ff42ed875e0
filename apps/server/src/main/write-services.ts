import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import type { JobKind, SafeMode as Mode } from '@vivarium/contract';
import { PastTrees } from '@vivarium/observe';
import { recordLook } from '../auth/access/record-look.ts';
import { type EnsembleRules, GUARDED_TAG } from '../auth/access/rules.ts';
import type { MayHere } from '../base/principal.ts';
import type { EnsembleWatch, WatchedEnsemble } from '../source/ensemble/watch-ensemble.ts';
import type { SessionSources } from '../source/sessions/session-sources.ts';
import type { AuditLog } from '../storage/audit/audit-log.ts';
import type { SessionAliases } from '../storage/session-aliases.ts';
import type { EnsembleState } from '../storage/state/ensemble-state.ts';
import { missingFrom } from '../storage/state/missing-record.ts';
import { Approvals, type ApprovalsOptions } from '../writes/guard/approvals.ts';
import { GuardedWrites } from '../writes/guard/guarded-writes.ts';
import { SafeMode } from '../writes/guard/safe-mode.ts';
import { UndoStore } from '../writes/guard/undo-store.ts';
import type { Job } from '../writes/jobs/job.ts';
import { JobRunner } from '../writes/jobs/job-runner.ts';
import { UnfinishedMark } from '../writes/jobs/unfinished-mark.ts';
import { Uploads } from '../writes/jobs/uploads.ts';
import { allWorks } from '../writes/jobs/works/all-works.ts';
import { digestOfTree } from '../writes/jobs/works/delete-tree.ts';
import { ZnodeWriter } from '../writes/znodes/znode-writer.ts';

/** Kinds of jobs that show or copy znode data. */
const READING_KINDS: readonly JobKind[] = ['export', 'search', 'copy', 'move'];

export interface WriteServicesOptions {
  /** Folder shared by all ensembles. It holds the audit log and the key for the aliases that replace session ids. */
  readonly dataDir: string;
  /** Name, chroot and storage folders of this ensemble. */
  readonly state: EnsembleState;
  /** Describes an ensemble in a message. Default: its name alone. */
  readonly describe?: (name: string) => string;
  readonly watched: WatchedEnsemble;
  /**
   * The least strict write protection (safe mode) that users may choose. If this option is absent, users may choose any
   * mode, and the default is `open` for the embedded ensemble and `review` for external ones.
   */
  readonly safeMode?: Mode;
  /** Paths that are always protected, in addition to `/zookeeper`. */
  readonly protectedPrefixes?: readonly string[];
  readonly connection: string;
  readonly watch: EnsembleWatch;
  readonly audit: AuditLog;
  readonly aliases: SessionAliases;
  readonly sources: SessionSources;
  readonly may: MayHere;
  readonly rules: () => EnsembleRules;
  readonly onAlone: ApprovalsOptions['onAlone'];
  readonly wallMs: () => number;
  readonly log: (text: string) => void;
}

/** The services through which an ensemble is changed: checked writes, undo and jobs. */
export interface WriteServices {
  readonly writes: GuardedWrites;
  readonly undo: UndoStore;
  readonly writer: ZnodeWriter;
  readonly jobs: JobRunner;
  readonly approvals: Approvals;
  readonly uploads: Uploads;
  /** Earlier states of the tree, which jobs can restore. */
  readonly past: PastTrees;
  close(): Promise<void>;
}

export async function openWriteServices(options: WriteServicesOptions): Promise<WriteServices> {
  const { dataDir, state, connection, watch, audit, wallMs, log, aliases, sources } = options;
  const { recordsDir, root } = state;
  const missing = missingFrom(dataDir, state, options.describe ?? ((name) => name));
  const { hub, client, reader } = watch;
  const safeMode = await SafeMode.open({
    file: join(state.dir, 'guard.json'),
    connection: options.rules().isPersonal ? state.name : connection,
    root,
    otherwise: options.rules().tag === GUARDED_TAG ? 'locked' : options.watched.embedded ? 'open' : 'review',
    rules: options.rules,
    least: options.safeMode,
    prefixes: options.protectedPrefixes ?? [],
    check: options.watched.check ?? null,
    wallMs,
    onChange: (guard) => hub.publish({ kind: 'guard', guard }),
  });
  const writes = new GuardedWrites(safeMode, audit, connection, options.may);
  const undo = await UndoStore.open(join(recordsDir, 'undo'), wallMs, (id) =>
    missing('undo', id, 'NOT_UNDOABLE'),
  );
  const uploads = await Uploads.open(join(recordsDir, 'uploads'), wallMs, (id) =>
    missing('uploads', id, 'BAD_UPLOAD'),
  );
  const { quorumObserver } = watch;
  const digests = digestsOf(watch);
  const past = new PastTrees({
    history: () => quorumObserver.history,
    now: () => quorumObserver.tree,
    identities: () => [...(quorumObserver.reader?.identities ?? []), ...digests],
    hashSeed: randomInt(2 ** 31),
  });
  quorumObserver.listen(past);
  const unfinished = await UnfinishedMark.open(join(state.dir, 'unfinished.key'));
  const approvals = new Approvals({
    rules: options.rules,
    may: options.may,
    audit,
    connection,
    digestOf: (job, path) =>
      digestOfTree(job, { client, replica: watch.replica, kindOf: reader.kindOf }, path),
    onAlone: (job, author, reason) => options.onAlone(job, author, reason),
  });
  const jobs = await JobRunner.open({
    permit: async (job) => {
      await recordReading(options, job);
      await approvals.wait(job);
    },
    dir: join(recordsDir, 'jobs'),
    missing: (id) => missing('jobs', id, 'NOT_FOUND'),
    audit,
    connection,
    undoOf: (id) => undo.offerOf(id),
    wallMs,
    onChange: (job) => hub.publish({ kind: 'job', job }),
    log,
  });
  jobs.equip(
    allWorks({
      client,
      replica: watch.replica,
      kindOf: reader.kindOf,
      writes,
      undo,
      audit,
      jobs: jobs,
      uploads,
      past,
      unfinished,
      connection,
      wallMs,
      hides: (author, path) => options.rules().hides(path) && !options.may(author, 'reveal'),
      aliasOf: (session) => aliases.of(session),
      watchesOn: (paths) => sources.watchesOn(paths),
    }),
  );
  hub.attach(() => ({ jobs: jobs.list(), guard: safeMode.view }));
  return {
    writes,
    undo,
    writer: new ZnodeWriter({ client, reader, writes, undo }),
    jobs,
    approvals,
    uploads,
    past,
    async close() {
      await jobs.close();
      await safeMode.close();
    },
  };
}

/**
 * Writes an audit record if a job will show or copy masked znode data and the user who started the job has the `reveal`
 * right.
 */
async function recordReading(options: WriteServicesOptions, { spec }: Job): Promise<void> {
  const { kind, path, author } = spec;
  const isLook = READING_KINDS.includes(kind) && options.rules().hidesBelow(path);
  if (isLook && options.may(author, 'reveal')) await recordLook(options, path, author);
}

/** Returns the ACL ids of the connection's digest logins, computed locally because servers do not report hashes. */
function digestsOf({ clients }: EnsembleWatch): { scheme: string; id: string }[] {
  try {
    return clients.digestIds.map((id) => ({ scheme: 'digest', id }));
  } catch {
    // Ignore an unreadable secret here, because the connection reports that error itself.
    return [];
  }
}
