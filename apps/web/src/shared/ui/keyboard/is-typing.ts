/** Returns whether the focused element consumes letter keys: a text field, a dialog, or the tree (type-ahead). */
export function isTyping(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false;
  return (
    /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName) ||
    target.isContentEditable ||
    target.closest('[role=tree]:not([data-drawing]), dialog') !== null
  );
}

/** Whether a key types a character with AltGr, or with Option on a Mac, as `@` does on many layouts. */
export function isAltCharacter({ key, altKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
  if (!altKey || metaKey || !/^[^a-z\d\s]$/i.test(key)) return false;
  // Windows can report AltGr as Ctrl+Alt.
  return navigator.platform.startsWith('Mac') ? !ctrlKey : ctrlKey;
}
