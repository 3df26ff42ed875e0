import {
  answersTo,
  type BlindSpot,
  CONFIRMATIONS,
  type Confirmation,
  type Fault,
  type ShellConsent,
  type ShellLine,
  type ShellResult,
  type Word,
  type WriteGuard,
} from '@vivarium/contract';
import { runShellLine } from '../../shared/api/shell.ts';
import { tabStorage } from '../../shared/browser-storage.ts';
import { ensembleKey } from '../../shared/http/address.ts';
import { faultOf } from '../../shared/http/fault.ts';
import type { ImpactCheck } from '../../shared/impact/use-impact.ts';
import { createStore } from '../../shared/store.ts';
import { impactOfCommand } from './command-impact.ts';
import { cutValueOf } from './cut-value.ts';
import { askMembers, pipelineOf, wordOf } from './four-letter.ts';
import { grepFilterOf } from './grep.ts';
import { addToHistory, emptyHistory, isKeepable, type LineHistory } from './line-history.ts';

/** An entry of the shell transcript: a command with its output, or a watch notification if `line` is null. */
export interface TranscriptEntry {
  readonly id: number;
  readonly line: string | null;
  /** The user's confirmation of a write, such as a reason and a ticket number. It was sent with the command. */
  readonly guard?: WriteGuard;
  /** The user's answer to the question that the command had. */
  readonly consent?: ShellConsent;
  /** Whether the user has declined to confirm the command. */
  readonly isDeclined?: boolean;
  /** The command's effects on applications. */
  readonly impact?: ImpactCheck;
  /** The part of the value that the command would store, if it drops the other words. */
  readonly cutValue?: string;
  /** Null while the command is running, or if it was not run. */
  readonly result: Omit<ShellResult, 'session'> | null;
  /** The members that did not answer a four-letter command. */
  readonly blind?: readonly BlindSpot[];
  /** Whether a four-letter command was not sent, because something other than grep follows it. */
  readonly hasBadPipeline?: boolean;
  /** Set if the server refused to run the line. */
  readonly fault: Fault | null;
  /** Whether the command ran in a new session because the previous one had ended. */
  readonly isAnew: boolean;
  /** Lines that were submitted together with this one, but were skipped because this one failed. */
  readonly notRun: readonly string[];
}

export interface ShellState {
  readonly session: string | null;
  readonly entries: readonly TranscriptEntry[];
  readonly history: LineHistory;
}

const RETAINED_ENTRIES_MAX = 200;
const STORED = ensembleKey('vivarium.shell');

/** State of the shell. It is kept while the user visits other pages; its session and history also survive a reload. */
export const shell = createStore<ShellState>({ ...stored(), entries: [] });
let nextId = 1;
/** Queue that sends command lines one at a time. The first command opens the session that later commands use. */
let queue: Promise<void> = Promise.resolve();

/** Whether the command was not sent, because it cuts its value or may harm an application, and is not confirmed. */
export function isHeld({
  line,
  impact,
  cutValue,
}: Pick<TranscriptEntry, 'line' | 'impact' | 'cutValue'>): boolean {
  if (cutValue !== undefined) return true;
  // The review of a recursive delete asks for the name instead.
  return Boolean(impact?.confirmations.length) && !/^\s*deleteall\s/.test(line ?? '');
}

export const isRunning = (entry: TranscriptEntry): boolean =>
  entry.result === null && entry.fault === null && !isHeld(entry);

/** Runs typed lines one after the other, and stops at the first that fails or is held. */
export function runLines(lines: readonly string[], guard?: WriteGuard): void {
  const run = async (id: number, line: string): Promise<boolean> => {
    const impact = await impactOfCommand(line);
    const cutValue = cutValueOf(line);
    const warnings = { ...(impact && { impact }), ...(cutValue !== null && { cutValue }) };
    change(id, { ...warnings, ...(guard && { guard }) });
    return !isHeld({ line, ...warnings }) && send(id, line, guard, {});
  };
  runEach(lines, run);
}

function runEach(lines: readonly string[], run: (id: number, line: string) => Promise<boolean>): void {
  const [first] = lines;
  if (first === undefined) return;
  // Show the first line at once, even while earlier lines are running.
  let id = begin(first);
  queue = queue.then(async () => {
    for (const [index, line] of lines.entries()) {
      if (index > 0) id = begin(line);
      if (await run(id, line)) continue;
      change(id, { notRun: lines.slice(index + 1) });
      return;
    }
  });
}

