import type { DeclaredAlerts } from '@vivarium/config';
import { rulesNow } from '../auth/access/rules.ts';
import { addressOf } from '../auth/public-address.ts';
import { refuse } from '../base/faults.ts';
import type { MayHere } from '../base/principal.ts';
import { ApplicationRegistry } from '../features/applications/application-registry.ts';
import { DemoRunner } from '../features/demo/demo-runner.ts';
import { nodeReaderOf } from '../features/outline/plant/node-reader.ts';
import { Plant } from '../features/outline/plant/plant.ts';
import { RecipeReader } from '../features/recipes/recipe-reader.ts';
import { RecipeRegistry } from '../features/recipes/recipe-registry.ts';
import { type EndOf, reignEnd } from '../features/recipes/reign-end.ts';
import { EndedSessions } from '../features/sessions/ended-sessions.ts';
import { SessionRegistry, type SessionRegistryOptions } from '../features/sessions/session-registry.ts';
import { EnsembleSummary } from '../health/ensemble-summary.ts';
import { MemberNotices } from '../history/notices/member-notices.ts';
import { RequestMeter } from '../http/metrics/request-meter.ts';
import { Observation } from '../source/ensemble/observation.ts';
import type { EnsembleWatch } from '../source/ensemble/watch-ensemble.ts';
import { openSources } from '../source/sessions/open-sources.ts';
import { folderMeter } from '../storage/files/folder-use.ts';
import type { SessionAliases } from '../storage/session-aliases.ts';
import { LargestNodesList } from '../tree/largest-nodes.ts';
import { NameFinder } from '../tree/name-finder.ts';
import { pastClient } from '../tree/past-client.ts';
import { CanaryPermit } from '../writes/guard/canary-permit.ts';
import { memberActions } from '../writes/members/member-actions.ts';
import { ShellSessions } from '../writes/shell/shell-sessions.ts';
import { Identity } from '../writes/znodes/identity.ts';
import { Quotas } from '../writes/znodes/quotas.ts';
import type { Deps, Separate } from './deps.ts';
import { openOverview } from './overview.ts';
import { openRecords } from './records.ts';
import type { Shared } from './shared.ts';
import { openWriteServices, type WriteServicesOptions } from './write-services.ts';

export interface AssembleOptions
  extends Pick<
    WriteServicesOptions,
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
  const { watch, sources } = await openSources(options.watched, wallMs, port);
  const { label: connection, ensemble } = options.watched;
  const plant = new Plant(watch.hub, nodeReaderOf(watch.client, watch.reader.kindOf));
  const members = new MemberNotices(watch);
  const parts = { connection, watch, members, audit, aliases, sources, may, rules, wallMs };
  let report: ((text: string) => void) | null = null;
  const writeServices = await openWriteServices({
    ...options,
    ...parts,
    onAlone: ({ spec }, { who }, reason) => report?.(`${spec.kind} ${spec.path} by ${who}: ${reason}`),
  });
  const canary = new CanaryPermit(writeServices.writes, audit, connection);
  watch.guardCanary(() => canary.ask());
  const { clients, hub, quorumObserver } = watch;
  const { writes } = writeServices;
  const shells = new ShellSessions({ ...parts, clients, writes });
  const observation = new Observation({ hub, quorumObserver, aliases, connection: watch.connection });
  const { recipes, applications } = openRegistries(
    watch,
    observation,
    aliases,
    wallMs,
    options.watched.embedded,
  );
  const { safeMode } = writes;
  const { embedded } = options.watched;
  const sessions = openSessions({ ...parts, applications, safeMode, embedded });
  const connectString = embedded ? clients.connectString : null;
  const demo = new DemoRunner({ connectString, hub, audit, aliases, connection, wallMs });
  const { dataDir, state } = options;
  const shown = { ...parts, applications, recipes, sessions, demo, state };
  const overview = await openOverview({ ...shown, areOurs: embedded });
  const { log, tag = null, alerts = null, title = connection } = options;
  const pageUrl = () => addressOf(shared);
  const kept = { ...parts, dataDir, state, log, tag, alerts, pageUrl };
  const largest = new LargestNodesList({
    replica: watch.replica,
    counts: () => quorumObserver.counts,
    wallMs,
  });
  const records = await openRecords({ ...kept, observation, sessions, applications, writeServices, largest });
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
    ...writeServices,
    shells,
    demo,
    recipes,
    applications,
    sessions,
    quotas: new Quotas(watch.client, writeServices.writes, writeServices.undo, clients.chroot !== ''),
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
      await writeServices.close();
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

type SessionParts = Omit<SessionRegistryOptions, 'ownIds' | 'isOwn' | 'ended' | 'ownerOf'> & {
  readonly watch: EnsembleWatch;
  readonly applications: ApplicationRegistry;
};

/** Creates the list of sessions, present and past. */
function openSessions(parts: SessionParts): SessionRegistry {
  const { watch, aliases, applications, wallMs } = parts;
  const isOwn = (id: bigint) => watch.clients.hasOpened(id) || ownSessions(watch).includes(id);
  const clientOf = (alias: string) => applications.clientOf(alias);
  return new SessionRegistry({
    ...parts,
    ownIds: () => ownSessions(watch),
    isOwn,
    ended: new EndedSessions({ quorumObserver: watch.quorumObserver, aliases, isOwn, clientOf, wallMs }),
    ownerOf: async (path) => (await watch.client().exists(path))?.ephemeralOwner ?? null,
  });
}

/** Creates the services that recognise recipes (such as locks) and applications (such as Kafka) by their znodes. */
function openRegistries(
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
    const { reader } = watch.quorumObserver;
    if (reader === null) throw refuse('CONNECTIONLOSS');
    return pastClient(reader);
  };
  const background = isOurs ? recipeReader : new RecipeReader({ ...ports, client: replicaClient });
  const applications = new ApplicationRegistry({ ensemble: watch, aliasOf, wallMs });
  const recipes = new RecipeRegistry(watch.hub, recipeReader, () => applications.owned(), background);
  return { recipes, applications };
}

/** Returns the dashboard's own session ids: the one for reads and writes, and those that monitor the members. */
function ownSessions(watch: EnsembleWatch): bigint[] {
  const { session } = watch.viewModel.view().client;
  return [...(session === null ? [] : [session]), ...watch.linkSessions()].map(BigInt);
}
