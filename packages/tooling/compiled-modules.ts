import type { Plugin } from 'vitest/config';

const SOURCE = /\/(packages\/[^/]+|apps\/(?:cli|server))\/src\/(.+)\.ts$/;
export const COMPILED = /\/(packages|apps)\/[^/]+\/dist\//;

/**
 * Redirects imports in tests to the compiled modules, which Node.js loads without vitest. In a module that vitest
 * transforms, every use of an import calls a getter, which slows the engine down.
 */
export const compiledModules: Plugin = {
  name: 'compiled-modules',
  enforce: 'pre',
  async resolveId(name, importer, options) {
    const found = await this.resolve(name, importer, options);
    return found === null ? null : { ...found, id: found.id.replace(SOURCE, '/$1/dist/$2.js') };
  },
};
