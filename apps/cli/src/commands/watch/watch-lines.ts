import { bytes, count } from '@vivarium/base';
import type { SeenChange } from '@vivarium/contract';
import { textWithControlsOf } from '@vivarium/values';
import type { Cell } from '../../terminal/table.ts';
import { timeOf } from '../../terminal/time.ts';
import { textOf } from '../import/import-report.ts';

/** Larger trees lose their oldest versions, whose next change then counts as the first. */
const KNOWN_MAX = 200_000;

/** One line of `vivarium watch`, as `--json` prints it. */
export type WatchLine = ZnodeLine | GapLine;

interface ZnodeLine {
  readonly time: string;
  /** `current`: the state at the start, or after a gap. */
  readonly event: 'current' | 'created' | 'changed' | 'deleted';
  readonly path: string;
  /** Null if the znode could not be read. */
  readonly version: number | null;
  /** Null if it is withheld, binary or absent. */
  readonly value: string | null;
  /** The stored bytes, if they differ from `value`. */
  base64?: string;
  withheld?: 'masked' | 'denied' | 'gone';
  /** Number of versions before this one that were never read. */
  skipped?: number;
  /** Set if the earlier version is unknown, so that more may have been skipped. */
  isSkippedAtLeast?: true;
  isRecreated?: true;
}

interface GapLine {
  readonly time: string;
  /** `paused` begins a period without changes, and `gap` ends it. */
  readonly event: 'paused' | 'gap';
  readonly since: string;
  readonly message: string;
}

interface KnownZnode {
  readonly czxid: string;
  readonly version: number;
  /** Whether a printed line accounts for the deletion of earlier znodes at this path. */
  readonly coversDeletions: boolean;
}

type Known = KnownZnode | 'NONODE' | 'NOAUTH';

/** Turns changes into lines. It remembers the last printed version of each znode, to count the skipped ones. */
export class VersionTracker {
  readonly #root: string;
  readonly #isHidden: (path: string) => boolean;
  readonly #known = new Map<string, Known>();

  constructor(root: string, isHidden: (path: string) => boolean) {
    this.#root = root;
    this.#isHidden = isHidden;
  }

  /**
   * Returns the lines of one response.
   * @param isResuming whether it follows the start or a gap
   */
  linesOf(changes: readonly SeenChange[], isResuming: boolean): ZnodeLine[] {
    const latest = new Map(changes.map(({ path, node }) => [path, node]));
    return changes
      .filter(({ path, node }) => node !== 'NONODE' || !this.#hasSurvived(path, latest.get(path)))
      .flatMap((change) => this.#lineOf(change, isResuming) ?? []);
  }

  /** If the printed znode still exists, a deletion at its path is that of an earlier znode. */
  #hasSurvived(path: string, node: SeenChange['node'] | undefined): boolean {
    const known = this.#known.get(path);
    if (typeof known !== 'object' || typeof node !== 'object') return false;
    return known.coversDeletions && known.czxid === node.stat.czxid;
  }

  /** Returns null for a change whose result has been printed, because an earlier read was ahead of its event. */
  #lineOf({ change, path, atMs, writes, node }: SeenChange, isResuming: boolean): ZnodeLine | null {
    const before = this.#known.get(path);
    const isCurrent = change === 'read' && (isResuming || before === 'NOAUTH' || node === 'NOAUTH');
    const head = { time: timeOf(atMs), event: 'current', path, version: null, value: null } as const;
    if (typeof node === 'string') {
      const isDeletion = change === 'deleted' || (change === 'read' && !isCurrent);
      if (isDeletion || change === 'read') this.#remember(path, node);
      else if (before === 'NONODE') this.#known.delete(path);
      if (isDeletion) return before === 'NONODE' ? null : { ...head, event: 'deleted' };
      const event = change === 'read' ? 'current' : change;
      return { ...head, event, withheld: node === 'NOAUTH' ? 'denied' : 'gone' };
    }
    const { czxid, version } = node.stat;
    const previous = typeof before === 'object' && before.czxid === czxid ? before.version : null;
    if (previous === version && !isCurrent) return null;
    const isRecreated = previous === null && typeof before === 'object';
    const coversDeletions = isRecreated || isCurrent || this.#hasSurvived(path, node);
    this.#remember(path, { czxid, version, coversDeletions });
    const isNew = previous === null && (change === 'created' || before === 'NONODE' || isRecreated);
    const written = isNew ? 'created' : 'changed';
    const line: ZnodeLine = {
      ...head,
      event: isCurrent ? 'current' : written,
      version,
      ...this.#valueOf(path, node),
    };
    const base = isNew ? -1 : previous;
    const skipped = base === null ? writes - 1 : version - base - 1;
    if (skipped > 0) line.skipped = skipped;
    if (skipped > 0 && base === null) line.isSkippedAtLeast = true;
    if (isRecreated) line.isRecreated = true;
    return line;
  }

  #valueOf(path: string, { data, isMasked }: Exclude<SeenChange['node'], string>) {
    if (isMasked || this.#isHidden(path)) return { withheld: 'masked' } as const;
    if (data === null) return {};
    const value = textOf(data) ?? textWithControlsOf(Buffer.from(data, 'base64'));
    return value !== null && Buffer.from(value).toString('base64') === data
      ? { value }
      : { value, base64: data };
  }

  #remember(path: string, known: Known): void {
    this.#known.delete(path);
    if (known === 'NONODE' && path !== this.#root) return;
    this.#known.set(path, known);
    if (this.#known.size <= KNOWN_MAX) return;
    for (const oldest of this.#known
      .keys()
      .take(KNOWN_MAX / 2)
      .toArray())
      if (oldest !== this.#root) this.#known.delete(oldest);
  }
}

const STYLES = {
  current: 'dim',
  created: 'green',
  changed: 'cyan',
  deleted: 'red',
  paused: 'yellow',
  gap: 'yellow',
} as const;
const WITHHELD = {
  masked: 'masked',
  denied: 'not readable with these credentials',
  gone: 'deleted before it could be read',
};

export function cellsOf(line: WatchLine, mayReveal: boolean): Cell[] {
  const head = [`${line.time}  `, { text: line.event.padEnd(7), style: STYLES[line.event] }, '  '];
  if ('message' in line) return [...head, line.message];
  const notes = notesOf(line);
  if (line.withheld === 'masked' && mayReveal) notes.push('to show it, add --reveal');
  const parts = [
    line.path,
    ...(line.version === null ? [] : [`v${line.version}`]),
    // A value comes last, so that it cannot imitate a note.
    ...(notes.length === 0 ? [] : [`(${notes.join('; ')})`]),
    ...(line.value ? [`= ${line.value}`] : []),
  ];
  return [...head, parts.join('  ')];
}

function notesOf(line: ZnodeLine): string[] {
  const { event, version, value, base64, withheld, skipped, isSkippedAtLeast, isRecreated } = line;
  const notes = isRecreated ? ['deleted and created again'] : [];
  if (skipped !== undefined)
    notes.push(
      `skipped ${isSkippedAtLeast ? 'at least ' : ''}${count(skipped)} version${skipped === 1 ? '' : 's'}`,
    );
  if (withheld !== undefined)
    notes.push(event === 'current' && withheld === 'gone' ? 'does not exist' : WITHHELD[withheld]);
  else if (base64 !== undefined)
    notes.push(`${bytes(Buffer.byteLength(base64, 'base64'))}, ${value === null ? 'binary' : 'decoded'}`);
  else if (version !== null && !value) notes.push(value === null ? 'no data' : 'empty');
  return notes;
}
