// The launcher and the build both use these times to decide whether the bundle is outdated.
const { existsSync, readdirSync, statSync } = require('node:fs');
const { join } = require('node:path');

const root = join(__dirname, '..', '..', '..');

/**
 * Returns a file's mtime in ms; 0 if the file does not exist.
 * @param {string} file
 */
const writtenMs = (file) => (existsSync(file) ? statSync(file).mtimeMs : 0);

/** Returns when tsc last compiled a package of this checkout. Checking its types counts too. */
function compiledMs() {
  const times = ['apps', 'packages'].flatMap((top) =>
    readdirSync(join(root, top)).map((name) => writtenMs(join(root, top, name, 'dist', '.tsbuildinfo'))),
  );
  return Math.max(...times);
}

module.exports = { compiledMs, writtenMs };