/** Runs the line of an entry with further confirmations, in place of that entry, unless it is still running. */
export function confirm(entry: TranscriptEntry, guard: WriteGuard = {}, consent: ShellConsent = {}): void {
  const { line, notRun, impact } = entry;
  const current = shell.get();
  if (line === null || current.entries.some((each) => each.line === line && isRunning(each))) return;
  shell.set({ ...current, entries: current.entries.filter(({ id }) => id !== entry.id) });
  const id = begin(line);
  // A later question still needs the effects, unless the user has just accepted them.
  if (impact !== undefined && !isHeld(entry)) change(id, { impact });
  queue = queue.then(async () => {
    await send(
      id,
      line,
      { ...entry.guard, ...answersTo(impact?.confirmations ?? []), ...guard },
      { ...entry.consent, ...consent },
    );
    change(id, { notRun });
  });
}

/** Returns the confirmations of a refusal that Shell asks for below the command. A dialog or a plan asks for the others. */
export function askedBy({ fault }: TranscriptEntry): Confirmation[] {
  const list = fault?.confirmations ?? [];
  const asked = list.filter(({ code }) => !CONFIRMATIONS[code].dialog && !CONFIRMATIONS[code].asksName);
  return asked[0] === list[0] ? asked : [];
}

/** Returns the last command, if it waits only for its review. Questions about harm need their own button. */
export function lastReviewOf({ entries }: ShellState): TranscriptEntry | null {
  const entry = entries.findLast(({ line }) => line !== null);
  return entry?.fault?.code === 'REVIEW_NEEDED' && askedBy(entry).length === 1 && !entry.isDeclined
    ? entry
    : null;
}

export function confirmLastReview(): void {
  const entry = lastReviewOf(shell.get());
  if (entry !== null) confirm(entry, { reviewed: true });
}

export function decline({ id }: TranscriptEntry): void {
  change(id, { isDeclined: true });
}

function begin(line: string): number {
  const before = shell.get();
  const id = nextId++;
  const entry: TranscriptEntry = { id, line, result: null, fault: null, isAnew: false, notRun: [] };
  shell.set({
    session: before.session,
    entries: [...before.entries, entry].slice(-RETAINED_ENTRIES_MAX),
    history: addToHistory(before.history, line),
  });
  return id;
}

/** Returns whether the command succeeded. */
async function send(
  id: number,
  line: string,
  guard: WriteGuard | undefined,
  consent: ShellConsent,
): Promise<boolean> {
  const { session } = shell.get();
  const given = { consent, ...(guard === undefined ? {} : { guard }) };
  change(id, given);
  try {
    const word = wordOf(line);
    if (word !== undefined) return await sendWord(id, word, pipelineOf(line));
    const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
    const { session: now, ...result } = await runShellLine({
      session,
      line,
      timeZone,
      ...given,
    });
    shell.set({ ...shell.get(), session: now });
    change(id, { result, isAnew: session !== null && now !== session });
    return result.exitCode === 0 && result.terminalOnly === null && result.cut !== 'time';
  } catch (error) {
    change(id, { fault: faultOf(error) });
    return false;
  } finally {
    store();
  }
}

/** Sends a four-letter command to all members. Returns whether any line of their answers passed the pipeline. */
async function sendWord(id: number, word: Word, pipeline: string): Promise<boolean> {
  const filter = grepFilterOf(pipeline);
  const { lines, blind } = filter === null ? { lines: [], blind: [] } : await askMembers(word, filter);
  const watches = shell.get().entries.findLast(({ result }) => result !== null)?.result?.watches ?? false;
  const exitCode = lines.length > 0 ? 0 : 1;
  change(id, {
    blind,
    hasBadPipeline: filter === null,
    result: { lines, cut: null, exitCode, code: null, terminalOnly: null, watches },
  });
  return exitCode === 0;
}

/** Appends watch notifications to the transcript. */
export function addEvents(lines: readonly ShellLine[]): void {
  if (lines.length === 0) return;
  const current = shell.get();
  const result = {
    lines: [...lines],
    cut: null,
    exitCode: 0,
    code: null,
    terminalOnly: null,
    watches: true,
  };
  const entry: TranscriptEntry = { id: nextId++, line: null, result, fault: null, isAnew: false, notRun: [] };
  shell.set({ ...current, entries: [...current.entries, entry].slice(-RETAINED_ENTRIES_MAX) });
}

export function setHistory(history: LineHistory): void {
  shell.set({ ...shell.get(), history });
}

export function clearEntries(): void {
  shell.set({ ...shell.get(), entries: [] });
}

function change(id: number, fields: Partial<TranscriptEntry>): void {
  const current = shell.get();
  const entries = current.entries.map((each) => (each.id === id ? { ...each, ...fields } : each));
  shell.set({ ...current, entries });
}

function stored(): Pick<ShellState, 'session' | 'history'> {
  const saved = tabStorage.getJson(STORED) as { session: string; lines: string[] } | null;
  if (saved !== null) return { session: saved.session, history: { ...emptyHistory, lines: saved.lines } };
  return { session: null, history: emptyHistory };
}

function store(): void {
  const { session, history } = shell.get();
  const lines = history.lines.filter(isKeepable);
  tabStorage.set(STORED, JSON.stringify({ session, lines }));
}
