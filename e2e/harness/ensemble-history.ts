/** A client's write to a register (a test znode). Each value is written only once, so it identifies its write. */
export interface WriteRecord {
  readonly client: number;
  readonly register: string;
  readonly value: string;
  /** Znode version that the write requires; undefined for an unconditional write. */
  readonly expected: number | undefined;
  readonly invokedMs: number;
  readonly returnedMs: number;
  /** Undefined if the connection ended before the reply; the write may have taken effect, or may still do so. */
  readonly outcome: WriteOutcome | undefined;
}

export interface WriteOutcome {
  readonly zxid: bigint;
  /** Apache's error code; 0 on success. */
  readonly error: number;
  /** Version of the znode after the write; valid only on success. */
  readonly version: number;
}

export interface ReadRecord {
  readonly client: number;
  readonly register: string;
  readonly invokedMs: number;
  readonly returnedMs: number;
  /** Start time of the sync that this session completed just before the read. Undefined if there was no such sync. */
  readonly syncedMs: number | undefined;
  /** Zxid of the last transaction that the server had applied when it answered the read. */
  readonly zxid: bigint;
  readonly value: string;
  readonly version: number;
  readonly mzxid: bigint;
}

/** The recorded reads and writes of all clients. Each client's records are in the order of its requests. */
export class History {
  readonly writes: WriteRecord[] = [];
  readonly reads: ReadRecord[] = [];

  get acknowledged(): number {
    return this.writes.filter((write) => write.outcome?.error === 0).length;
  }

  get operations(): number {
    return this.writes.length + this.reads.length;
  }

  /** Returns the time intervals between consecutive acknowledged writes, longest first. */
  gapsMs(): number[] {
    const at = this.writes.filter((write) => write.outcome?.error === 0).map((write) => write.returnedMs);
    at.sort((a, b) => a - b);
    const gaps = at.slice(1).map((time, index) => time - at[index]!);
    return gaps.sort((a, b) => b - a);
  }
}

/** A write and its position in the order of all transactions. */
interface Placed {
  readonly write: WriteRecord;
  readonly zxid: bigint;
  readonly version: number;
}

/** Throws if the history contains contradictions. The message lists the first 20. */
export function expectConsistent(history: History): void {
  const wrong = contradictions(history);
  if (wrong.length > 0) throw new Error(`${wrong.length} contradictions\n${wrong.slice(0, 20).join('\n')}`);
}

/**
 * Checks the history and returns each contradiction as one sentence. Every reply contains a zxid, so the order of all
 * writes is known and need not be searched for. An empty result means that writes are linearizable, reads that follow a
 * sync are linearizable too, and all reads are sequentially consistent.
 */
export function contradictions(history: History): string[] {
  const found: string[] = [];
  const placed = place(history, found);
  checkOrder(placed, history, found);
  checkRealTime(history, found);
  checkSessions(history, found);
  checkReads(history, placed, found);
  checkRefusals(history, placed, found);
  return found;
}

const badVersion = -103;

/**
 * Returns the writes that took effect, by register, each with its zxid and version. If a write got no reply, its zxid
 * and version are taken from the reads that returned its value.
 */
function place(history: History, found: string[]): Map<string, Placed[]> {
  const byValue = new Map<string, WriteRecord>();
  const known = new Map<WriteRecord, Placed>();
  for (const write of history.writes) {
    byValue.set(write.value, write);
    if (write.outcome?.error === 0) {
      known.set(write, { write, zxid: write.outcome.zxid, version: write.outcome.version });
    }
  }
  for (const read of history.reads) {
    const write = byValue.get(read.value);
    if (write === undefined || write.register !== read.register) {
      found.push(`${name(read)} saw "${read.value}", which nobody wrote there`);
    } else if (write.outcome !== undefined && write.outcome.error !== 0) {
      found.push(`${name(read)} saw "${read.value}", whose write was refused with ${write.outcome.error}`);
    } else {
      const before = known.get(write) ?? { write, zxid: read.mzxid, version: read.version };
      known.set(write, before);
      if (before.zxid !== read.mzxid || before.version !== read.version) {
        const places = `${hex(before.zxid)} version ${before.version}, ${hex(read.mzxid)} version ${read.version}`;
        found.push(`${name(read)} saw "${read.value}" in two places: ${places}`);
      }
    }
  }
  const registers = new Map<string, Placed[]>();
  for (const one of known.values()) {
    const writes = registers.get(one.write.register) ?? [];
    writes.push(one);
    registers.set(one.write.register, writes);
  }
  return registers;
}

/**
 * Checks that, in zxid order, each write increases the version of its register by one. A gap is allowed for each write
 * that got no reply and whose value was never read.
 */
