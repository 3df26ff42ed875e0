#!/usr/bin/env node
require('./node-version.js').exitOnOldNode();

// libuv reads its thread pool size once, at the first asynchronous file operation, and loading an ES module is one. So
// this file is CommonJS and sets the size first: four threads per embedded member, and eight for everything else.
const MEMBERS_MAX = 5;
if (process.env.UV_THREADPOOL_SIZE === undefined)
  process.env.UV_THREADPOOL_SIZE = String(4 * MEMBERS_MAX + 8);

const { existsSync } = require('node:fs');
const { join } = require('node:path');
const { pathToFileURL } = require('node:url');

// These commands keep running, and calls between ES modules are the fastest. For the others, the start matters more.
const SERVERS = ['up', 'serve', 'demo', 'open', 'server'];
const [command = ''] = process.argv.slice(2);
const isServer = SERVERS.includes(command);
// With these flags, `status` needs the dashboard's services, which its own bundle leaves out to start quickly.
const isPlainStatus =
  command === 'status' && !process.argv.some((word) => /^--(watch|safe-to-stop|wait)(=|$)/.test(word));
const dist = join(__dirname, '..', 'dist');
const entry = join(dist, 'packed', isServer ? 'main.js' : `${isPlainStatus ? 'status' : 'short'}-main.cjs`);

// The default place of a cache is shared with other users, so keep it beside the code. Nothing is kept if that
// directory is read-only.
async function load() {
  if (!isServer)
    return require('./code-cache.js').requireCached(entry, join(dist, 'code-cache'), process.argv.slice(2));
  require('node:module').enableCompileCache(join(dist, 'compile-cache'));
  // `import` takes a URL: it would read C: as a scheme, and # as the start of a fragment.
  return import(pathToFileURL(entry).href);
}

if (!existsSync(entry)) {
  // A package has no source, so it cannot be built where it is installed.
  const isClone = existsSync(join(__dirname, '..', 'src'));
  process.stderr.write(
    isClone
      ? 'vivarium is not built yet: run "npm run build" in its folder first\n'
      : 'vivarium: this package was packed without a build. Run "npm run package" in a clone of the repository, and install the vivarium-*.tgz that it creates.\n',
  );
  process.exit(1);
}
load()
  .then(({ runCommandLine }) => runCommandLine(process.argv.slice(2)))
  .then((code) => {
    process.exitCode = code;
  });
