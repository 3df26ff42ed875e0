import { withWords } from '../../i18n/language.ts';
import { streamStore } from '../../stores/stream-store.ts';
import { isNewerServed } from '../../stores/version.ts';

/** Pause between two attempts to load a module, ms. */
const AGAIN_MS = 1_000;
/** Maximum number of attempts while the server is reachable; after that the file is assumed to be missing. */
const TRIES = 3;

/**
 * Lazily loads a module and its translations. Keeps retrying while the server is unreachable; the current screen stays
 * visible meanwhile. Rejects if the server now runs another version, which no longer serves this module.
 */
export async function loadModule<T>(load: () => Promise<T>, againMs = AGAIN_MS): Promise<T> {
  for (let tries = 1; ;) {
    try {
      return await withWords(load());
    } catch (cause) {
      const { state } = streamStore.get().link;
      if (state !== 'lost' && state !== 'stale') tries += 1;
      // Do not rethrow the browser's import error: the router would reload the page and lose unsaved input.
      if (tries > TRIES || (await isNewerServed()))
        throw new Error('this code of the page is served no more', { cause });
      await new Promise((resolve) => setTimeout(resolve, againMs));
    }
  }
}
