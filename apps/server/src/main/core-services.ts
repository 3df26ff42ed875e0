import { declaredApplication, isSecret } from '@vivarium/applications';
import type { DeclaredApplication } from '@vivarium/config';
import type { PlainConnection } from '@vivarium/contract';
import type { CloseStack } from '@vivarium/platform';
import { Masks } from '../auth/access/masks.ts';
import { type EnsembleRules, rulesNow, rulesOfOneWith } from '../auth/access/rules.ts';
import type { EnsembleAuthorizer } from '../base/principal.ts';
import type { StateSeparator } from '../connections/connection-host.ts';
import { EventLog } from '../history/activity/store/event-log.ts';
import type { FileGuards } from '../source/connection/connected-ensemble.ts';
import type { WatchedEnsemble } from '../source/ensemble/settings/watched-ensemble.ts';
import { openLiveSource } from '../source/live-source.ts';
import { maskedSource } from '../source/masked-source.ts';
import { folderMeter } from '../storage/files/folder-use.ts';
import { type EnsembleStorage, teamBrowserScope } from '../storage/state/ensemble-state.ts';
import { StreamHub } from '../stream/hub.ts';
import { MoveHistory } from '../writes/jobs/moves.ts';
import { ensembleAudit } from './ensemble-audit.ts';
import { openClientViews, openReaders, openSessions } from './read-services.ts';
import type { SharedServices } from './shared.ts';
import { openGuard, type WriteServiceOptions } from './write-services.ts';

export interface CoreOptions extends WriteServiceOptions {
  readonly dataDir: string;
  readonly state: EnsembleStorage;
  readonly watched: WatchedEnsemble;
  readonly separate?: StateSeparator;
  readonly applications?: readonly DeclaredApplication[];
  /** Name to show in the list of all ensembles. Default: the label of the connection. */
  readonly title?: string;
  /** Safeguards that apply although there is no team. */
  readonly fileGuards?: FileGuards | undefined;
  readonly tag?: string | undefined;
  /** See `ServedConnection.declaredSettings`. */
  readonly declaredSettings?: readonly string[];
  readonly plainConnection?: PlainConnection | undefined;
  readonly log: (text: string) => void;
}

export type Core = Awaited<ReturnType<typeof openCore>>;

/** Creates the services that every route needs: the connection, the readers of the tree, and the write guard. */
export async function openCore(options: CoreOptions, shared: SharedServices, stack: CloseStack) {
  const { port, wallMs, aliases } = shared;
  const { dataDir, state, watched, log, name = state.name, tag = null } = options;
  // A team's rights refer to the name in its file, also after other servers got separate state under a generated name.
  const audit = await ensembleAudit(shared, shared.team === null ? state.name : name, watched.label, tag);
  const may: EnsembleAuthorizer = (principal, right, path) => shared.may(principal, right, name, path);
  const hub = stack.use(new StreamHub(wallMs));
  const { moves, rules, masks } = openMasks(shared, name, tag, options);
  // A page that resumes the stream must not get changes that were read under the earlier masks.
  masks.onChange(() => hub.renew());
  const eventLog = stack.use(await EventLog.open(state.dir, wallMs));
  const sourceDeps = { hub, wallMs, port, isMasked: masks.hasMask, logged: eventLog.earlierRecords() };
  const unmasked = stack.use(await openLiveSource(watched, sourceDeps));
  const source = maskedSource(unmasked, masks.hasMask);
  const { viewModel } = source.status;
  const connection = (): string => viewModel.label;
  const identity = { dataDir, state, connection, declaredApplications: applicationsIn(options) };
  const context = { ...identity, stack, hub, source, masks, audit, aliases, may, rules, wallMs, log };
  // Writes need the real values, for example to undo them.
  const writing = { ...context, source: unmasked };

  const readers = openReaders(context, eventLog);
  const guard = await openGuard(writing, options, shared.locks, readers);
  const { undo } = guard;
  const mayHaveMasks = shared.team !== null || options.fileGuards !== undefined;
  await moves.load({ audit, isUndone: (id) => undo.isUndone(id), wallMs }, mayHaveMasks);
  stack.defer(shared.twinMoves.add(name, { root: state.root, rules, onTwinMoved: () => masks.moved() }));
  const deps = {
    ...shared,
    ...readers,
    ...guard,
    name,
    browserScope: shared.team === null ? state.browserScope : teamBrowserScope(name, state.root),
    connection,
    audit,
    may,
    rules,
    masks,
    moves,
    lastReaders: () => ({ ...readers, unmasked: unmasked.znodes }),
    log,
    hub,
    status: source.status,
    viewModel,
    tapLag: () => source.transactions.lag,
    clients: source.writer.clients,
    fourLetter: source.sessions.fourLetter,
    ...openClientViews(context, openSessions(context, guard.writes, readers), readers.applications),
    declaredSettings: options.declaredSettings ?? [],
    plainConnection: options.plainConnection,
    separate: options.separate ?? null,
    storage: folderMeter(dataDir),
  };
  return { shared, context, writing, eventLog, readers, deps };
}

function applicationsIn({ applications = [] }: CoreOptions) {
  return applications.map(
    (each) => ({ application: declaredApplication(each), root: each.root, certainty: 'certain' }) as const,
  );
}

/** Creates an ensemble's rules and masks, which follow its own moves and those of its twins. */
function openMasks(
  { team, twinMoves }: SharedServices,
  name: string,
  tag: string | null,
  { state, fileGuards }: CoreOptions,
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
