/** Lets the server tell an uninitialized Git submodule from a deleted directory. */
export const MODULES_FILE = '.gitmodules';

const SUBMODULE_PATH = /^[ \t]*path[ \t]*=[ \t]*(?:"((?:\\.|[^"\\])*)"|([^#;\r\n]*))/gim;

/** Returns the paths in a `MODULES_FILE`, which are relative to its directory. */
export function parseSubmodulePaths(text: string): string[] {
  return [...text.matchAll(SUBMODULE_PATH)].map(([, quoted, bare = '']) =>
    (quoted ?? bare.trim()).replace(/\\(.)/g, '$1'),
  );
}

/** Returns a `MODULES_FILE` without URLs, which may contain credentials. */
export function formatSubmodulePaths(paths: readonly string[]): Uint8Array {
  return new TextEncoder().encode(
    paths.map((path) => `path = "${path.replace(/["\\]/g, '\\$&')}"\n`).join(''),
  );
}
