import { englishReason, faultSentence, type Reason } from '@vivarium/engine';
import { printable } from '../server/logger.ts';
import type { WordContext } from './context.ts';

/**
 * Formats the fault lines at the end of the `srvr` answer; "" if there are no faults. A full disk and the faults of an
 * ensemble appear twice: as JSON for the dashboard, and as a sentence for people.
 * Apache has no such lines, but tools skip lines that they do not know.
 */
export function faultLines(context: WordContext): string {
  const diskFull = context.diskFull();
  const faults = context.quorum()?.faults ?? [];
  return [
    diskFull === null ? '' : dataLine({ kind: 'diskFull', reason: diskFull }),
    ...faults.map(dataLine),
    diskLine(diskFull),
    ...faults.map((fault) => sentenceLine(faultSentence(fault))),
  ].join('');
}

/** Returns the `Fault:` line that reports a full disk, or "" if the disk is not full. */
export function diskLine(diskFull: Reason | null): string {
  return diskFull === null ? '' : sentenceLine(`the disk is full: ${englishReason(diskFull)}`);
}

/** Formats a `Fault:` line. Escapes control characters, because the sentence may quote a peer's certificate. */
function sentenceLine(sentence: string): string {
  return `Fault: ${printable(sentence)}\n`;
}

/**
 * Formats a fault as a JSON line. Writes the word "Mode" with a JSON escape, because `zkServer.sh status` treats any
 * line with that word as the server's mode. `cause` is for a dashboard that does not know the reason's code.
 */
function dataLine(fault: { readonly kind: string; readonly reason?: Reason }): string {
  const json = JSON.stringify({ ...fault, cause: fault.reason && englishReason(fault.reason) });
  return `Fault data: ${printable(json).replaceAll('Mode', '\\u004dode')}\n`;
}
