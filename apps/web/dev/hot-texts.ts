import type { Plugin } from 'vite';

/** Matches a catalogue of texts, such as `en.ts` or `add-zh.ts`. It exports them under the name of its language. */
const CATALOGUE = /\/apps\/web\/src\/.*[/-](en|zh)\.ts$/;

/** Importers keep the version of a catalogue that they were loaded with, so all earlier versions get the edited texts. */
const updateEarlier = (name: string): string => `
import.meta.hot.data.versions ??= [];
for (const earlier of import.meta.hot.data.versions) Object.assign(earlier, ${name});
import.meta.hot.data.versions.push(${name});
`;

/**
 * Updates edited texts in the open page. Stores and the entry point import catalogues too, so Vite alone would reload
 * the page, which closes the dialog whose label is being edited.
 */
export function hotTexts(): Plugin {
  return {
    name: 'hot-texts',
    apply: 'serve',
    transform(code, id) {
      const name = CATALOGUE.exec(id)?.[1];
      return name === undefined ? null : { code: code + updateEarlier(name), map: null };
    },
    hotUpdate({ type, file, modules, timestamp }) {
      if (type !== 'update' || !CATALOGUE.test(file)) return undefined;
      // Replace Vite's own update. It would mark the importers as changed, and the page would load a second copy of
      // the language store.
      for (const { url } of modules) this.environment.hot.send('texts-edited', `${url}?t=${timestamp}`);
      return [];
    },
  };
}
