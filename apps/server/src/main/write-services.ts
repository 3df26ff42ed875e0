import { join } from 'node:path';
import { isSecret } from '@vivarium/applications';
import { type GuardView, JOB_NODES_MAX, keeperReleaseOf } from '@vivarium/contract';
import { movedPath } from '@vivarium/jute';
import { visibilityOf } from '../auth/access/visibility.ts';
import { ApplicationOwners } from '../features/applications/ownership/application-owners.ts';
import { EnclosingApplication } from '../features/applications/ownership/enclosing-application.ts';
import { approvalEvent } from '../health/alerts/events.ts';
import { readHandlers } from '../read-jobs/read-handlers.ts';
import type { WatchedEnsemble } from '../source/ensemble/settings/watched-ensemble.ts';
import { missingFrom } from '../storage/state/missing-record.ts';
import { SessionLogins } from '../writes/acl/identity.ts';
import { UnfinishedMark } from '../writes/acl/unfinished-mark.ts';
import { Approvals } from '../writes/approval/approvals.ts';
import { JobChecks } from '../writes/approval/job-checks.ts';
import { effectOf } from '../writes/approval/job-effect.ts';
import { ZnodeWriter } from '../writes/execution/znode-writer.ts';
import { GuardedCanary } from '../writes/guard/guarded-canary.ts';
import { GuardedWrites } from '../writes/guard/guarded-writes.ts';
import { harmCheck } from '../writes/guard/harm-check.ts';
import type { SafeModeGuard } from '../writes/guard/safe-mode.ts';
import type { SharedLocks } from '../writes/guard/shared-locks.ts';
import { declaredPaths, UnmatchedPaths } from '../writes/guard/unmatched-paths.ts';
import { checkPlanned } from '../writes/handlers/planned-steps.ts';
import { planFor, writeHandlers } from '../writes/handlers/write-handlers.ts';
import { EnsembleHandles } from '../writes/jobs/ensemble-handles.ts';
import type { JobContext } from '../writes/jobs/job-context.ts';
import { JobRunner } from '../writes/jobs/job-runner.ts';
import { JobTurns } from '../writes/jobs/job-turns.ts';
import { UploadStore } from '../writes/jobs/uploads.ts';
import { memberActions } from '../writes/members/member-actions.ts';
import { stepsOf } from '../writes/plans/plan-of-job.ts';
import { permitSteps } from '../writes/plans/unmasking.ts';
import { sessionOpener } from '../writes/shell/session-opener.ts';
import { UndoStore } from '../writes/undo/undo-store.ts';
import { quotaPathsIn } from '../writes/znodes/quota-paths.ts';
import { Quotas } from '../writes/znodes/quotas.ts';
import type { EnsembleContext } from './context.ts';
import type { Core } from './core-services.ts';
import type { HistoryServices } from './history-services.ts';
import type { Readers } from './read-services.ts';
import { isSameTree, treeIdentityOf } from './same-tree.ts';

/** `--safe-mode` and `--protect`. They hold for every ensemble of the process, and never loosen its own settings. */
export type GuardFlags = Pick<WriteServiceOptions, 'safeMode' | 'protectedPrefixes' | 'configWarnings'>;

export interface WriteServiceOptions {
  /** Name of the ensemble in URLs. Default: that of its state. */
  readonly name?: string;
  readonly watched: Pick<WatchedEnsemble, 'check' | 'canary'>;
  /** Describes an ensemble in a message. Default: its name alone. */
  readonly describe?: (name: string) => string;
  /** The least strict safe mode that users may choose. */
  readonly safeMode?: GuardView['mode'] | undefined;
  /** The safe mode if nothing else sets one. Default: `open` for the embedded ensemble, otherwise `review`. */
  readonly defaultMode?: GuardView['mode'] | undefined;
  /** See `SafeModeOptions.shareLock`. */
  readonly shareLock?: () => Promise<boolean>;
  /** Paths that are always protected, in addition to `/zookeeper`. */
  readonly protectedPrefixes?: readonly string[];
  readonly guardFlags?: GuardFlags;
  /** Probable mistakes in the settings of this ensemble, for its page. A team's come from its configuration. */
  readonly configWarnings?: readonly string[] | undefined;
  /** Receives each mask and protected path that matches no znode. */
  readonly warn?: (warning: string) => void;
  /** Text to type to unlock. Default: the label, or the ensemble's name if each person unlocks separately. */
  readonly unlockName?: string | undefined;
}

