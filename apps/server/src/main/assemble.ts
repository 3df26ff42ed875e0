import { declaredApplication, isSecret } from '@vivarium/applications';
import type { DeclaredApplication } from '@vivarium/config';
import { TXN_BUCKETS_KEPT } from '@vivarium/contract';
import type { CloseStack } from '@vivarium/platform';
import { Masks } from '../auth/access/masks.ts';
import { type EnsembleRules, rulesNow, rulesOfOneWith } from '../auth/access/rules.ts';
import { addressOf } from '../auth/public-address.ts';
import type { EnsembleAuthorizer } from '../base/principal.ts';
import type { StateSeparator } from '../connections/connection-host.ts';
import { DemoRunner } from '../features/demo/demo-runner.ts';
import type { HealthEngine } from '../health/engine/engine.ts';
import { EnsembleSummary } from '../health/ensemble-summary.ts';
import { type HealthOptions, openHealth } from '../health/open-health.ts';
import { EnsembleRecorder } from '../history/activity/record/ensemble-recorder.ts';
import { EventLog } from '../history/activity/store/event-log.ts';
import { RequestMeter } from '../http/metrics/request-meter.ts';
import type { FileGuards } from '../source/connection/connected-ensemble.ts';
import type { WatchedEnsemble } from '../source/ensemble/settings/watched-ensemble.ts';
import { openLiveSource } from '../source/live-source.ts';
import { maskedSource } from '../source/masked-source.ts';
import { capabilitiesOf } from '../source/source.ts';
import { folderMeter } from '../storage/files/folder-use.ts';
import { type EnsembleStorage, teamBrowserScope } from '../storage/state/ensemble-state.ts';
import { type PageState, StreamHub } from '../stream/hub.ts';
import type { GuardedWrites } from '../writes/guard/guarded-writes.ts';
import type { JobRunner } from '../writes/jobs/job-runner.ts';
import { MoveHistory } from '../writes/jobs/moves.ts';
import { ShellSessions } from '../writes/shell/shell-sessions.ts';
import { type BackupOptions, openBackups } from './backup-services.ts';
import type { EnsembleContext } from './context.ts';
import { ensembleAudit } from './ensemble-audit.ts';
import { ensembleTitle } from './ensemble-title.ts';
import { type HistoryOptions, openHistory } from './history-services.ts';
import { openClientViews, openOverview, openReaders, openSessions } from './read-services.ts';
import type { SharedServices } from './shared.ts';
import { openGuard, openJobs, type WriteServiceOptions } from './write-services.ts';

export interface AssembleOptions extends WriteServiceOptions, HistoryOptions, HealthOptions, BackupOptions {
  readonly dataDir: string;
  readonly state: EnsembleStorage;
  readonly watched: WatchedEnsemble;
  readonly separate?: StateSeparator;
  readonly applications?: readonly DeclaredApplication[];
  /** Name to show in the list of all ensembles. Default: the label of the connection. */
  readonly title?: string;
  /** Safeguards that apply although there is no team. */
  readonly fileGuards?: FileGuards | undefined;
  readonly log: (text: string) => void;
}

/** The services of one ensemble's dashboard. */
export type Services = Awaited<ReturnType<typeof assembleServices>>;

