// @module-tag ci
// @module-tag fuzz
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BackupStorage, folderStorage, historyOf, ManagedStore } from '@vivarium/backups';
import { StartError } from '@vivarium/host';
import { historyFilesAmong } from '@vivarium/observe';
import { DAY_MS } from '@vivarium/timeline';
import { afterAll, expect, it } from 'vitest';
import { backUpAndPrune } from '../../src/backups/cycle.ts';
import { type RestoreOptions, restoreFolder } from '../../src/backups/restore/restore-folder.ts';
import { seeded } from '../seeded.ts';
import { contentOf } from './model-ensemble.ts';
import { ModelSite } from './model-site.ts';
import { NO_ENSEMBLE } from './no-ensemble.ts';

const SEEDS = (process.env.VIVARIUM_YEAR_SEEDS ?? '1').split(',').map(Number);
/** Without seeds, as in CI, only two months are simulated. */
const DAYS = process.env.VIVARIUM_YEAR_SEEDS === undefined ? 60 : 365;
const KEEP = { allMs: 2 * DAY_MS, dailyMs: 7 * DAY_MS, weeklyMs: 28 * DAY_MS };
const signal = new AbortController().signal;

const root = mkdtempSync(join(tmpdir(), 'vivarium-year-'));
afterAll(() => rmSync(root, { recursive: true }));

/** Returns a place whose calls, and those of its drafts, first pass `check`, which may throw. */
function faulty<T extends object>(place: T, check: (call: string) => void): T {
  return new Proxy(place, {
    get(target, name: string) {
      const value = Reflect.get(target, name);
      if (typeof value !== 'function' || name === 'release') return value;
      return async (...args: unknown[]) => {
        check(name);
        const result = await value(...args);
        return name === 'begin' ? faulty(result, check) : result;
      };
    },
  });
}

/** A killed process makes no further call. */
function killedAfter(storage: BackupStorage, calls: number): BackupStorage {
  let left = calls;
  return faulty(storage, () => {
    if (left-- <= 0) throw Object.assign(new Error('killed'), { errno: -5 });
  });
}

function full(storage: BackupStorage, isFreedByDeleting: boolean): BackupStorage {
  let isFull = true;
  return faulty(storage, (call) => {
    if (call === 'remove' && isFreedByDeleting) isFull = false;
    if (isFull && ['store', 'commit', 'mark', 'putRecord', 'putPiece'].includes(call))
      throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC', errno: -28 });
  });
}

/** Returns the files of a place with their bytes, so that the test judges a backup without the code that it tests. */
function filesOf(folder: string, id: string): string | null {
  const files = [join(folder, id, 'manifest.json')];
  if (!existsSync(files[0]!)) return null;
  for (const name of readdirSync(join(folder, id, 'version-2')))
    files.push(join(folder, id, 'version-2', name));
  return files.map((file) => readFileSync(file, 'latin1')).join();
}

function flipByte(folder: string, draw: (below: number) => number): void {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => join(folder, name))
    .filter(
      (file) => /(manifest\.json|snapshot\.\w+|log\.[\w-]+)(\.age)?$/.test(file) && statSync(file).size > 0,
    )
    .sort();
  // Prefer the newest files, on which a restore relies.
  const backups = files.filter((file) => !file.includes('transactions'));
  const among = draw(2) === 0 ? backups.slice(-4) : files;
  const file = among[draw(Math.max(1, among.length))];
  if (file === undefined) return;
  const bytes = readFileSync(file);
  const index = draw(bytes.length);
  bytes[index] = bytes[index]! ^ (1 << draw(8));
  writeFileSync(file, bytes);
}

/** Returns the content of the restored tree, or the refusal. */
async function restored(options: Omit<RestoreOptions, 'to' | 'signal'>): Promise<string | StartError> {
  const to = join(root, 'restored');
  try {
    await restoreFolder({ ...options, to, signal });
    const files = join(to, 'version-2');
    return contentOf((await historyOf(historyFilesAmong(files, readdirSync(files))).lastState())!.tree);
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    // A flipped bit can rename the ensemble in a manifest. The operator then names the right one, as told.
    if (options.ensemble === undefined && /has backups of .+, .+ --ensemble/s.test(error.message))
      return await restored({ ...options, ensemble: 'test' });
    return error;
  } finally {
    rmSync(to, { recursive: true, force: true });
  }
}

class Year {
  readonly counts = { restored: 0, refused: 0, deleted: 0, failed: 0 };
  readonly #draw: (below: number) => number;
  readonly #folder: string;
  readonly #site: ModelSite;
  /** Whether the times in the place are right. Otherwise a restore can only promise some tree that existed. */
  readonly #hasTrueTimes: boolean;
  /** The bytes of each backup when it was made, and the number of its tree; -1 for an empty one. */
  readonly #made = new Map<string, { readonly files: string | null; readonly tree: number }>();
  #idleDays = 0;
  #deadDays = 0;

  constructor(seed: number, hasTrueTimes: boolean) {
    const dir = mkdtempSync(join(root, 'site-'));
    this.#draw = seeded(seed);
    this.#folder = join(dir, 'place');
    this.#site = new ModelSite(dir, folderStorage(this.#folder), Date.UTC(2024, 0, 1));
    this.#hasTrueTimes = hasTrueTimes;
  }

