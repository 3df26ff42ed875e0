import { SerialQueue } from '../base/serial-queue.ts';
import type { EnsembleClients } from '../source/connection/ensemble-clients.ts';
import { type OpenedState, twinFolders } from '../storage/state/open-state.ts';
import type { TeamFile } from './team-file.ts';

/** Interval at which an incomplete comparison is repeated, ms. A new session repeats it at once. */
const RETRY_MS = 30_000;

interface TwinSearchOptions {
  readonly name: string;
  readonly opened: OpenedState;
  readonly clients: EnsembleClients;
  readonly settings: TeamFile;
  readonly log: (text: string) => void;
}

/** Finds the entries that lead to the same ensemble as one entry, and retries until its servers have answered. */
export class TwinSearch {
  readonly #options: TwinSearchOptions;
  readonly #queue = new SerialQueue();
  #retrying: NodeJS.Timeout | undefined;
  #isDone = false;

  constructor(options: TwinSearchOptions) {
    this.#options = options;
  }

  /** Resolves after the first comparison. @throws the errors of the file system */
  async start(): Promise<void> {
    const { opened, settings } = this.#options;
    // An entry that is added later makes the comparison, but needs this entry's tree for it.
    if (settings.current().ensembles.length === 1 && opened.check?.known !== null) return;
    await this.#compare();
    if (this.#isDone) return;
    this.#retrying = setInterval(() => this.#retry(), RETRY_MS).unref();
    if (opened.check !== null) opened.check.onLearn = () => this.#retry();
  }

  async close(): Promise<void> {
    this.#finish();
    await this.#queue.run(async () => undefined);
  }

  #finish(): void {
    this.#isDone = true;
    clearInterval(this.#retrying);
  }

  #retry(): void {
    const { name, log } = this.#options;
    this.#queue
      .run(() => this.#compare())
      .catch((error: Error) => log(`${name} could not be compared with the other entries: ${error.message}`));
  }

  async #compare(): Promise<void> {
    if (this.#isDone) return;
    const { name, opened, clients, settings } = this.#options;
    const isTreeKnown = opened.check?.known !== null;
    const { dataDir } = settings.current().server;
    const { names, isComplete } = await twinFolders(dataDir, opened.state.name, clients.below(''));
    settings.setTwins(name, [...(opened.twins ?? []), ...names]);
    if (isComplete && isTreeKnown) this.#finish();
  }
}
