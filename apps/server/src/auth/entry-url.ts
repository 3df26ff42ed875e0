import type { Right } from '@vivarium/contract';
import type { SignInSecrets } from './secrets.ts';

/** Minimum time between two sign-in URLs printed to the terminal, ms. */
const PRINT_MS = 10_000;

/** Returns a one-time sign-in URL. `address` is the server's base URL; `rights` defaults to all rights. */
export function entryUrl(secrets: SignInSecrets, address: string, rights?: Iterable<Right>): string {
  return `${address}/enter?token=${secrets.newToken(rights)}`;
}

/**
 * Returns a callback that prints a new sign-in URL. It is called when somebody opens a used or expired URL. This is
 * safe, because only people who can read the server's output see the new URL.
 */
export function newUrlPrinter(
  secrets: SignInSecrets,
  address: () => string,
  print: (line: string) => void,
  nowMs: () => number,
): () => void {
  let printedAtMs = Number.NEGATIVE_INFINITY;
  return () => {
    if (nowMs() - printedAtMs < PRINT_MS) return;
    printedAtMs = nowMs();
    print(
      `Someone opened a used or expired sign-in link. Here is a new one: ${entryUrl(secrets, address())}`,
    );
  };
}