/** Creates the write guard, and the services that make single writes through it. */
export async function openGuard(
  context: EnsembleContext,
  options: WriteServiceOptions,
  locks: SharedLocks,
  { applications }: Readers,
) {
  const { stack, hub, source, dataDir, state, connection, audit, may, rules, wallMs } = context;
  const { status, writer, znodes: reader } = source;
  const { client, clients } = writer;
  const missing = missingFrom(dataDir, state, options.describe ?? ((name) => name));
  const { protectedPrefixes = [], guardFlags: flags = {} } = options;
  const usualMode = source.sandbox === undefined ? 'review' : 'open';
  const usualName = rules().isPersonal ? (options.name ?? state.name) : connection();
  const declaredPrefixes = [...protectedPrefixes, ...(flags.protectedPrefixes ?? [])];
  const unmatched = stack.use(
    new UnmatchedPaths({
      paths: () => [
        ...declaredPaths('mask', context.masks.paths, state.root),
        ...declaredPaths('protect', declaredPrefixes, state.root),
        ...safeMode.chosenPrefixes.map((path) => ({ kind: 'protect' as const, path, tops: [path] })),
      ],
      client,
      warn: (warning) => options.warn?.(warning),
      onChange: () => hub.publish({ kind: 'guard', guard: safeMode.view }),
      log: context.log,
    }),
  );
  const safeMode: SafeModeGuard = await locks.open(state.dir, stack, {
    connection: options.unlockName ?? usualName,
    root: state.root,
    otherwise: options.defaultMode ?? usualMode,
    declared: options.safeMode,
    flag: flags.safeMode,
    rules,
    may,
    prefixes: declaredPrefixes,
    check: options.watched.check ?? null,
    shareLock: options.shareLock,
    wallMs,
    onChange: (guard) => {
      hub.publish({ kind: 'guard', guard });
      unmatched.update();
    },
  });
  await safeMode.shareLock();
  unmatched.update();
  context.masks.onChange(() => unmatched.update());
  const writes = new GuardedWrites(safeMode, audit, connection, may, {
    release: () =>
      keeperReleaseOf(status.viewModel.current.members) ??
      (clients.own.connections.hasSeenKeeper ? '' : null),
    hasChroot: clients.chroot !== '',
  });
  const undo = await UndoStore.open(join(state.recordsDir, 'undo'), wallMs, (id) =>
    missing('undo', id, 'NOT_UNDOABLE'),
  );
  const enclosing = new EnclosingApplication(clients, wallMs);
  return {
    writes,
    findHarm: harmCheck(applications, enclosing),
    enclosing,
    unmatched,
    configWarnings: [...new Set([...(flags.configWarnings ?? []), ...(options.configWarnings ?? [])])],
    undo,
    missing,
    writer: new ZnodeWriter({ client, reader, shown: reader.masked(context.masks.hasMask), writes, undo }),
    quotas: new Quotas(client, writes, undo, clients.chroot !== ''),
    sessionOn: sessionOpener({
      usual: client,
      writes,
      undo,
      replica: () => source.transactions.replica(),
      isMasked: context.masks.hasMask,
      chroot: clients.chroot,
      wallMs,
    }),
    identity: new SessionLogins({ client, clients, audit, connection }),
    members: memberActions({ source, writes, audit, connection }),
    canary: stack.use(
      new GuardedCanary({ status, writer, writes, audit, connection }, options.watched.canary),
    ),
  };
}

