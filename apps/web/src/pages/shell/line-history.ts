const RETAINED_LINES_MAX = 200;

/**
 * Command history of the shell and the position reached with the arrow keys. Moving past the newest line restores the
 * unfinished input.
 */
export interface LineHistory {
  readonly lines: readonly string[];
  /** Position in the history, counted from the end; 0 is the line being typed. */
  readonly back: number;
  /** Unfinished input, saved when the user started to browse the history. */
  readonly draft: string;
}

export const emptyHistory: LineHistory = { lines: [], back: 0, draft: '' };

/** Adds a line, unless it repeats the newest one. */
export function addToHistory({ lines }: LineHistory, line: string): LineHistory {
  const retained = line === lines.at(-1) ? lines : [...lines, line].slice(-RETAINED_LINES_MAX);
  return { lines: retained, back: 0, draft: '' };
}

/**
 * Moves through the command history: `by` is 1 for an older line, -1 for a newer one. Returns the updated history and
 * the text for the input field.
 */
export function moveInHistory(
  history: LineHistory,
  by: 1 | -1,
  typed: string,
): readonly [LineHistory, string] {
  const { lines } = history;
  const draft = history.back === 0 ? typed : history.draft;
  const back = Math.min(lines.length, Math.max(0, history.back + by));
  return [{ lines, back, draft }, back === 0 ? draft : (lines.at(-back) ?? draft)];
}

/** Whether text may be saved in browser storage. `addauth` and the ACL of a user may not, because they can contain a password. */
export const isKeepable = (text: string): boolean =>
  !/(?:^|[\s"'#])addauth\b|\b(?:auth|digest):[^:\s]+:/i.test(text);
