import { JsonTokens, layOutJson, layOutValidJson, patchJson } from '@vivarium/values';
import { useMemo, useState } from 'react';

interface EditedText {
  /**
   * The text that was formatted. Each edit is patched into it, so undoing an edit restores its bytes. Null if
   * it was not JSON: then it stays unformatted, so that nothing moves at the moment when it becomes valid.
   */
  readonly original: JsonTokens | null;
  readonly shown: string;
  readonly text: string;
}

/**
 * Returns the formatted copy of a JSON text, and passes edits of that copy to `onChange` as edits of the text.
 * `isChecked` says that the text is known to be valid.
 */
export function useFormatted(
  text: string,
  isWanted: boolean,
  onChange: (text: string) => void,
  isChecked = false,
) {
  const [typed, setTyped] = useState<EditedText | null>(null);
  if (!isWanted && typed !== null) setTyped(null);
  const current = isWanted && typed?.text === text ? typed : null;
  const isFresh = isWanted && current === null;
  const layOut = isChecked ? layOutValidJson : layOutJson;
  const laidOut = useMemo(() => (isFresh ? layOut(text) : null), [isFresh, text, layOut]);
  const formatted = current === null ? laidOut : current.original === null ? null : current.shown;
  const type = (shown: string): void => {
    const original = formatted === null ? null : (current?.original ?? new JsonTokens(text));
    const patched = original === null ? shown : patchJson(original, shown);
    if (isWanted) setTyped({ original, shown, text: patched });
    onChange(patched);
  };
  return { shown: formatted ?? text, isFormatted: formatted !== null, type };
}
