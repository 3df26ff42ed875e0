import { isUtf8 } from 'node:buffer';
import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  type ChildColumn,
  type ChildFilter,
  type ChildSelection,
  LISTING_PAGE,
  type ListingRow,
  type ListingRows,
  type ListingRowsQuery,
  type Revision,
  SELECTED_NAMES_MAX,
} from '@vivarium/contract';
import { compareNames, containsOrFits, hex64, joinPath, nameMatcher, type Stat } from '@vivarium/jute';
import { gbk, guessCharset, textWithControlsOf } from '@vivarium/values';
import type { MaskPredicate } from '../masked-tree.ts';
import { isSession } from '../node-kind.ts';
import { ChangeTimes } from './change-times.ts';

/** A row shows this many bytes of a value, and values are sorted by them. */
export const SHOWN_BYTES = 200;
/** Longest time for which a scan blocks the event loop, ms. */
const SLICE_MS = 20;
const RETAINED_RESULTS_MAX = 4;
const LINE_FEED = 10;

/** A child; `stat` is null if its ACL denies reading it. */
export interface ListingEntry {
  readonly name: string;
  readonly stat: Stat | null;
  /** The value or its beginning, unless it stays in the replica. As Latin-1 text, it takes a fraction of the memory. */
  readonly value?: string;
}

export interface ListingParts {
  readonly path: string;
  readonly parent: Stat;
  /** In the order of `compareNames`. */
  readonly children: readonly ListingEntry[];
  readonly readAtMs: number;
  /** Returns the value of a child that has no `value`; null if it is unknown. It need not apply masks. */
  readonly dataOf: (name: string) => Uint8Array | null;
  readonly isMasked: MaskPredicate;
}

type FilterResult = Omit<ListingRows, 'rows' | 'matches'> & { readonly found: readonly ListingEntry[] };

/** All children of a znode at one time. Filters, sorts and selects them. */
export class ChildListing {
  readonly path: string;
  readonly #parts: ListingParts;
  readonly #times = new ChangeTimes();
  readonly #results = new Map<string, Promise<FilterResult>>();

  constructor(parts: ListingParts) {
    this.path = parts.path;
    this.#parts = parts;
    this.#times.see(parts.parent);
    for (const { stat } of parts.children) if (stat !== null) this.#times.see(stat);
  }

  get parent(): Stat {
    return this.#parts.parent;
  }

  get children(): readonly ListingEntry[] {
    return this.#parts.children;
  }

  child(name: string): ListingEntry | undefined {
    const entry = this.children[insertionIndex(this.children, name)];
    return entry?.name === name ? entry : undefined;
  }

  /** Returns a later listing without the `dropped` children, and with the `reloaded` ones, which are sorted by name. */
  updated(
    dropped: ReadonlySet<string>,
    reloaded: readonly ListingEntry[],
    current: Pick<ListingParts, 'parent' | 'readAtMs'>,
  ): ChildListing {
    const retained = this.children.filter(({ name }) => !dropped.has(name));
    const positions = reloaded.map(({ name }) => insertionIndex(retained, name));
    const runs = reloaded.flatMap((child, index) => [
      [child],
      retained.slice(positions[index], positions[index + 1]),
    ]);
    return new ChildListing({
      ...this.#parts,
      ...current,
      children: retained.slice(0, positions[0]).concat(...runs),
    });
  }