/** Creates all services of one ensemble's dashboard, and adds those that must be closed to `stack`. */
export async function assembleServices(options: AssembleOptions, shared: SharedServices, stack: CloseStack) {
  const { port, wallMs, aliases, isServerStarting } = shared;
  const { dataDir, state, watched, log, name = state.name, tag = null } = options;
  // A team's rights refer to the name in its file, also after other servers got separate state under a generated name.
  const audit = await ensembleAudit(shared, shared.team === null ? state.name : name, watched.label, tag);
  const may: EnsembleAuthorizer = (principal, right, path) => shared.may(principal, right, name, path);
  const hub = stack.use(new StreamHub(wallMs));
  const { moves, rules, masks } = openMasks(shared, name, tag, options);
  // A page that resumes the stream must not get changes that were read under the earlier masks.
  masks.onChange(() => hub.renew());
  const eventLog = stack.use(await EventLog.open(state.dir, wallMs));
  const sourceDeps = { hub, wallMs, port, isMasked: masks.isMasked, logged: eventLog.earlierRecords() };
  const unmasked = stack.use(await openLiveSource(watched, sourceDeps));
  const source = maskedSource(unmasked, masks.isMasked);
  const { viewModel } = source.status;
  const { clients } = source.writer;
  const connection = (): string => viewModel.label;
  const identity = { dataDir, state, connection, declaredApplications: applicationsIn(options) };
  const context = { ...identity, stack, hub, source, masks, audit, aliases, may, rules, wallMs, log };
  // Writes need the real values, for example to undo them.
  const writing = { ...context, source: unmasked };

  const notices = recordEnsemble(context, eventLog);
  const readers = openReaders(context, eventLog);
  const guard = await openGuard(writing, options, shared.locks, readers);
  const { writes, undo } = guard;
  const mayHaveMasks = shared.team !== null || options.fileGuards !== undefined;
  await moves.load({ audit, isUndone: (id) => undo.isUndone(id), wallMs }, mayHaveMasks);
  stack.defer(shared.twinMoves.add(name, { root: state.root, rules, onTwinMoved: () => masks.moved() }));
  const sessions = openSessions(context, writes, readers);
  const connectString = source.sandbox?.connectString ?? null;
  const demo = stack.use(new DemoRunner({ connectString, hub, audit, aliases, connection, wallMs }));
  const pageUrl = () => addressOf(shared);
  const backups = await openBackups(context, options, shared);
  const { alerts, ...checks } = await openHealth(
    { ...context, ...readers, demo, backups, pageUrl, isServerStarting },
    shared.team === null ? options : { ...options, alerts: shared.team.current().alerts ?? undefined },
  );
  const overview = await openOverview(context, readers, { health: checks.health, notices, eventLog });
  const history = await openHistory(context, options, readers, { sessions, eventLog, alerts }, backups);
  const jobs = await openJobs(writing, { ...guard, moves }, history, shared.comparable, readers);
  const title = ensembleTitle(context, shared, { name, title: options.title ?? watched.label, tag });
  const card = { name, title: title.current, tag: rules().tag, viewModel, wallMs, isServerStarting };
  const summary = stack.use(new EnsembleSummary({ ...readers, ...history, ...card, health: checks.health }));
  return {
    ...shared,
    ...readers,
    ...guard,
    ...history,
    ...jobs,
    name,
    browserScope: shared.team === null ? state.browserScope : teamBrowserScope(name, state.root),
    connection,
    audit,
    may,
    rules,
    masks,
    lastReaders: () => ({ ...readers, unmasked: unmasked.znodes }),
    log,
    hub,
    status: source.status,
    viewModel,
    tapLag: () => source.transactions.lag,
    clients,
    fourLetter: source.sessions.fourLetter,
    ...openClientViews(context, sessions, readers.applications),
    demo,
    backups,
    summary,
    ...checks,
    title,
    pageState: pageStateReader(context, shared, { ...jobs, ...guard, ...checks }),
    ...overview,
    shells: stack.use(
      new ShellSessions({
        ...guard,
        jobs: jobs.jobs,
        clients,
        may,
        rules,
        audit,
        connection,
        aliases,
      }),
    ),
    requests: new RequestMeter(),
    separate: options.separate ?? null,
    storage: folderMeter(dataDir),
  };
}

/** Stores what is observed of the members in the event log. */
function recordEnsemble({ stack, source }: EnsembleContext, log: EventLog): EnsembleRecorder {
  const { status } = source;
  const recorder = stack.use(new EnsembleRecorder(log));
  const record = (): void => recorder.update(status.viewModel.current);
  record();
  stack.defer(status.subscribe(record));
  return recorder;
}

function applicationsIn({ applications = [] }: AssembleOptions) {
  return applications.map(
    (each) => ({ application: declaredApplication(each), root: each.root, certainty: 'certain' }) as const,
  );
}

/** Returns a function that gives the state which a page gets when it connects. */
function pageStateReader(
  context: EnsembleContext,
  shared: SharedServices,
  { jobs, writes, health }: { jobs: JobRunner; writes: GuardedWrites; health: HealthEngine },
): () => PageState {
  const { status } = context.source;
  const fileProblems = followFileProblems(context, shared);
  return () => ({
    ensemble: { ...status.viewModel.view(), capabilities: capabilitiesOf(context.source) },
    txnBuckets: status.viewModel.txnBuckets(TXN_BUCKETS_KEPT),
    jobs: jobs.list(),
    guard: writes.safeMode.view,
    dataSources: status.dataSources(),
    fileProblems: fileProblems(),
    health: health.state,
  });
}

/** Sends pages each new notice about a stored file. Returns a function that lists those of this ensemble. */
function followFileProblems({ stack, hub, state }: EnsembleContext, { fileNotices }: SharedServices) {
  const list = () => fileNotices.shownAt(state.dir);
  stack.defer(fileNotices.follow(() => hub.publish({ kind: 'fileProblems', fileProblems: list() })));
  return list;
}

/** Creates an ensemble's rules and masks, which follow its own moves and those of its twins. */
function openMasks(
  { team, twinMoves }: SharedServices,
  name: string,
  tag: string | null,
  { state, fileGuards }: AssembleOptions,
): { moves: MoveHistory; rules: () => EnsembleRules; masks: Masks } {
  const moves = new MoveHistory(state.recordsDir, () => {
    masks.moved();
    twinMoves.announce(name);
  });
  const isMovedByTwins = twinMoves.isMovedUnder.bind(twinMoves, name);
  const read = () => ({
    ...(fileGuards ? rulesOfOneWith(fileGuards, tag, isSecret) : rulesNow(team, name, tag, isSecret)),
    laterPaths: moves.laterPaths,
    isMovedByTwins,
  });
  // A job asks several times for each znode, and only a team's rules can change.
  const fixed = team === null ? read() : null;
  const rules = () => fixed ?? read();
  const declared = () => fileGuards ?? team?.current().ensembles.find((each) => each.name === name);
  const masks: Masks = new Masks(rules, declared);
  return { moves, rules, masks };
}
