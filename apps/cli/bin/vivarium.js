#!/usr/bin/env node
require('./node-version.js').requireNode('running');

// libuv reads its thread pool size once, at the first asynchronous file operation, and loading an ES module is one. So
// this file is CommonJS and sets the size first: four threads per embedded member, and eight for everything else.
const MEMBERS_MAX = 5;
if (process.env.UV_THREADPOOL_SIZE === undefined)
  process.env.UV_THREADPOOL_SIZE = String(4 * MEMBERS_MAX + 8);

const { join } = require('node:path');
const { pathToFileURL } = require('node:url');
const { compiledMs, writtenMs } = require('./build-times.js');

const apart = ['status', 'import'].find((name) => name === process.argv[2]);
const main = join(__dirname, '..', 'dist', apart ? `${apart}-main.js` : 'main.js');
const packed = join(__dirname, '..', 'dist', 'packed', apart ? `${apart}-main.cjs` : 'main.js');

/** Returns the entry point: the bundle, which starts faster, unless it is missing or older than the last build. */
function newest() {
  const packedMs = writtenMs(packed);
  // An installed package contains only the bundle.
  if (writtenMs(main) === 0) return packed;
  return packedMs === 0 || compiledMs() > packedMs ? main : packed;
}

/** @param {string} entry */
async function load(entry) {
  // `import` takes a URL: it would read C: as a scheme, and # as the start of a fragment.
  return entry.endsWith('.cjs') ? require(entry) : import(pathToFileURL(entry).href);
}

if (writtenMs(main) === 0 && writtenMs(packed) === 0) {
  // A package has no source, so it cannot be built where it is installed.
  const isClone = writtenMs(join(__dirname, '..', 'src')) > 0;
  process.stderr.write(
    isClone
      ? 'vivarium is not built yet: run "npm run build" in its folder first\n'
      : 'vivarium: this package was packed without a build. Run "npm run package" in a clone of the repository, and install the vivarium-*.tgz that it creates.\n',
  );
  process.exit(1);
}
// Node.js 22.8 and later can keep compiled code for the next start. Its default place is shared with other users, so
// keep it beside the code. Nothing is kept if that directory is read-only.
/** @type {typeof import('node:module') & { enableCompileCache?: (directory: string) => void }} */
const modules = require('node:module');
modules.enableCompileCache?.(join(__dirname, '..', 'dist', 'compile-cache'));
load(newest())
  .then(({ runCommandLine }) => runCommandLine(process.argv.slice(2)))
  .then((code) => {
    process.exitCode = code;
  });
