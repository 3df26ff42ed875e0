import { KEY_HEADER, KEY_STORED } from '@vivarium/contract';

/**
 * Returns the header with the secret key that proves that a request comes from this page. The key is kept in browser
 * storage, which is per origin; a cookie would be sent to every port of the host. Without a stored key the header is
 * sent empty, which still shows that the request comes from a page.
 */
export function keyHeaders(): Readonly<Record<string, string>> {
  return { [KEY_HEADER]: storedKey() ?? '' };
}

export function forgetKey(): void {
  try {
    localStorage.removeItem(KEY_STORED);
  } catch {
    // Storage may be forbidden; then there is no stored key.
  }
}

function storedKey(): string | null {
  try {
    return localStorage.getItem(KEY_STORED);
  } catch {
    return null;
  }
}