  /** @param against the listing that `query.against` names */
  async rows(query: Omit<ListingRowsQuery, 'listing'>, against?: ChildListing): Promise<ListingRows> {
    const resultOf = (of: ChildListing): Promise<FilterResult> =>
      of.#result(query, query.sort ?? 'name', query.descending === 'true');
    const { found, ...counts } = await resultOf(this);
    if (query.locate !== undefined) {
      const places = query.locate.split('/').map((name) => this.#placeOf(name, found, query));
      return { rows: [], matches: found.length, ...counts, places };
    }
    const from = Number(query.from ?? 0);
    const rows = query.toSelect
      ? found.slice(from, from + SELECTED_NAMES_MAX).map((child) => this.#row(child, null))
      : found.slice(from, from + LISTING_PAGE).map((child) => this.#row(child, this.#value(child)));
    return {
      rows,
      matches: found.length,
      ...counts,
      ...(against && addedTo((await resultOf(against)).found, found)),
    };
  }

  /** Returns the selected children in the order of an export, which is by UTF-16 code units. */
  async selected({ names, all, except }: Omit<ChildSelection, 'listing'>): Promise<ListingEntry[]> {
    const [named, excluded] = [new Set(names), new Set(except)];
    const matches = all === undefined ? [] : (await this.#result(all, 'name', false)).found;
    for (const { name, stat } of matches)
      if (stat !== null && !isSession(stat.ephemeralOwner) && !excluded.has(name)) named.add(name);
    return this.#parts.children
      .filter(({ name }) => named.has(name))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  /** Drops the results that depend on values. */
  forgetValues(): void {
    this.#results.clear();
  }

  #placeOf(
    name: string,
    found: readonly ListingEntry[],
    { sort = 'name', descending }: Pick<ListingRowsQuery, 'sort' | 'descending'>,
  ): number | null {
    if (sort === 'name') return insertionIndex(found, name, descending ? -1 : 1);
    const child = this.child(name);
    const index = child === undefined ? -1 : found.indexOf(child);
    return index < 0 ? null : index;
  }

  #result(filter: ChildFilter, sort: ChildColumn, isDescending: boolean): Promise<FilterResult> {
    const key = JSON.stringify([filter.text, filter.childless, filter.days, filter.kind, sort, isDescending]);
    const result =
      this.#results.get(key) ??
      this.#match(filter).then(async (matched) => ({
        ...matched,
        found: await this.#sort(matched.found, sort, isDescending),
      }));
    this.#results.delete(key);
    this.#results.set(key, result);
    for (const old of [...this.#results.keys()].slice(0, -RETAINED_RESULTS_MAX)) this.#results.delete(old);
    return result;
  }

  async #match({ text = '', childless, days, kind }: ChildFilter): Promise<FilterResult> {
    const counts = { ephemeral: 0, unreadable: 0, bytes: 0, undated: 0, unsearched: 0 };
    const fits = containsOrFits(text);
    const { matches } = nameMatcher(text);
    const hasText = (child: ListingEntry): boolean => {
      if (text === '' || matches(child.name)) return true;
      const value = this.#value(child);
      if (value !== null && fits((isUtf8(value) ? null : gbkTextOf(value)) ?? value.toString())) return true;
      if (value === null || value.length < (child.stat?.dataLength ?? 0)) counts.unsearched += 1;
      return false;
    };
    const matching: ListingEntry[] = [];
    await inSlices(this.#parts.children, (child) => {
      const { stat } = child;
      if (stat === null && (childless ?? days ?? kind) !== undefined) return;
      const isEphemeral = stat !== null && isSession(stat.ephemeralOwner);
      if (kind !== undefined && isEphemeral !== (kind === 'ephemeral')) return;
      if (childless !== undefined && stat?.numChildren !== 0) return;
      const isOld =
        days === undefined || (stat && this.#times.isUnchanged(stat, Number(days), this.#parts.readAtMs));
      if (isOld === false || !hasText(child)) return;
      if (isOld === null) {
        counts.undated += 1;
        return;
      }
      matching.push(child);
      if (stat === null) counts.unreadable += 1;
      else if (isEphemeral) counts.ephemeral += 1;
      else counts.bytes += stat.dataLength;
    });
    return { ...counts, found: matching };
  }

  /** Unknown keys come last in both directions. Equal keys stay sorted by name. */
  async #sort(
    entries: readonly ListingEntry[],
    sort: ChildColumn,
    isDescending: boolean,
  ): Promise<readonly ListingEntry[]> {
    if (sort === 'name') return isDescending ? entries.toReversed() : entries;
    const keyed: { child: ListingEntry; key: string | number | bigint }[] = [];
    const unknown: ListingEntry[] = [];
    await inSlices(entries, (child) => {
      const key = this.#key(child, sort);
      if (key === null) unknown.push(child);
      else keyed.push({ child, key });
    });
    const sign = isDescending ? -1 : 1;
    keyed.sort((a, b) => sign * compareKeys(a.key, b.key));
    return keyed.map(({ child }) => child).concat(unknown);
  }