/** Creates the job runner, with the uploads that jobs read and the approvals that they wait for. */
export async function openJobs(
  { writing: context, deps }: Core,
  {
    alerts,
    past,
  }: {
    alerts: Pick<HistoryServices['alerts'], 'report' | 'sendEvent'>;
    past: Pick<HistoryServices['past'], 'treeAt'>;
  },
) {
  const { writes, findHarm, enclosing, undo, missing, identity, quotas, moves, comparable, listings } = deps;
  const { stack, hub, source, state, connection, audit, aliases, may, rules, wallMs, log } = context;
  const { client, tree } = source.writer;
  const reading = {
    client,
    tree,
    replica: () => source.transactions.replica(),
    kindOf: source.znodes.kindOf,
  };
  const turns: JobTurns = new JobTurns({
    identity: () => treeIdentityOf(context),
    root: source.writer.clients.chroot || '/',
    jobs: () => jobs,
    served: () => [...comparable.values()].map((each) => each.turns),
    isSameTree: (other) => isSameTree(context, other),
  });
  const ensembleHandles = new EnsembleHandles(
    { ...reading, writes, identity, rules, may, audit, connection, turns },
    comparable,
  );
  const uploads = await UploadStore.open(join(state.recordsDir, 'uploads'), wallMs, (id) =>
    missing('uploads', id, 'BAD_UPLOAD'),
  );
  const unfinished = await UnfinishedMark.open(join(state.dir, 'unfinished.key'));
  const jobContextOf = (runner: JobRunner): JobContext => ({
    ...reading,
    chroot: source.writer.clients.chroot,
    writes,
    undo,
    moves,
    identity,
    quotas,
    jobs: runner,
    uploads,
    ensembleHandles,
    pastAt: past.treeAt,
    unfinished,
    listings,
    ownersIn: (reader) =>
      enclosing.around(new ApplicationOwners(reader, JOB_NODES_MAX, context.declaredApplications)),
    connection,
    wallMs,
    visibilityOf: (author, since) => visibilityOf(ensembleHandles.current, author, since),
    isSecret: (path) =>
      rules().hasMask(path) || isSecret(movedPath(path, '/', source.writer.clients.chroot || '/')),
    quotaPathsIn: (path) => quotaPathsIn(source.writer.clients, client(), path),
    aliasOf: (session) => aliases.of(session),
    watchesOn: (paths) => source.sessions.watchesOn(paths),
  });
  const approvals = new Approvals({
    rules,
    may,
    audit,
    connection,
    async effectOf(job) {
      const steps = await planFor(job, jobContextOf(jobs));
      // Nobody is asked to approve a job that the masks will stop.
      await permitSteps(job, jobContextOf(jobs), steps.plan, stepsOf(steps));
      return effectOf(steps, past.treeAt);
    },
    permit: (job) => checks.permit(job.spec),
    wallMs,
    onWaiting({ view, signal }, plan) {
      if (!signal.aborted) alerts.sendEvent(approvalEvent(view, plan, wallMs()));
    },
    onAlone: ({ spec }, { who }, reason) =>
      alerts.report('no-approval', `${spec.kind} ${spec.path} by ${who}: ${reason}`),
  });
  const checks: JobChecks = new JobChecks({
    rules,
    may,
    audit,
    connection,
    writes,
    approvals,
    turns,
    adoptPlan: (job) => planFor(job, jobContextOf(jobs)),
    ensembleHandles,
    pastAt: past.treeAt,
    findHarm,
    checkPlanned: (spec, resumedId) => checkPlanned(jobContextOf(jobs), spec, resumedId),
  });
  const jobs: JobRunner = await JobRunner.open({
    dir: join(state.recordsDir, 'jobs'),
    handlers(runner) {
      const jobContext = jobContextOf(runner);
      return { ...readHandlers(async () => jobContext), ...writeHandlers(jobContext) };
    },
    checks,
    missing: (id) => missing('jobs', id, 'NOT_FOUND'),
    audit,
    connection,
    undoOf: (id) => undo.offerOf(id),
    wallMs,
    onChange: (job) => hub.publish({ kind: 'job', job }),
    log,
  });
  return { jobs: stack.use(jobs), approvals, checks, uploads, ensembleHandles };
}
