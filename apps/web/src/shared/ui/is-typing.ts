/** Returns whether the focused element consumes letter keys: a text field, a dialog, or the tree (type-ahead). */
export function isTyping(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false;
  return (
    /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName) ||
    target.isContentEditable ||
    target.closest('[role=tree]:not([data-drawing]), dialog') !== null
  );
}
