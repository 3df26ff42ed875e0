/** What the user did in the editor's frame before the value arrived. */
interface EarlyInput {
  readonly text: string;
  hasFocus: boolean;
}

/** It waits for the editor of its own znode, even if another znode is opened first. */
const waiting = new Map<string, EarlyInput>();

/** Returns the input that waits for a znode, and forgets it. */
export function takeEarlyInput(path: string): EarlyInput | undefined {
  const input = waiting.get(path);
  waiting.delete(path);
  return input;
}

/** Collects a znode's input in `area`, until the returned function is called just before its removal. */
export function collectEarlyInput(path: string, area: HTMLTextAreaElement): () => void {
  area.value = takeEarlyInput(path)?.text ?? '';
  return () => {
    const input = { text: area.value, hasFocus: document.activeElement === area };
    if (input.text !== '' || input.hasFocus) waiting.set(path, input);
    // Only an editor that replaces the area at once inherits the focus.
    queueMicrotask(() => {
      input.hasFocus = false;
    });
  };
}
