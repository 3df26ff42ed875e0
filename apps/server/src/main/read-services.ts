import type { RecipeView } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { repeat } from '@vivarium/observe';
import { servesClients } from '@vivarium/timeline';
import { ApplicationRegistry } from '../features/applications/application-registry.ts';
import { LoadMeter } from '../features/load/load-meter.ts';
import { openOutline } from '../features/outline/open-outline.ts';
import { RecipeReader } from '../features/recipes/recipe-reader.ts';
import { RecipeRegistry } from '../features/recipes/recipe-registry.ts';
import { explainLosses } from '../features/recipes/reign-end.ts';
import { rolesOf } from '../features/sessions/session-groups.ts';
import { SessionPages } from '../features/sessions/session-pages.ts';
import { SessionRegistry } from '../features/sessions/session-registry.ts';
import { TreeOwners } from '../features/sessions/tree-owners.ts';
import type { HealthEngine } from '../health/engine/engine.ts';
import { hasStartedSince } from '../health/facts/status.ts';
import type { EnsembleRecorder } from '../history/activity/record/ensemble-recorder.ts';
import type { EventLog } from '../history/activity/store/event-log.ts';
import { sessionEndStore } from '../history/activity/store/session-end-store.ts';
import { actionNotice } from '../history/notices/action-notice.ts';
import { NoticeRecorder } from '../history/notices/notices.ts';
import { TxnHistoryReader } from '../source/ensemble/txns/txn-history.ts';
import { SessionEnds } from '../source/sessions/session-ends.ts';
import type { TreeIndex } from '../tree/index/tree-index.ts';
import { LargestNodesList } from '../tree/largest-nodes.ts';
import { ListingCache } from '../tree/listing/listings.ts';
import { NameFinder } from '../tree/name-finder.ts';
import { NameListing } from '../tree/name-listing.ts';
import { unlessMissing } from '../tree/tree-reader.ts';
import type { GuardedWrites } from '../writes/guard/guarded-writes.ts';
import type { EnsembleContext } from './context.ts';
import { openIndex } from './open-index.ts';

export type Readers = ReturnType<typeof openReaders>;

/** Creates the services that read the tree, and recognise recipes (such as locks) and applications (such as Kafka). */
export function openReaders(context: EnsembleContext, eventLog: EventLog) {
  const { stack, hub, source, state, masks, aliases, wallMs, declaredApplications: declared } = context;
  const { znodes, transactions, status } = source;
  const { tree } = source.writer;
  const replica = () => transactions.replica();
  const index = openIndex(context);
  const observation = new TxnHistoryReader({
    transactions,
    aliases,
    isMasked: masks.past.hadMask,
    catchUp: () => znodes.currentReplica(),
  });
  const sessionEnds = openSessionEnds(context, eventLog);
  const { endOf, departureOf } = explainLosses(sessionEnds, aliases, () => observation.latest());
  const aliasOf = (owner: bigint) => aliases.of(owner);
  const applications = stack.use(
    new ApplicationRegistry({
      index,
      live: {
        dir: state.dir,
        isConnected: () => status.viewModel.view().client.state === 'connected',
      },
      declared,
      masks,
      aliasOf,
      wallMs,
    }),
  );
  const reader = new RecipeReader({ aliasOf, wallMs, endOf });
  const { isCheapToQuery } = status;
  const owned = () => applications.owned();
  const recipes = stack.use(new RecipeRegistry({ hub, index, reader, tree, replica, isCheapToQuery, owned }));
  source.writer.onSize((path, dataLength) => recipes.noteSize(path, dataLength));
  const listings = openListings(context);
  masks.onChange((isAffected) => {
    applications.forgetValues();
    recipes.forgetValues(isAffected);
  });
  return {
    index,
    reader: znodes,
    listings,
    observation,
    sessionEnds,
    missedElections: () => eventLog.missedElections,
    loggedCoverage: () => eventLog.coverage,
    departureOf,
    applications,
    recipes,
    names: new NameFinder(openNameListing(context, index), replica),
    largest: new LargestNodesList({ replica, counts: () => transactions.counts, wallMs }),
  };
}

function openSessionEnds({ stack, source, wallMs }: EnsembleContext, eventLog: EventLog): SessionEnds {
  const ends = new SessionEnds(source, sessionEndStore(eventLog), wallMs);
  stack.defer(() => ends.close());
  stack.defer(repeat(1_000, () => ends.step()));
  return ends;
}

function openNameListing({ stack, hub }: EnsembleContext, index: TreeIndex): NameListing {
  const listing = new NameListing(index);
  stack.defer(
    hub.followEach((change) => {
      if (change.kind === 'znode' && (change.change === 'created' || change.change === 'deleted'))
        listing.note(change.path, change.change === 'created');
    }),
  );
  return listing;
}

