import type { en } from '../engine/en.ts';
import type { ReportedFinding } from './report.ts';

/** A line of plain text in a report or a message. */
export interface ReportLine {
  readonly text: string;
  /** Marks a command or configuration, which can have several lines. */
  readonly isCode?: boolean;
}

/** Returns the fix of a finding as lines: its text, its command, and the procedure to read. */
export function fixLines({ fix, procedure }: ReportedFinding, t: (typeof en)['report']): ReportLine[] {
  const [text, ...copy] = fix.split('\n');
  return [
    { text: `${t.fix}: ${text}` },
    ...(copy.length === 0 ? [] : [{ text: copy.join('\n'), isCode: true }]),
    ...(procedure === undefined ? [] : [{ text: t.procedure(procedure) }]),
  ];
}