function checkOrder(placed: ReadonlyMap<string, Placed[]>, history: History, found: string[]): void {
  for (const [register, writes] of placed) {
    writes.sort((a, b) => (a.zxid < b.zxid ? -1 : 1));
    const seen = new Set(writes.map(({ write }) => write));
    let unseen = history.writes.filter((write) => write.register === register && !write.outcome).length;
    for (const { write } of writes) if (write.outcome === undefined && seen.has(write)) unseen -= 1;
    for (const [index, after] of writes.entries()) {
      const before = writes[index - 1];
      if (before === undefined) continue;
      const missing = after.version - before.version - 1;
      if (after.zxid === before.zxid) found.push(`${register}: two writes at ${hex(after.zxid)}`);
      if (missing < 0) {
        found.push(`${register}: version ${before.version} before, ${after.version} at ${hex(after.zxid)}`);
      }
      if (missing > 0) unseen -= missing;
      if (after.write.expected !== undefined && after.version !== after.write.expected + 1) {
        found.push(
          `${register}: "${after.write.value}" at ${after.version} expected ${after.write.expected}`,
        );
      }
    }
    if (unseen < 0)
      found.push(`${register}: ${-unseen} versions more than writes that could be without a reply`);
  }
}

/**
 * Checks real-time order: if a write was answered before another operation started, the write must be ordered first. A
 * read is checked only if it follows a sync.
 */
function checkRealTime(history: History, found: string[]): void {
  const done = history.writes.filter((write) => write.outcome !== undefined);
  const returns = [...done].sort((a, b) => a.returnedMs - b.returnedMs);
  const asked = [
    ...done.map((write) => ({ atMs: write.invokedMs, zxid: write.outcome!.zxid, what: `"${write.value}"` })),
    ...history.reads
      .filter((read) => read.syncedMs !== undefined)
      .map((read) => ({ atMs: read.syncedMs!, zxid: read.zxid, what: `${name(read)} after a sync` })),
  ].sort((a, b) => a.atMs - b.atMs);
  let next = 0;
  let latest: WriteRecord | undefined;
  for (const { atMs, zxid, what } of asked) {
    while (next < returns.length && returns[next]!.returnedMs < atMs) {
      const write = returns[next]!;
      if (latest === undefined || write.outcome!.zxid > latest.outcome!.zxid) latest = write;
      next += 1;
    }
    if (latest !== undefined && latest.outcome!.zxid > zxid) {
      found.push(
        `${what} at ${hex(zxid)}, but "${latest.value}" had returned with ${hex(latest.outcome!.zxid)}`,
      );
    }
  }
}

/** Checks that no client sees an older state than it has already seen, whichever member it uses. */
function checkSessions(history: History, found: string[]): void {
  const last = new Map<number, bigint>();
  const steps = [
    ...history.writes.flatMap(({ client, invokedMs, outcome, value }) =>
      outcome === undefined ? [] : [{ client, invokedMs, zxid: outcome.zxid, what: `"${value}"` }],
    ),
    ...history.reads.map((read) => ({ ...read, what: name(read) })),
  ].sort((a, b) => a.invokedMs - b.invokedMs);
  for (const { client, zxid, what } of steps) {
    const before = last.get(client) ?? 0n;
    if (zxid < before) found.push(`client ${client} was at ${hex(before)}, then ${what} at ${hex(zxid)}`);
    else last.set(client, zxid);
  }
}

/** Checks that each read returns the last write whose zxid is at most the zxid in the read's reply. */
function checkReads(history: History, placed: ReadonlyMap<string, Placed[]>, found: string[]): void {
  for (const read of history.reads) {
    const writes = placed.get(read.register) ?? [];
    const due = writes[countBefore(writes, read.zxid + 1n) - 1];
    if (due === undefined || due.zxid === read.mzxid) continue;
    const late = read.mzxid < due.zxid;
    const seen = `"${read.value}" of ${hex(read.mzxid)}`;
    const what = late ? `not "${due.write.value}" of ${hex(due.zxid)}` : `which lies ahead`;
    found.push(`${name(read)} at ${hex(read.zxid)} saw ${seen}, ${what}`);
  }
}

/** Checks that a conditional write is refused only if its znode did not have the expected version. */
function checkRefusals(history: History, placed: ReadonlyMap<string, Placed[]>, found: string[]): void {
  for (const { outcome, expected, register, value } of history.writes) {
    if (outcome === undefined || outcome.error === 0) continue;
    if (outcome.error !== badVersion || expected === undefined) {
      found.push(`"${value}" was refused with ${outcome.error}`);
      continue;
    }
    const writes = placed.get(register) ?? [];
    const before = writes[countBefore(writes, outcome.zxid) - 1];
    const after = writes[countBefore(writes, outcome.zxid + 1n)];
    // If the writes before and after the refused one have non-consecutive versions, an unobserved write may lie
    // between.
    const isCertain = before !== undefined && after?.version === before.version + 1;
    if (isCertain && before.version === expected) {
      found.push(`"${value}" was refused at ${hex(outcome.zxid)}, but the version was ${expected}`);
    }
  }
}

/** Counts the writes whose zxid is lower than `zxid`, by binary search. */
function countBefore(writes: readonly Placed[], zxid: bigint): number {
  let low = 0;
  let high = writes.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (writes[middle]!.zxid < zxid) low = middle + 1;
    else high = middle;
  }
  return low;
}

function name(read: ReadRecord): string {
  return `a read of ${read.register} by client ${read.client}`;
}

function hex(zxid: bigint): string {
  return `0x${zxid.toString(16)}`;
}