/** Creates the listings behind the tables of children, and tells the pages when theirs are outdated. */
function openListings({ stack, hub, source, masks, wallMs }: EnsembleContext): ListingCache {
  const isShown = (path: string): boolean => hub.isFocused(path);
  const listings = new ListingCache({
    tree: source.writer.tree,
    replica: () => source.transactions.replica(),
    isMasked: masks.hadMask,
    wallMs,
    live: {
      seesAll: () => source.status.viewModel.view().watchKind !== 'watches on what is open',
      currentReplica: () => source.znodes.currentReplica(),
      isShown,
      onOutdated(path) {
        if (isShown(path) && hub.isSeen(path)) hub.publish({ kind: 'listing', path });
      },
    },
  });
  stack.defer(hub.followEach((change, zxid) => listings.note(change, zxid)));
  masks.past.onChange(() => listings.forgetValues());
  return stack.use(listings);
}

function isOwnIn({ writer, status }: EnsembleContext['source']): (id: bigint) => boolean {
  return (id) => writer.clients.hasOpened(id) || status.ownSessions().includes(id);
}

/** Creates what the pages about clients need: the paged list of sessions, and the measurement of their load. */
export function openClientViews(
  { stack, source, aliases, wallMs }: EnsembleContext,
  sessions: SessionRegistry,
  applications: ApplicationRegistry,
) {
  const { nameOf } = source.status.viewModel;
  return {
    sessions,
    sessionPages: new SessionPages({
      sessions,
      roles: () => rolesOf(applications.latestClients(), (session) => aliases.of(session)),
      nameOf,
      hasServedSince: (id, atMs) =>
        source.status.viewModel
          .view()
          .members.some((each) => each.id === id && servesClients(each) && !hasStartedSince(each, atMs)),
      wallMs,
    }),
    load: stack.use(new LoadMeter({ source, aliases, isOwn: isOwnIn(source), wallMs })),
  };
}

/** Creates the list of sessions, present and past. */
export function openSessions(
  { source, aliases, audit, connection, wallMs }: EnsembleContext,
  { safeMode }: GuardedWrites,
  { index, applications, sessionEnds }: Readers,
): SessionRegistry {
  const { status, writer, closeSession } = source;
  const isOwn = isOwnIn(source);
  const clientOf = (alias: string) => applications.clientOf(alias);
  const registered = () =>
    applications.latestClients().map(({ path, session }) => [path, BigInt.asUintN(64, session)] as const);
  const isConnected = () => status.viewModel.view().client.state === 'connected';
  return new SessionRegistry({
    owners: new TreeOwners({ index, registered, isConnected, wallMs }),
    sources: source.sessions,
    ownIds: status.ownSessions,
    isOwn,
    ended: { sessionEnds, aliases, clientOf, wallMs },
    ownerOf: async (path) => unlessMissing(await writer.tree.stat(path))?.ephemeralOwner ?? null,
    closeSession,
    safeMode,
    aliases,
    audit,
    connection,
    wallMs,
  });
}

/**
 * Creates what only the Overview shows: the outline of the tree, and important events. Returns the function
 * to call when a page starts to show them, and one for when a browser asks for that page.
 */
export async function openOverview(
  { stack, hub, source, masks, state, audit, wallMs }: EnsembleContext,
  { index, applications, recipes, departureOf }: Readers,
  {
    health,
    notices: members,
    eventLog: log,
  }: { health: HealthEngine; notices: EnsembleRecorder; eventLog: EventLog },
): Promise<{ onOverviewAsked: () => void; onOverviewOpened: () => void }> {
  const outline = stack.use(openOutline(hub, source, index, applications, recipes, wallMs));
  // Skip configuration znodes of a recognised application such as Solr, because they change constantly. The state of a
  // Solr collection is one example.
  const isNoted = ({ path, facts }: RecipeView): boolean =>
    facts.kind !== 'configuration' || !applications.lastOwned.some((root) => isWithin(path, root));
  const noted = () => recipes.latestBelow('/').filter(isNoted);
  const { masksBelow } = masks;
  const notices = stack.use(
    await NoticeRecorder.open({ hub, members, log, dir: state.dir, recipes: noted, masksBelow, departureOf }),
  );
  masks.onChange(() => {
    outline.forgetValues();
    health.forgetValues();
  });
  stack.defer(audit.listen((action) => notices.add(actionNotice(action, source.status.viewModel.nameOf))));
  const onOverviewOpened = (): void => {
    outline.refresh();
    health.refresh();
    notices.refresh();
  };
  return { onOverviewAsked: () => outline.prepare(), onOverviewOpened };
}
