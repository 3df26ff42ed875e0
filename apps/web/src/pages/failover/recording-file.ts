import type { FailoverView } from '@vivarium/contract';
import { readHighestTotal, upgradeObservation, upgradeRecovery } from '@vivarium/timeline';

const FORMAT = 'vivarium-failover';
const VERSION = 2;

/** Serialises a failover recording to a file that other Vivarium installations can open. */
export function recordingText(view: FailoverView): string {
  return `${JSON.stringify({ format: FORMAT, version: VERSION, record: view }, null, 1)}\n`;
}

export function recordingName({ summary }: FailoverView): string {
  const day = new Date(summary.startedAtMs).toISOString().slice(0, 19).replaceAll(':', '-');
  return `failover-e${summary.toEpoch ?? 'x'}-${day}.json`;
}

/** Reasons why a file cannot be played. */
export type RecordingFault = 'notJson' | 'notRecording' | 'otherVersion';

export class RecordingError extends Error {
  readonly fault: RecordingFault;

  constructor(fault: RecordingFault) {
    super(fault);
    this.fault = fault;
  }
}

/**
 * Parses an exported failover recording.
 * @throws RecordingError if the text is not a recording that this page can play
 */
export function readRecording(text: string): FailoverView {
  let read: unknown;
  try {
    read = JSON.parse(text);
  } catch {
    throw new RecordingError('notJson');
  }
  if (!isObject(read) || read.format !== FORMAT) throw new RecordingError('notRecording');
  if (read.version !== 1 && read.version !== VERSION) throw new RecordingError('otherVersion');
  const { record } = read;
  if (!isObject(record) || !isObject(record.summary)) throw new RecordingError('notRecording');
  const { summary, lanes, marks } = record;
  const isWhole =
    typeof summary.startedAtMs === 'number' &&
    isObject(summary.cause) &&
    isListOf(lanes, ({ member, bands }) => typeof member === 'number' && Array.isArray(bands)) &&
    isListOf(marks, ({ kind, tMs, n }) => typeof kind === 'string' && isFiniteTime(tMs) && isFiniteTime(n));
  if (!isWhole) throw new RecordingError('notRecording');
  const upgraded = { ...record, summary: upgradeSummary(summary), marks: marks.map(upgradeObservation) };
  return upgraded as unknown as FailoverView;
}

/** Converts a summary of version 1, which has the highest client total in `clients`. */
function upgradeSummary(summary: Record<string, unknown>): Record<string, unknown> {
  const { clients, gapResolutionMs: _resolution, membersWithFigures: _members, ...rest } = summary;
  if (isObject(rest.clientRecovery)) return { ...rest, clientRecovery: upgradeRecovery(rest.clientRecovery) };
  return isObject(clients) ? { ...rest, highestClientTotal: readHighestTotal(clients) } : rest;
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isFiniteTime = (value: unknown): boolean => typeof value === 'number' && Number.isFinite(value);

const isListOf = (
  value: unknown,
  fits: (each: Record<string, unknown>) => boolean,
): value is Record<string, unknown>[] =>
  Array.isArray(value) && value.every((each) => isObject(each) && fits(each));
