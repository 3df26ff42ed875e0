import { KEY_HEADER, KEY_STORED } from '@vivarium/contract';
import { safeLocalStorage } from '../browser-storage.ts';

/**
 * Returns the header with the secret key, which proves that a request comes from this page. The key is kept in browser
 * storage, which is per origin, and not in a cookie, which would be sent to every port of the host. If no key is
 * stored, the header is sent empty; its presence still tells the server that the request comes from a page.
 */
export function keyHeaders(): Readonly<Record<string, string>> {
  return { [KEY_HEADER]: safeLocalStorage.get(KEY_STORED) ?? '' };
}

export function forgetKey(): void {
  safeLocalStorage.remove(KEY_STORED);
}
