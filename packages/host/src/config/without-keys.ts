import { replaceProperties } from '@vivarium/config';

/** Removes the lines of some keys from a properties file. Keeps comments, blank lines and the order of the rest. */
export function withoutKeys(text: string, isRemoved: (key: string) => boolean): string {
  return replaceProperties(text, (key, written) => (isRemoved(key) ? '' : written));
}
