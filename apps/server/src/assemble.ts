import type { DeclaredAlerts } from '@vivarium/host';
import { rulesNow } from './access/rules.ts';
import { ApplicationBook } from './applications/application-book.ts';
import type { MayHere } from './auth/may.ts';
import { addressOf } from './auth/public-address.ts';
import { DemoDesk } from './demo/demo-desk.ts';
import type { Deps, Separate } from './deps.ts';
import { type DeskOptions, openDesk } from './desk.ts';
import { memberActions } from './ensemble/member-actions.ts';
import { Observation } from './ensemble/observation.ts';
import type { EnsembleWatch } from './ensemble/watch-ensemble.ts';
import { EnsembleSummary } from './ensembles/ensemble-summary.ts';
import { refuse } from './faults.ts';
import { folderMeter } from './files/folder-use.ts';
import { CanaryPermit } from './guard/canary-permit.ts';
import { RequestMeter } from './metrics/request-meter.ts';
import { MemberNotices } from './notices/member-notices.ts';
import { openOverview } from './overview.ts';
import { pastClient } from './past/past-client.ts';
import { Plant } from './plant/plant.ts';
import { soilOf } from './plant/soil.ts';
import { RecipeBook } from './recipes/recipe-book.ts';
import { RecipeReader } from './recipes/recipe-reader.ts';
import { type EndOf, reignEnd } from './recipes/reign-end.ts';
import { openRecords } from './records.ts';
import { EndedSessions } from './sessions/ended-sessions.ts';
import { openSources } from './sessions/open-sources.ts';
import type { SessionAliases } from './sessions/session-aliases.ts';
import { SessionBook, type SessionBookOptions } from './sessions/session-book.ts';
import type { Shared } from './shared.ts';
import { ShellSessions } from './shell/shell-sessions.ts';
import { Identity } from './znodes/identity.ts';
import { LargestNodesList } from './znodes/largest-nodes.ts';
import { NameFinder } from './znodes/name-finder.ts';
import { Quotas } from './znodes/quotas.ts';

export interface AssembleOptions
  extends Pick<
    DeskOptions,
    'dataDir' | 'state' | 'describe' | 'watched' | 'safeMode' | 'protectedPrefixes' | 'log'
  > {
  /** Name of the ensemble in URLs. Default: `state.name`. */
  readonly name?: string;
  readonly separate?: Separate;
  /** Alert settings from a configuration file. If missing, the default rules apply and no notifications are sent. */
  readonly alerts?: DeclaredAlerts;
  /** Name to show in the list of all ensembles. Default: the label of the connection. */
  readonly title?: string;
  /** Label such as PROD or STAGING, from the ensemble's configuration file. */
  readonly tag?: string;
}

/** The services of one ensemble's dashboard, wired together, and a function that closes them. */
export interface Assembled {
  readonly deps: Deps;
  close(): Promise<void>;
}

