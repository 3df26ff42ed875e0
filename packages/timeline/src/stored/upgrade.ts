// Converts the parts of stored failovers and events to today's types. The server applies these functions when it reads
// its files, and the web app when it opens an exported recording. Each leaves data in today's format unchanged.

import type { HighestClientTotal } from '../model/clients.ts';
import { readReason } from './read-reason.ts';

type Stored = Readonly<Record<string, unknown>>;

/** Releases up to 0.8 stored the English text `cause` beside `reason`, and the first release stored only the text. */
export function upgradeReason(stored: Stored): Stored {
  if (!('cause' in stored)) return stored;
  const { cause, ...rest } = stored;
  return { ...rest, reason: rest.reason ?? (typeof cause === 'string' ? readReason(cause) : null) };
}

/** Converts a mark or a state change, whose `dataSource` releases up to 0.8 stored as `means`. */
export function upgradeObservation({ means, ...rest }: Stored): Stored {
  return upgradeReason(means === undefined ? rest : { ...rest, dataSource: means });
}

/** Version 0.7 stored new connections apart from `after`, and did not name the members that a partial total covers. */
export function upgradeRecovery({ transient: _transient, unconfirmed, ...rest }: Stored): Stored {
  const { after, verdict, beforeOn, afterOn } = rest;
  if (typeof after !== 'number') return rest;
  if (verdict === 'unknown' && beforeOn === undefined && afterOn === undefined)
    return { ...rest, after: null };
  return { ...rest, after: after + (typeof unconfirmed === 'number' ? unconfirmed : 0) };
}

/** Reads the only client total that releases before 0.7 stored; undefined if the clients were not counted again. */
export function readHighestTotal(stored: Stored): HighestClientTotal | undefined {
  const { before, after, afterTMs, untilTMs, isPartial } = stored;
  if (typeof before !== 'number' || typeof after !== 'number') return undefined;
  // The run that stored it may have ended while it awaited clients.
  return {
    before,
    after,
    afterTMs: Number(afterTMs),
    untilTMs: Number(untilTMs ?? afterTMs),
    isPartial: isPartial === true,
  };
}
