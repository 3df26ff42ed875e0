import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type BackupStorage, ManagedStore, type StoredBackup } from '@vivarium/backups';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { takeBackup } from '../../src/backups/make/take-backup.ts';
import { TransactionCopier } from '../../src/backups/make/transaction-copier.ts';
import { ModelEnsemble } from './model-ensemble.ts';
import { NO_ENSEMBLE, RUN } from './no-ensemble.ts';

/** A model ensemble whose backups and transactions the real code stores. Each step takes a minute. */
export class ModelSite {
  readonly model: ModelEnsemble;
  readonly store: ManagedStore;
  /** Files with the secret keys that were used, oldest first. */
  readonly keyFiles: string[] = [];
  encryptTo: readonly string[] = [];
  nowMs: number;
  /** By how much the clock of the dashboard is ahead. */
  skewMs = 0;
  /** The last time whose tree the place has received. */
  storedMs = 0;
  readonly wallMs = (): number => this.nowMs + this.skewMs;
  readonly #dir: string;
  #copier: TransactionCopier | null = null;

  constructor(dir: string, storage: BackupStorage, nowMs: number) {
    this.#dir = dir;
    this.model = new ModelEnsemble(join(dir, 'history'));
    this.store = new ManagedStore(storage, NO_ENSEMBLE.ensemble);
    this.nowMs = nowMs;
  }

  /** Returns a time just after the writes. */
  work(items = 1): number {
    this.model.work(this.#tick(), items);
    return this.nowMs + 1_000;
  }

  async backUp(source: 'tap' | 'walk', storage = this.store.storage): Promise<StoredBackup> {
    this.model.connect(this.#tick());
    const { encryptTo, wallMs } = this;
    const sources = [this.model.source(source)];
    const made = await takeBackup({ ...NO_ENSEMBLE, storage, encryptTo, wallMs }, { ...RUN, sources });
    this.#copier?.follow(made);
    this.storedMs = this.nowMs;
    return made;
  }

  /** Runs one round of the copier. Returns false if it asks for a backup. */
  async copy(): Promise<boolean> {
    const { store, model, encryptTo, wallMs } = this;
    const { history } = model;
    this.#copier ??= new TransactionCopier({
      store,
      live: model.tap(),
      history,
      encryptTo,
      wallMs,
      log() {},
    });
    this.#tick();
    const hasBase = await this.#copier.copy(() => store.list(), RUN.signal);
    if (this.#copier.problem === null) this.storedMs = this.nowMs;
    return hasBase;
  }

  /** Ends the copier. The next `copy` starts another. */
  kill(): void {
    this.#copier = null;
  }

  async changeKey(): Promise<void> {
    const identity = await generateIdentity();
    const file = join(this.#dir, `key-${this.keyFiles.length}`);
    writeFileSync(file, identity);
    this.keyFiles.push(file);
    this.encryptTo = [await identityToRecipient(identity)];
    this.kill();
  }

  #tick(): number {
    this.nowMs += 60_000;
    return this.nowMs;
  }
}
