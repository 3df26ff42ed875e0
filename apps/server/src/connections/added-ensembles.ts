import { ConfigError, type DeclaredBackups, isProdTag } from '@vivarium/config';
import type {
  AddEnsembleBody,
  AddEnsembleResult,
  EditEnsembleBody,
  LeftBackups,
  SavedConnection,
  SwitchEnsembleBody,
} from '@vivarium/contract';
import { NO_BACKUPS } from '../backups/backup-settings.ts';
import { adoptBackups, backupsDirIn, carrySchedule, describeBackups } from '../backups/connection-backups.ts';
import { apiError } from '../base/faults.ts';
import { SerialQueue } from '../base/serial-queue.ts';
import { type ConnectedEnsemble, declaredEnsemble } from '../source/connection/connected-ensemble.ts';
import type { EnsembleClients } from '../source/connection/ensemble-clients.ts';
import { isTunnelFailure } from '../source/tunnels/faults.ts';
import { kubeChoices } from '../source/tunnels/kube-choices.ts';
import { kubeLogins } from '../source/tunnels/kube-logins.ts';
import type { TunnelCaller } from '../source/tunnels/tunnels.ts';
import type { SharedList } from '../storage/files/shared-list.ts';
import { readableName } from '../storage/state/ensemble-state.ts';
import { KnownEnsembles } from '../storage/state/known-ensembles.ts';
import { leadsToTreeOf, nameConnection, type OpenedState, twinFolders } from '../storage/state/open-state.ts';
import type { TreeObservation } from '../storage/state/tree-facts.ts';
import { connectsAlike, defaultTitle, newRecipients, readForm, withSavedSecrets } from './connection-form.ts';
import type { ConnectionHost, HostOutput } from './connection-host.ts';
import { connectionYaml } from './connection-yaml.ts';
import { FormMistake } from './form-mistake.ts';
import { describePasted } from './pasted-text.ts';
import { describeStored, savedFile, savedIn } from './read-saved.ts';
import {
  type ConnectionSettings,
  recordsNameOf,
  type StoredConnection,
  storageOf,
  type storedConnection,
  withoutSecrets,
} from './stored-connection.ts';
import { tryConnection } from './try-connection.ts';

/** Retry interval for a dashboard that cannot start, ms. One whose servers do not answer starts, and reconnects itself. */
const RETRY_MS = 30_000;

interface SavedIdentity {
  readonly name: string;
  readonly tag: string | null;
  /** Whether users type the title to unlock, because they did not choose the name. */
  readonly isKnownByTitle: boolean;
}