/** Creates all parts of the dashboard of one ensemble. */
export async function assemble(options: AssembleOptions, shared: Shared): Promise<Assembled> {
  const { port, wallMs, audit, aliases } = shared;
  const { name = options.state.name } = options;
  const may: MayHere = (principal, right, path) => shared.may(principal, right, name, path);
  const rules = () => rulesNow(shared.team, name, options.tag ?? null);
  const { watch, sources } = openSources(options.watched, wallMs, port);
  const { label: connection, ensemble } = options.watched;
  const plant = new Plant(watch.hub, soilOf(watch.client, watch.reader.kindOf));
  const members = new MemberNotices(watch);
  const parts = { connection, watch, members, audit, aliases, sources, may, rules, wallMs };
  let report: ((text: string) => void) | null = null;
  const desk = await openDesk({
    ...options,
    ...parts,
    onAlone: ({ spec }, { who }, reason) => report?.(`${spec.kind} ${spec.path} by ${who}: ${reason}`),
  });
  const canary = new CanaryPermit(desk.writes, audit, connection);
  watch.guardCanary(() => canary.ask());
  const { clients, hub, inside } = watch;
  const { writes } = desk;
  const shells = new ShellSessions({ ...parts, clients, writes });
  const observation = new Observation({ hub, inside, aliases, connection: watch.connection });
  const { recipes, applications } = openBooks(watch, observation, aliases, wallMs, options.watched.embedded);
  const { safeMode } = writes;
  const { embedded } = options.watched;
  const sessions = openSessions({ ...parts, applications, safeMode, embedded });
  const connectString = embedded ? clients.connectString : null;
  const demo = new DemoDesk({ connectString, hub, audit, aliases, connection, wallMs });
  const { dataDir, state } = options;
  const shown = { ...parts, applications, recipes, sessions, demo, state };
  const overview = await openOverview({ ...shown, areOurs: embedded });
  const { log, tag = null, alerts = null, title = connection } = options;
  const pageUrl = () => addressOf(shared);
  const kept = { ...parts, dataDir, state, log, tag, alerts, pageUrl };
  const largest = new LargestNodesList({ replica: watch.replica, counts: () => inside.counts, wallMs });
  const records = await openRecords({ ...kept, observation, sessions, applications, desk, largest });
  const summed = { ...records, watch, applications, wallMs };
  const summary = new EnsembleSummary({ ...summed, name, title, tag });
  report = (about) => records.alerts.report('no-approval', about);
  const deps: Deps = {
    ...shared,
    may,
    rules,
    name,
    summary,
    hub: watch.hub,
    requests: new RequestMeter(),
    reader: watch.reader,
    largest,
    names: new NameFinder({ client: watch.client, replica: watch.replica, wallMs }),
    plant,
    overview,
    records,
    ...desk,
    shells,
    demo,
    recipes,
    applications,
    sessions,
    quotas: new Quotas(watch.client, desk.writes, desk.undo, clients.chroot !== ''),
    identity: new Identity({ client: watch.client, clients, audit, connection }),
    words: sources.words,
    observation,
    ensemble: {
      ...memberActions({ ensemble, watch, writes, audit, connection }),
      switchCanary: canary.switchOf(watch),
    },
    clients,
    connection,
    separate: options.separate ?? null,
    storage: folderMeter(dataDir),
    log: options.log,
  };
  return {
    deps,
    async close() {
      await demo.close();
      await shells.close();
      summary.close();
      await records.close();
      await desk.close();
      plant.close();
      await overview.close();
      recipes.close();
      applications.close();
      observation.close();
      await watch.close();
      await canary.end();
    },
  };
}

type SessionParts = Omit<SessionBookOptions, 'ownIds' | 'isOwn' | 'ended' | 'ownerOf'> & {
  readonly watch: EnsembleWatch;
  readonly applications: ApplicationBook;
};

/** Creates the list of sessions, present and past. */
function openSessions(parts: SessionParts): SessionBook {
  const { watch, aliases, applications, wallMs } = parts;
  const isOwn = (id: bigint) => watch.clients.hasOpened(id) || ownSessions(watch).includes(id);
  const clientOf = (alias: string) => applications.clientOf(alias);
  return new SessionBook({
    ...parts,
    ownIds: () => ownSessions(watch),
    isOwn,
    ended: new EndedSessions({ inside: watch.inside, aliases, isOwn, clientOf, wallMs }),
    ownerOf: async (path) => (await watch.client().exists(path))?.ephemeralOwner ?? null,
  });
}

/** Creates the services that recognise recipes (such as locks) and applications (such as Kafka) by their znodes. */
function openBooks(
  watch: EnsembleWatch,
  observation: Observation,
  aliases: SessionAliases,
  wallMs: () => number,
  isOurs: boolean,
) {
  const endOf: EndOf = (reigned) => reignEnd(reigned, observation.latest());
  const aliasOf = (owner: bigint) => aliases.of(owner);
  const ports = { replica: watch.replica, aliasOf, wallMs, endOf };
  const recipeReader = new RecipeReader({ ...ports, client: watch.client });
  const replicaClient = () => {
    const { reader } = watch.inside;
    if (reader === null) throw refuse('CONNECTIONLOSS');
    return pastClient(reader);
  };
  const background = isOurs ? recipeReader : new RecipeReader({ ...ports, client: replicaClient });
  const applications = new ApplicationBook({ ensemble: watch, aliasOf, wallMs });
  const recipes = new RecipeBook(watch.hub, recipeReader, () => applications.owned(), background);
  return { recipes, applications };
}

/** Returns the dashboard's own session ids: the one for reads and writes, and those that monitor the members. */
function ownSessions(watch: EnsembleWatch): bigint[] {
  const { session } = watch.picture.view().client;
  return [...(session === null ? [] : [session]), ...watch.linkSessions()].map(BigInt);
}
