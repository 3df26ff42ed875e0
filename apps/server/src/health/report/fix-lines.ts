import { stagesOf } from '@vivarium/contract';
import type { en } from '../engine/en.ts';
import type { ReportedFinding, ReportedStep } from './report.ts';

/** A line of plain text in a report or a message. */
export interface Line {
  readonly text: string;
  /** Marks a command or configuration, which can have several lines. */
  readonly isCode?: boolean;
  /** Marks the lines of a fix's steps. */
  readonly isStep?: boolean;
}

/** Returns the fix of a finding as lines: its numbered steps if it has any, otherwise its text and what to copy. */
export function fixLines({ fix, steps = [] }: ReportedFinding, t: (typeof en)['report']): Line[] {
  if (steps.length === 0) {
    const [text, ...copy] = fix.split('\n');
    return [
      { text: `${t.fix}: ${text}` },
      ...(copy.length === 0 ? [] : [{ text: copy.join('\n'), isCode: true }]),
    ];
  }
  const linesOf = ({ text, command, check, isLossy }: ReportedStep, at: number): Line[] => [
    { text: [`(${at + 1})`, ...(isLossy ? [t.lossy] : []), text].join(' ') },
    ...(command === undefined ? [] : [{ text: command, isCode: true }]),
    ...(check === undefined ? [] : [{ text: `${t.check}: ${check}` }]),
  ];
  return stagesOf(steps).flatMap((stage, at, { length }) => [
    { text: `${length > 1 ? t.fixStage(at + 1, length) : t.fix}:` },
    ...stage.flatMap(linesOf).map((line) => ({ ...line, isStep: true })),
  ]);
}
