import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { type Endpoint, formatEndpoint, parseConnectString } from '@vivarium/client';
import type { AddEnsembleBody, AddEnsembleResult, ReachResult } from '@vivarium/contract';
import Type, { type Static } from 'typebox';
import { refuse } from '../../base/faults.ts';
import { type ConnectedEnsemble, labelOf } from '../../source/connection/connected-ensemble.ts';
import { checkServer } from '../../source/connection/server-check.ts';
import { SharedList } from '../../storage/files/shared-list.ts';
import { openConnected } from '../open-connected.ts';
import type { DashboardServer } from '../server.ts';
import { describePasted, readPasted } from './pasted-text.ts';
import { type Pinned, pinnedClients } from './pinned-clients.ts';

/** Retry delay for an ensemble whose host names do not resolve to a usable address, ms. */
const RETRY_MS = 30_000;

/** Stored settings of an ensemble that the user added in the browser. Its secrets are never sent to the browser. */
const storedEnsemble = Type.Object({
  name: Type.String(),
  title: Type.String(),
  tag: Type.Union([Type.String(), Type.Null()]),
  connect: Type.String(),
  /** `user:password` for the scheme digest. */
  login: Type.Union([Type.String(), Type.Null()]),
  sasl: Type.Optional(Type.Object({ username: Type.String(), password: Type.String() })),
  /**
   * Certificates as PEM text; null if TLS is not used. `ca` holds the CA certificates, and `own` holds our client
   * certificate with its key. Either string may be empty.
   */
  tls: Type.Union([Type.Object({ ca: Type.String(), own: Type.String() }), Type.Null()]),
});
export type StoredEnsemble = Static<typeof storedEnsemble>;

export interface AddedEnsemblesOptions {
  readonly server: DashboardServer;
  readonly dataDir: string;
  readonly print: (line: string) => void;
  readonly log: (text: string) => void;
}

/** The ensembles that the user added on the page in single-user mode. They are reopened at the next start. */
export class AddedEnsembles {
  readonly #options: AddedEnsemblesOptions;
  readonly #file: SharedList<typeof storedEnsemble>;
  readonly #closing = new AbortController();

  constructor(options: AddedEnsemblesOptions) {
    this.#options = options;
    this.#file = new SharedList(join(options.dataDir, 'added-ensembles.json'), storedEnsemble, false);
  }

  /** Opens all stored ensembles, without waiting for those that cannot be reached. */
  start(): void {
    const { server, print } = this.#options;
    for (const each of this.#file.usableEntries()) {
      if (server.ensembles.some(({ name }) => name === each.name))
        print(`The command line replaces the saved connection "${each.title}" in this run`);
      else void this.#reopen(each);
    }
  }

  close(): void {
    this.#closing.abort();
  }

  has(name: string): boolean {
    return this.#file.usableEntries().some((each) => each.name === name);
  }

  readonly describe = describePasted;

  /** Tests each server and adds the ensemble if at least one passes. Otherwise the result's `name` is null. */
  async add(body: AddEnsembleBody): Promise<AddEnsembleResult> {
    const wanted = await this.#read(body);
    const pinned = await pinnedClients(wanted, [this.#options.server.port]);
    const { hosts } = await test(pinned);
    if (!hosts.some(({ steps }) => steps.every(({ ok }) => ok))) return { name: null, hosts };
    await this.#open(wanted, pinned);
    try {
      await this.#file.change((entries) => [...entries.filter(({ name }) => name !== wanted.name), wanted]);
    } catch (error) {
      await this.#options.server.remove(wanted.name);
      throw error;
    }
    return { name: wanted.name, hosts };
  }

  /** Closes an ensemble's dashboard and deletes its connection settings. Its records stay in the data folder. */
  async remove(name: string): Promise<void> {
    if (!this.has(name)) throw refuse('NOT_FOUND');
    await this.#file.change((entries) => entries.filter((each) => each.name !== name));
    await this.#options.server.remove(name);
  }

  /** @throws BAD_REQUEST if the text names no servers */
  async #read({ servers, title, tag, login, sasl, tls }: AddEnsembleBody): Promise<StoredEnsemble> {
    const pasted = await readPasted(servers, tls !== null);
    if (typeof pasted === 'string' || pasted.connect === null) throw refuse('BAD_REQUEST');
    const { connect } = pasted;
    const shown = title.trim() || formatEndpoint(parseConnectString(connect).hosts[0] as Endpoint);
    // The fields of the form have priority over the text.
    const saslLogin = sasl ?? pasted.sasl;
    return {
      name: this.#freeName(shown),
      title: shown,
      tag,
      connect,
      login: login ?? pasted.digest,
      ...(saslLogin === null ? {} : { sasl: saslLogin }),
      tls: tls ?? (pasted.isTls ? { ca: '', own: '' } : null),
    };
  }

  /** Returns an unused slug of the title, for use in URLs and folder names. */
  #freeName(title: string): string {
    const plain = title
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-+|-+$/g, '')
      .slice(0, 40);
    const base = plain === '' || plain === 'local' ? 'ensemble' : plain;
    const taken = new Set([
      ...this.#options.server.ensembles.map(({ name }) => name),
      ...this.#file.usableEntries().map(({ name }) => name),
    ]);
    for (let number = 1; ; number += 1) {
      const name = number === 1 ? base : `${base}-${number}`;
      if (!taken.has(name)) return name;
    }
  }

  async #reopen(stored: StoredEnsemble): Promise<void> {
    const { signal } = this.#closing;
    const { server, print, log } = this.#options;
    for (let tries = 1; !signal.aborted && this.has(stored.name); tries += 1) {
      try {
        const pinned = await pinnedClients(stored, [server.port]);
        if (pinned.clients !== null) return await this.#open(stored, pinned);
        if (tries === 1) print(`${stored.title} has no address that can be used; trying again every 30 s`);
      } catch (error) {
        log(`${stored.name} cannot start: ${(error as Error).stack}`);
      }
      await delay(RETRY_MS, undefined, { signal, ref: false }).catch(() => undefined);
    }
  }

  async #open({ name, title, tag }: StoredEnsemble, { clients }: Pinned): Promise<void> {
    if (clients === null || this.#closing.signal.aborted) return;
    const { server, dataDir, print, log } = this.#options;
    const external: ConnectedEnsemble = {
      clients,
      label: labelOf(title, tag),
      title,
      tag,
      name,
      pollMs: null,
      // Contact only the servers that the user entered. Probing election ports, joining as an observer (`tap`) and
      // following a `reconfig` would all connect to unchecked addresses that the ensemble reports.
      probe: false,
      tap: false,
      isPinned: true,
      protectedPrefixes: [],
      unused: [],
      auditLogs: [],
    };
    await openConnected(server, external, { dataDir, adminPort: 0, print, log });
  }
}

/** Runs the connection check on every server of an ensemble, including the checks of login and permissions. */
async function test({ servers, clients }: Pinned): Promise<ReachResult> {
  const hosts = await Promise.all(
    servers.map(async ({ name, server }) => ({
      host: name,
      steps:
        server === null || clients === null
          ? [{ step: 'resolve' as const, ok: false, tookMs: 0, text: null }]
          : await checkServer(clients, server, true),
    })),
  );
  return { hosts };
}