/** The connections that the user made on the page of `vivarium up`. Keeps their dashboards in line with their file. */
export class AddedEnsembles {
  readonly #server: ConnectionHost;
  readonly #page: HostOutput;
  readonly #file: SharedList<typeof storedConnection>;
  readonly #queue = new SerialQueue();
  /** Names of the dashboards that run. */
  readonly #opened = new Set<string>();
  /** Why a dashboard cannot start, by name. */
  readonly #faults = new Map<string, string>();
  /** Names of the ensembles of the command line, which have priority. */
  #given: readonly string[] = [];
  /** The tags with which ensembles of the command line are locked, by the names of their records. */
  readonly #givenTags = new Map<string, string>();
  /** The tags with which the dashboards were opened, by name. */
  readonly #openedTags = new Map<string, string | null>();
  /** Names of the records whose twins may be incomplete, because their servers did not respond. */
  readonly #uncompared = new Set<string>();
  /** Dashboards start in parallel, and two of one tree must not move the same backups. */
  readonly #adoptions = new SerialQueue();
  /** The records that the command line has opened. */
  #givenRecordsDir: string | null = null;
  #retrying: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(server: ConnectionHost, page: HostOutput) {
    this.#server = server;
    this.#page = page;
    this.#file = savedFile(page.dataDir);
  }

  /** Opens all saved connections, whether their servers answer or not. */
  start(): Promise<void> {
    this.#given = this.#server.ensembles.map(({ name }) => name);
    for (const { name, title } of this.#entries)
      if (this.#given.includes(name))
        this.#page.print(`The command line overrides the saved connection "${title}" for this run`);
    this.#retrying = setInterval(() => void this.#openMissing(), RETRY_MS).unref();
    return this.#openMissing();
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.#queue.run(async () => clearInterval(this.#retrying));
  }

  get names(): string[] {
    return this.#entries.map(({ name }) => name);
  }

  /** The ensembles of the command line, and then the saved ones. Empty until `start`. */
  get order(): string[] {
    return this.#retrying === undefined ? [] : [...this.#given, ...this.names];
  }

  isDisconnected(name: string): boolean {
    return (
      !this.#given.includes(name) && this.#entries.some((each) => each.name === name && each.isDisconnected)
    );
  }

  /** Returns `StoredConnection.storedAs` of the connection with this name. */
  storedAs(name: string | undefined): string | undefined {
    return this.#entries.find((each) => each.name === name)?.storedAs;
  }

  /**
   * Returns the address and the saved settings of the ensemble with this state, also if the command line opens it.
   * A PROD tag of any connection to the ensemble replaces a tag that does not lock.
   */
  async identityOf({ state, twins = [] }: OpenedState, external: ConnectedEnsemble): Promise<SavedIdentity> {
    const isNamed = external.name !== undefined;
    const entries = this.#entries;
    const namesake = entries.find(({ name }) => name === state.name);
    const owner = entries.find((each) => recordsNameOf(each) === state.name);
    const saved = owner ?? (isNamed ? namesake : undefined);
    const isGiven = this.#retrying === undefined;
    if (isGiven && external.tag && isProdTag(external.tag) && external.safeMode === undefined)
      this.#givenTags.set(state.name, external.tag);
    const found = this.#prodTags.size === 0 ? [] : await this.#findTwins(state.name, external.clients);
    // A shared address alone does not make twins of saved connections, because forwarded ports are used again.
    const alike = isNamed && owner !== undefined ? found : [...twins, ...found];
    const tag = this.#tagOf(state.name, external.tag ?? saved?.tag ?? null, alike);
    // The records of a removed connection must not take the address of its successor.
    const name = saved?.name ?? (namesake === undefined ? state.name : this.#freeName(state.name));
    this.#openedTags.set(name, tag);
    return { name, tag, isKnownByTitle: saved?.storedAs !== undefined };
  }

  /** Like `#takeEarlierBackups`, for the connection of the command line, whose records then count as used. */
  prepareGiven(opened: OpenedState, declared: DeclaredBackups | undefined): Promise<void> {
    this.#givenRecordsDir = opened.state.recordsDir;
    return this.#takeEarlierBackups(opened, declared);
  }

  /**
   * Gives a connection the backups that were made of its tree with records that no connection uses any more. Call it
   * before its dashboard starts. A failure is printed, and leaves the other backups where they are.
   */
  async #takeEarlierBackups(
    { state, known }: OpenedState,
    declared: DeclaredBackups = NO_BACKUPS,
  ): Promise<void> {
    const { dataDir, print } = this.#page;
    try {
      const used = [
        this.#givenRecordsDir,
        ...this.#entries.map((each) => storageOf(each, dataDir).recordsDir),
      ];
      const unused = known
        .otherStatesOf(state)
        .map(({ recordsDir }) => recordsDir)
        .filter((dir) => !used.includes(dir));
      const count = await this.#adoptions.run(() =>
        adoptBackups(state.recordsDir, unused, declared, Date.now()),
      );
      if (count > 0)
        print(`Earlier backups of this tree were moved to ${backupsDirIn(state.recordsDir)}: ${count}`);
    } catch (error) {
      print(
        `Warning: earlier backups could not be moved to ${backupsDirIn(state.recordsDir)}: ${(error as Error).message}`,
      );
    }
  }

  /** The tags that lock, by the names of their connections' records. */
  get #prodTags(): Map<string, string> {
    const tags = new Map(this.#givenTags);
    for (const each of this.#entries)
      if (each.tag !== null && isProdTag(each.tag)) tags.set(recordsNameOf(each), each.tag);
    return tags;
  }

  /** Returns `own`, unless only the tag of a twin locks the connection with these records. */
  #tagOf(records: string, own: string | null, found: readonly string[] = []): string | null {
    if (isProdTag(own)) return own;
    const stored = this.#entries.flatMap(({ twins = [], ...each }) => {
      if (recordsNameOf(each) === records) return twins;
      return twins.includes(records) ? recordsNameOf(each) : [];
    });
    const tags = this.#prodTags;
    return [records, ...found, ...stored].map((name) => tags.get(name)).find(Boolean) ?? own;
  }

  /** Returns the records of the other connections to an ensemble, and adds them to its saved connection. */
  async #findTwins(records: string, clients: EnsembleClients): Promise<string[]> {
    const { names, isComplete } = await twinFolders(this.#page.dataDir, records, clients.below(''));
    if (isComplete) this.#uncompared.delete(records);
    else this.#uncompared.add(records);
    const saved = this.#entries.find((each) => recordsNameOf(each) === records);
    const twins = [...new Set([...(saved?.twins ?? []), ...names])];
    if (saved !== undefined && twins.length > (saved.twins?.length ?? 0))
      await this.#store({ ...saved, twins }, saved);
    return twins;
  }

  /** Restarts the dashboards that have gained or lost the lock of a twin. */
  async #followTags(): Promise<void> {
    const outdated = this.#entries.filter(
      (each) =>
        this.#opened.has(each.name) &&
        this.#openedTags.get(each.name) !== this.#tagOf(recordsNameOf(each), each.tag),
    );
    await Promise.all(outdated.map((each) => this.#apply(each, 'unattended')));
  }

  list(): Promise<SavedConnection[]> {
    return Promise.all(
      this.#entries.map(async (stored) => ({
        ...withoutSecrets(stored),
        status: this.#statusOf(stored),
        yaml: await connectionYaml(stored, this.#page.dataDir),
      })),
    );
  }

  readonly describe = describePasted;
  readonly kubeChoices = kubeChoices;
  readonly kubeLogins: typeof kubeLogins = kubeLogins;

  add(form: AddEnsembleBody): Promise<AddEnsembleResult> {
    return this.#queue.run(async () => this.#tryAndSave(await readForm(form), null)).catch(asMistake);
  }

  edit(form: EditEnsembleBody): Promise<AddEnsembleResult> {
    return this.#queue.run(() => this.#edit(form)).catch(asMistake);
  }

  /** Turns the connection or one of its options on or off. */
  switch({ name, part, isOn }: SwitchEnsembleBody): Promise<void> {
    return this.#queue.run(async () => {
      const saved = this.#find(name);
      const change =
        part === 'connection' ? { isDisconnected: !isOn } : { options: { ...saved.options, [part]: isOn } };
      await this.#save({ ...saved, ...change }, saved);
    });
  }

  /** Closes a connection and deletes its settings. The ensemble's records stay in the data folder. */
  remove(name: string): Promise<void> {
    return this.#queue.run(async () => {
      this.#find(name);
      await this.#file.change((entries) => entries.filter((each) => each.name !== name));
      await this.#stop(name);
      await this.#followTags();
    });
  }

  async #edit({
    name,
    keep,
    trusted = [],
    isOtherTreeConfirmed,
    ...form
  }: EditEnsembleBody): Promise<AddEnsembleResult> {
    const saved = this.#find(name);
    // The old address must not remain the title of other servers.
    const title = form.title === defaultTitle(saved) ? '' : form.title;
    const typed = await readForm({ ...form, title });
    const addresses = newRecipients(typed, saved, keep);
    if (addresses.some((address) => !trusted.includes(address)))
      return { name: null, hosts: [], refusal: { kind: 'untrusted', addresses } };
    const settings = withSavedSecrets(typed, saved, keep);
    if (!connectsAlike(settings, saved)) return this.#tryAndSave(settings, saved, isOtherTreeConfirmed);
    await this.#save({ ...saved, ...settings }, saved);
    return { name, hosts: [] };
  }

  async #tryAndSave(
    settings: ConnectionSettings,
    saved: StoredConnection | null,
    isOtherTreeConfirmed = false,
  ): Promise<AddEnsembleResult> {
    const { clients, ...result } = await tryConnection(settings, [this.#server.port]);
    if (clients === null) return { name: null, ...result };
    const backups = saved === null || isOtherTreeConfirmed ? null : await this.#backupsLeft(saved, clients);
    if (backups !== null) return { name: null, hosts: [], refusal: { kind: 'otherTree', backups } };
    const [current, free] = [saved && recordsNameOf(saved), this.#freeName(settings.title)];
    const storedAs = await nameConnection({ ...this.#page, log: this.#page.print }, clients, current, free);
    const name = saved !== null && storedAs === current ? saved.name : free;
    const former = saved === null || saved.name === name ? {} : { formerName: saved.name };
    // Compare now, because the servers may be unreachable when one of the connections gets the tag PROD.
    const twins = await this.#findTwins(storedAs, clients);
    const next = { ...settings, name, storedAs, twins, ...former };
    if (saved !== null) await this.#carrySchedule(saved, next);
    await this.#save(next, saved);
    return { name, ...result };
  }

  /** Returns the schedule and the backups of a connection, if it has any and `clients` lead to another tree. */
  async #backupsLeft(saved: StoredConnection, clients: EnsembleClients): Promise<LeftBackups | null> {
    const { dataDir, print } = this.#page;
    const { name, root, recordsDir } = storageOf(saved, dataDir);
    const backups = await describeBackups(recordsDir);
    if (backups === null || root !== (clients.chroot || '/')) return backups;
    return (await leadsToTreeOf({ dataDir, log: print }, clients, name)) ? null : backups;
  }

  #carrySchedule(from: StoredConnection, to: StoredConnection): Promise<void> {
    const { dataDir } = this.#page;
    return carrySchedule(storageOf(from, dataDir).recordsDir, storageOf(to, dataDir).recordsDir, Date.now());
  }

  async #save(next: StoredConnection, saved: StoredConnection | null): Promise<void> {
    await this.#store(next, saved);
    await this.#apply(next, 'page');
    await this.#followTags();
  }

  #store(next: StoredConnection, saved: StoredConnection | null): Promise<void> {
    return this.#file.change((entries) =>
      saved === null ? [...entries, next] : entries.map((each) => (each.name === saved.name ? next : each)),
    );
  }

  #openMissing(): Promise<void> {
    return this.#queue.run(async () => {
      const missing = this.#entries.filter(({ name }) => !this.#opened.has(name));
      // Open them in parallel, because an unreachable ensemble takes seconds.
      await Promise.all(missing.map((each) => this.#apply(each, 'unattended')));
      for (const each of this.#entries) {
        const clients = this.#server.ensembles.find(({ name }) => name === each.name)?.deps.clients;
        const isDue = this.#uncompared.has(recordsNameOf(each)) && this.#statusOf(each).kind === 'connected';
        if (!isDue || clients === undefined) continue;
        await this.#findTwins(recordsNameOf(each), clients).catch((error: Error) =>
          this.#page.log(`${each.title} could not be compared with the other connections: ${error.message}`),
        );
      }
      await this.#followTags();
    });
  }

  /** Starts, restarts or stops the dashboard of a connection. A failure becomes its status. */
  async #apply(stored: StoredConnection, caller: TunnelCaller): Promise<void> {
    const { name, formerName, title, isDisconnected = false } = stored;
    if (this.#isClosed || this.#given.includes(name)) return;
    this.#server.setFailed(name, false);
    try {
      await (isDisconnected ? this.#stop(name) : this.#open(stored, caller));
      this.#faults.delete(name);
    } catch (error) {
      const { message } = error as Error;
      if (this.#faults.get(name) !== message) this.#page.print(`${title} cannot be opened: ${message}`);
      this.#faults.set(name, message);
      this.#server.setFailed(name, true);
      await this.#stop(name);
    }
    if (formerName !== undefined) await this.#stop(formerName);
  }

  async #open(stored: StoredConnection, caller: TunnelCaller): Promise<void> {
    const { name } = stored;
    const external = await declaredEnsemble(await describeStored(stored, [this.#server.port]), caller);
    await this.#server.serveSaved(external, {
      isRestart: this.#opened.has(name),
      beforeServing: (opened) => this.#takeEarlierBackups(opened),
      separate: (tree) => this.#queue.run(() => this.#separate(name, external.clients.addresses, tree)),
    });
    this.#opened.add(name);
  }

  async #stop(name: string): Promise<void> {
    if (this.#opened.delete(name)) await this.#server.remove(name);
  }

  /** Renames a connection whose addresses another ensemble took over, so that open pages and scripts do not write there. */
  async #separate(formerName: string, hosts: readonly string[], tree: TreeObservation): Promise<() => void> {
    const saved = this.#find(formerName);
    const registry = await KnownEnsembles.open(this.#page.dataDir, Date.now);
    const name = this.#freeName(saved.title);
    const storedAs = await registry.register(name, hosts, tree, [recordsNameOf(saved)]);
    const next = { ...saved, name, storedAs, formerName, twins: [] };
    await this.#carrySchedule(saved, next);
    await this.#store(next, saved);
    return () => void this.#openMissing();
  }

  #freeName(title: string): string {
    const saved = this.#entries.flatMap(({ name, formerName = name }) => [name, formerName]);
    return readableName(title, [...saved, ...this.#server.ensembles.map(({ name }) => name)]);
  }

  #statusOf({ name, isDisconnected = false }: StoredConnection): SavedConnection['status'] {
    if (this.#given.includes(name)) return { kind: 'replaced' };
    if (isDisconnected) return { kind: 'disconnected' };
    const fault = this.#faults.get(name);
    if (fault !== undefined) return { kind: 'failed', fault };
    const client = this.#server.ensembles.find((each) => each.name === name)?.deps.viewModel.view().client;
    if (client?.problem !== undefined) return { kind: 'problem', problem: client.problem };
    return {
      kind: client?.state === 'connected' ? 'connected' : 'connecting',
    };
  }

  get #entries(): StoredConnection[] {
    return savedIn(this.#file);
  }

  /** @throws NOT_FOUND */
  #find(name: string): StoredConnection {
    const found = this.#entries.find((each) => each.name === name);
    if (found === undefined) throw apiError('NOT_FOUND');
    return found;
  }
}

function asMistake(error: unknown): AddEnsembleResult {
  if (isTunnelFailure(error))
    return { name: null, hosts: [], refusal: { kind: 'tunnel', reason: error.reason } };
  if (error instanceof FormMistake)
    return {
      name: null,
      hosts: [],
      refusal: { kind: 'mistake', text: error.message, mistake: error.mistake },
    };
  if (!(error instanceof ConfigError)) throw error;
  return { name: null, hosts: [], refusal: { kind: 'mistake', text: error.message } };
}
