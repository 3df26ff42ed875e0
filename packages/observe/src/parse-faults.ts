import type { Reason, StandingFault } from '@vivarium/timeline';
import { type ReportedFault, readFaultData } from './fault-data.ts';

const DATA = /^Fault data: (.+)$/gm;

/**
 * Returns the configuration problems that Vivarium's members list at the end of their answer to `srvr`.
 * Apache's members have no such lines. Unknown and malformed faults are skipped.
 */
export function parseFaults(text: string): StandingFault[] {
  return reportedFaults(text).filter((fault) => fault.kind !== 'diskFull');
}

/** Returns the reason if a Vivarium member's answer says that its disk is full; null for any other answer. */
export function parseFullDisk(text: string): Reason | null {
  return reportedFaults(text).find((fault) => fault.kind === 'diskFull')?.reason ?? null;
}

function reportedFaults(text: string): ReportedFault[] {
  return [...text.matchAll(DATA)].flatMap(([, json = '']) => readFaultData(json) ?? []);
}