  #key(child: ListingEntry, sort: Exclude<ChildColumn, 'name'>): string | number | bigint | null {
    const { stat } = child;
    if (stat === null) return null;
    switch (sort) {
      case 'value':
        return this.#value(child)?.toString('utf8', 0, SHOWN_BYTES) ?? null;
      case 'size':
        return stat.dataLength;
      case 'children':
        return stat.numChildren;
      case 'created':
        return stat.czxid;
      case 'changed':
        // Zxids give the exact order, also where the time is unknown.
        return Math.max(stat.mzxid, stat.pzxid);
      case 'modified':
        return stat.mzxid;
      case 'owner':
        return isSession(stat.ephemeralOwner) ? stat.ephemeralOwner : null;
    }
  }

  /** The only access to values, so that a masked one affects neither rows nor matches nor order. */
  #value({ name, stat, value }: ListingEntry): Buffer | null {
    if (stat === null || this.#isMasked(name)) return null;
    if (value !== undefined) return Buffer.from(value, 'latin1');
    const data = stat.dataLength === 0 ? NO_DATA : this.#parts.dataOf(name);
    return data && Buffer.from(data.buffer, data.byteOffset, data.length);
  }

  #isMasked(name: string): boolean {
    return this.#parts.isMasked(joinPath(this.path, name));
  }

  #row(child: ListingEntry, value: Buffer | null): ListingRow {
    const { name, stat } = child;
    if (stat === null) return { name, text: null, facts: null };
    const { fromMs, toMs } = this.#times.of(stat);
    return {
      name,
      ...(value === null ? { text: null } : previewOf(value, stat)),
      ...(this.#isMasked(name) && { isMasked: true as const }),
      facts: {
        bytes: stat.dataLength,
        children: stat.numChildren,
        createdMs: stat.ctime,
        modifiedMs: stat.mtime,
        changedFromMs: fromMs,
        changedToMs: toMs,
        owner: isSession(stat.ephemeralOwner) ? hex64(stat.ephemeralOwner) : null,
        revision: revisionOf(stat),
      },
    };
  }
}

const NO_DATA = new Uint8Array(0);

/** Returns the index of a name among sorted children, or that at which it would be inserted. */
function insertionIndex(children: readonly ListingEntry[], name: string, sign: 1 | -1 = 1): number {
  let [low, high] = [0, children.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sign * compareNames((children[middle] as ListingEntry).name, name) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

function addedTo(
  before: readonly ListingEntry[],
  current: readonly ListingEntry[],
): Pick<ListingRows, 'added' | 'unmoved'> {
  const moved = before.findIndex(({ name }, index) => name !== current[index]?.name);
  if (moved < 0 && before.length === current.length) return {};
  const previousNames = new Set(before.map(({ name }) => name));
  return {
    added: current.filter(({ name }) => !previousNames.has(name)).length,
    unmoved: moved < 0 ? before.length : moved,
  };
}

function compareKeys(a: string | number | bigint, b: string | number | bigint): number {
  if (typeof a === 'string' && typeof b === 'string') return compareNames(a, b);
  return a < b ? -1 : a > b ? 1 : 0;
}

export function revisionOf({ czxid, version, pzxid }: Stat): Revision {
  return { czxid: hex64(czxid), version, pzxid: hex64(pzxid) };
}

/** Returns what a row shows of a value, of which `value` may be only the first bytes. */
export function previewOf(value: Uint8Array, { dataLength }: Stat): Pick<ListingRow, 'text' | 'lines'> {
  const text = beginningOf(value);
  if (text === null || value.length < dataLength) return { text };
  let lines = 1;
  for (
    let index = value.indexOf(LINE_FEED);
    index >= 0 && index < value.length - 1;
    index = value.indexOf(LINE_FEED, index + 1)
  )
    lines += 1;
  return lines > 1 ? { text, lines } : { text };
}

/** Returns the beginning of a value; null unless it is text in UTF-8 or GBK. */
export function beginningOf(value: Uint8Array): string | null {
  const start = value.subarray(0, SHOWN_BYTES);
  const hasControls = start.some((byte) => byte < 9 || (byte > 13 && byte < 32));
  if (hasControls && textWithControlsOf(value) === null) return null;
  try {
    // As a stream, the decoder accepts a character that the cut has split.
    return new TextDecoder('utf-8', { fatal: true }).decode(start, { stream: start.length === SHOWN_BYTES });
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    // The cut may have split the last character.
    return gbkTextOf(start) ?? (start.length === SHOWN_BYTES ? gbkTextOf(start.subarray(0, -1)) : null);
  }
}

function gbkTextOf(bytes: Uint8Array): string | null {
  const guess = guessCharset(bytes);
  const text = guess?.step === 'gbk' && guess.isSure ? gbk.decode(bytes) : null;
  // The page takes a text with the value's length for UTF-8, and would save it as such.
  return text !== null && Buffer.byteLength(text) > bytes.length ? text : null;
}

async function inSlices<T>(all: readonly T[], visit: (each: T) => void): Promise<void> {
  let untilMs = performance.now() + SLICE_MS;
  for (let index = 0; index < all.length; index += 1) {
    visit(all[index] as T);
    if (index % 32 !== 0 || performance.now() < untilMs) continue;
    await nextTurn();
    untilMs = performance.now() + SLICE_MS;
  }
}