  async day(label: string): Promise<void> {
    const [draw, site] = [this.#draw, this.#site];
    site.nowMs += DAY_MS;
    if (draw(25) === 0 && !this.#hasTrueTimes) site.skewMs = [0, 0, 1 / 24, -3, 45, -45][draw(6)]! * DAY_MS;
    if (draw(50) === 0) {
      site.model.lose(site.nowMs);
      this.#idleDays = draw(40);
    }
    if (draw(20) === 0) await site.changeKey();
    if (draw(10) === 0) {
      site.kill();
      this.#deadDays = 1 + draw(3);
    }
    this.#idleDays -= 1;
    this.#deadDays -= 1;
    await this.#work();
    if (draw(5) === 0 && existsSync(this.#folder)) flipByte(this.#folder, draw);
    const before = this.#goodTrees();
    await this.#backUp(this.#deadDays >= 0 || draw(3) === 0 ? 'walk' : 'tap');
    const after = this.#goodTrees();
    // Backups of an emptied ensemble must not push out the last good one.
    if (before.length > 0) expect(Math.max(-2, ...after), label).toBeGreaterThanOrEqual(Math.max(...before));
    await this.#work();
    if (existsSync(this.#folder)) await this.#restore(label, this.#goodTrees());
  }

  async #work(): Promise<void> {
    if (this.#idleDays < 0) this.#site.work(1 + this.#draw(4));
    if (this.#deadDays < 0 && !(await this.#site.copy())) await this.#backUp('tap');
  }

  async #backUp(source: 'tap' | 'walk'): Promise<void> {
    const { wallMs, model, store } = this.#site;
    const plain = folderStorage(this.#folder);
    const fate = this.#draw(8);
    const storage =
      fate === 0 ? killedAfter(plain, this.#draw(14)) : fate === 1 ? full(plain, this.#draw(2) === 0) : plain;
    const make = () => this.#site.backUp(source, storage);
    const { made, deleted } = await backUpAndPrune({
      store: new ManagedStore(storage, NO_ENSEMBLE.ensemble),
      keep: KEEP,
      wallMs,
      make,
    });
    this.counts.deleted += deleted.length;
    if (made instanceof Error) {
      this.counts.failed += 1;
      return;
    }
    const { id } = made.manifest;
    const isEmpty = this.#idleDays >= 0;
    this.#made.set(id, { files: filesOf(this.#folder, id), tree: isEmpty ? -1 : model.generation });
    // The operator accepts a new tree once its application has run for a while.
    if (!isEmpty && this.#draw(4) === 0) await store.accept(id);
  }

  #goodTrees(): number[] {
    const good = [...this.#made].filter(([id, { files }]) => filesOf(this.#folder, id) === files);
    return good.map(([, { tree }]) => tree);
  }

  async #restore(label: string, goodTrees: readonly number[]): Promise<void> {
    const draw = this.#draw;
    const { model, nowMs, storedMs, keyFiles } = this.#site;
    const wanted =
      draw(2) === 0 ? null : { timeMs: nowMs + 30_000 - draw(draw(2) === 0 ? 3 * DAY_MS : 300_000) };
    const acceptsLoss = draw(4) === 0;
    const identityFiles = [keyFiles, keyFiles, keyFiles.slice(-1), keyFiles.slice(0, -1)][draw(4)];
    const result = await restored({ source: this.#folder, wanted, acceptsLoss, identityFiles });
    if (result instanceof StartError) {
      this.counts.refused += 1;
      expect(result.message, label).toMatch(
        /--accept-loss|no usable backup|no backup from before|--ensemble|is empty|--identity/,
      );
      return;
    }
    this.counts.restored += 1;
    expect(
      model.states.some(({ content }) => content === result),
      `${label}: ${result}`,
    ).toBe(true);
    if (this.#hasTrueTimes && !acceptsLoss)
      expect(result, label).toBe(model.contentAt(wanted?.timeMs ?? storedMs));
    if (wanted === null && !acceptsLoss && goodTrees.some((tree) => tree >= 0))
      expect(result, `${label}: the empty tree was restored`).not.toBe('');
  }
}

async function simulate(seed: number, hasTrueTimes: boolean): Promise<void> {
  const year = new Year(seed, hasTrueTimes);
  for (let day = 1; day <= DAYS; day++) await year.day(`seed ${seed}, day ${day}`);
  const { restored: done, refused, deleted, failed } = year.counts;
  expect(Math.min(done / 5, refused, deleted / 5, failed), JSON.stringify(year.counts)).toBeGreaterThan(
    DAYS / 40,
  );
}

it.each(SEEDS)(
  'keeps a good backup through months of kills, full disks, flipped bytes, lost trees and clock changes (seed %i)',
  (seed) => simulate(seed, false),
  3_600_000,
);

it.each(SEEDS)(
  'restores exactly the wanted moment or refuses, through months with walks, key changes and a dead copier (seed %i)',
  (seed) => simulate(seed, true),
  3_600_000,
);
