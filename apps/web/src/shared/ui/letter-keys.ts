import { type KeyboardEvent, useRef } from 'react';
import { useStore } from '../store.ts';
import { keptChoice } from '../stores/kept-choice.ts';
import { isTyping } from './is-typing.ts';

const letterKeys = keptChoice('vivarium.letterKeys', ['on', 'off']);

/** Returns whether single-letter shortcuts apply: the user has them turned on and is not typing in a field. */
export function takesLetters(target: EventTarget | null): boolean {
  return letterKeys.get() === 'on' && !isTyping(target);
}

export function useLetterKeys(): boolean {
  return useStore(letterKeys, (now) => now === 'on');
}

export function chooseLetterKeys(isOn: boolean): void {
  letterKeys.set(isOn ? 'on' : 'off');
}

/**
 * For a table in which typing edits a cell. Returns a function that is given each typed character, and says whether it
 * belongs to a shortcut of the page instead. From the first edit on, all characters are text.
 */
export function useShortcutKeys(isEditing: boolean): (event: KeyboardEvent) => boolean {
  const hasEdited = useRef(false);
  hasEdited.current ||= isEditing;
  const followsG = useRef(false);
  return ({ key, target }) => {
    const isShortcut = followsG.current || /[g?.]/i.test(key);
    followsG.current = key.toLowerCase() === 'g';
    return isShortcut && !hasEdited.current && takesLetters(target);
  };
}
