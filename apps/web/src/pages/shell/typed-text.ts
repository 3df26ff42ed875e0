import { confirmUnload, tabStorage } from '../../shared/browser-storage.ts';
import { ensembleKey } from '../../shared/http/address.ts';
import { createStore } from '../../shared/store.ts';
import { isKeepable } from './line-history.ts';

const STORED = ensembleKey('vivarium.shellText');

/** Text in the shell's input field. It survives a reload, unless it contains credentials. */
export const typedText = createStore(tabStorage.get(STORED) ?? '');

typedText.subscribe(() => {
  const text = typedText.get();
  // Nothing of a script is kept without its `addauth`, because the rest would run with another identity.
  if (text === '' || !isKeepable(text) || !tabStorage.set(STORED, text)) tabStorage.remove(STORED);
});
confirmUnload(() => typedText.get() !== '' && tabStorage.get(STORED) === null);
