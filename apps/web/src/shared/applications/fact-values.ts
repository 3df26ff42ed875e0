import type { RecognisedFacts } from '@vivarium/contract';
import type { Fill } from '../i18n/message.ts';

/** A value as a text receives it; undefined if it could not be read. */
export type Value = Fill[string] | undefined;

/** The value of a role that nobody holds. No holder can have this name, because names are strings. */
export const VACANT = 0;
/** The value of a role whose holder's name is masked. */
export const MASKED = -1;

/**
 * Returns an application's facts as the values of a text. A flag becomes 0 or 1, and a role becomes the name of its
 * holder, `VACANT` or `MASKED`. Values that could not be read are left out.
 */
export function factValues(facts: RecognisedFacts): Fill {
  const values: Record<string, string | number> = {};
  for (const [name, value] of Object.entries(facts)) {
    if (typeof value !== 'object') values[name] = typeof value === 'boolean' ? Number(value) : value;
    else if (value?.is === 'held') values[name] = value.by;
    else if (value?.is === 'vacant') values[name] = VACANT;
    else if (value?.isMasked) values[name] = MASKED;
  }
  return values;
}
