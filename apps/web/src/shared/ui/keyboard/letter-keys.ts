import { useStore } from '../../store.ts';
import { storedChoice } from '../../stores/stored-choice.ts';
import { isTyping } from './is-typing.ts';

const letterKeys = storedChoice('vivarium.letterKeys', ['on', 'off']);

/** Returns whether single-letter shortcuts apply: the user has them turned on and is not typing in a field. */
export function allowsLetterShortcuts(target: EventTarget | null): boolean {
  return letterKeys.get() === 'on' && !isTyping(target);
}

export function useLetterKeys(): boolean {
  return useStore(letterKeys, (state) => state === 'on');
}

export function chooseLetterKeys(isOn: boolean): void {
  letterKeys.set(isOn ? 'on' : 'off');
}
