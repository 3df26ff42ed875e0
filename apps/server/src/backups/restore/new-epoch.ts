import { StartError } from '@vivarium/host';

/** Our members cannot go beyond this epoch; see `Zxid`. */
const EPOCH_MAX = 2 ** 21 - 2;
/** Elections that a restored ensemble can have at least. */
const ROOM = 1_000;
const MARGIN = 1_000;
/** Elections that the ensemble of an earlier restore may have had. */
const STEP = 100;

/**
 * Returns the epoch of a restored folder. A server refuses clients that have seen a later zxid than its own, and the
 * old ensemble may have had elections after `highestEpoch`. The margin grows by one for each minute of `ageMs`, which counts
 * from the same time for every moment of a source.
 * @param restored the highest epoch of an earlier restore, if the source remembers it
 * @throws StartError
 */
export function newEpoch(
  highestEpoch: number,
  ageMs: number,
  chosen: number | undefined,
  restored = 0,
): number {
  const highest = EPOCH_MAX - ROOM;
  if (highestEpoch >= highest)
    throw new StartError(
      `the source has reached epoch ${highestEpoch}, but the highest epoch allowed in a restored directory is ${highest}`,
    );
  if (chosen !== undefined && (chosen <= highestEpoch || chosen > highest))
    throw new StartError(
      `--epoch ${chosen}: must be from ${highestEpoch + 1} to ${highest}, because the source has reached epoch ${highestEpoch}`,
    );
  const margin = MARGIN + Math.floor(Math.max(0, ageMs) / 60_000);
  const raised = highestEpoch + Math.min(margin, Math.ceil((highest - highestEpoch) / 2));
  return chosen ?? Math.max(raised, Math.min(restored + STEP, highest));
}
