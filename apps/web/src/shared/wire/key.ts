import { KEY_HEADER, KEY_STORED } from '@vivarium/contract';

/**
 * Returns the header that proves that a request comes from this page. Its key is kept in browser storage, which is per
 * origin, whereas cookies go to every port of a host. Even when empty, the header shows that a page sent it.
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
