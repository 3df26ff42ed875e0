/** Headers of every response. `contentPolicy` creates the Content-Security-Policy for each one. */
export const HEADERS = {
  'x-content-type-options': 'nosniff',
  'x-frame-options': 'DENY',
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'permissions-policy': 'camera=(), geolocation=(), microphone=(), clipboard-write=(self)',
} as const;

/**
 * Returns the Content-Security-Policy.
 *
 * @param nonce nonce of the one style element that the editor may add; null if the response is not an HTML page
 * @param scriptHash base64 SHA-256 of the one inline script that the response contains
 */
export function contentPolicy(nonce: string | null, scriptHash?: string): string {
  return [
    "default-src 'none'",
    scriptHash === undefined ? "script-src 'self'" : `script-src 'sha256-${scriptHash}'`,
    nonce === null ? "style-src 'self'" : `style-src 'self' 'nonce-${nonce}'`,
    "connect-src 'self'",
    "img-src 'self' data:",
    "font-src 'self'",
    "worker-src 'self'",
    "base-uri 'self'",
    "form-action 'self'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
  ].join('; ');
}
