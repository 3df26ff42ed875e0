interface EarlyKeys {
  /** Whether the user pressed Ctrl+K, which opens the command palette, before the page had loaded. */
  readonly isOpen: boolean;
  readonly typed: string;
}

declare global {
  /** Set by `early-keys.js`. Stops its listener and returns the recorded keys. */
  var takeEarlyKeys: (() => EarlyKeys) | undefined;
}

/**
 * Returns the text typed into the palette while the page was loading; null if the user did not press Ctrl+K in that
 * time.
 */
export function takeEarlyText(): string | null {
  const early = globalThis.takeEarlyKeys?.();
  globalThis.takeEarlyKeys = undefined;
  return early?.isOpen === true ? early.typed : null;
}
