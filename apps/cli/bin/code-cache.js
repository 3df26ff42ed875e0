// Loads the CommonJS bundle with V8's code cache. Node.js saves its own cache before a module runs, so it lacks the
// functions that V8 compiles on their first call. This one is saved at exit, and has all that the command has called.
const fs = require('node:fs');
const { createRequire } = require('node:module');
const { basename, dirname, join } = require('node:path');
const { Script } = require('node:vm');
const { crc32 } = require('node:zlib');

const CHECKSUM_BYTES = 4;
const WRITABLE_BY_OTHERS = 0o022;

const WRAPPER = ['(function (exports, require, module, __filename, __dirname) {', '\n})'].map((text) =>
  Buffer.from(text),
);
/** Built-in modules that are slow to load, and that many commands import without calling them. Each is a plain object. */
const RARELY_USED =
  /^node:(child_process|crypto|dgram|dns|dns\/promises|http|perf_hooks|readline|tls|tty|v8|worker_threads)$/;

/** Returns an object that inherits a module's exports. The first use of one loads the module. */
function requireOnUse(name) {
  const load = () => Object.setPrototypeOf(exports, require(name));
  const exports = Object.create(
    new Proxy({}, { get: (_, key) => load()[key], has: (_, key) => key in load() }),
  );
  return exports;
}

/** V8 checks only its own version and the source's length, and can crash on damaged data. So this covers both. */
const checksumOf = (source, code) => crc32(code, crc32(source));

/** Returns the saved code, unless it is missing, stale or damaged, or another user could have written it. */
function readCode(file, source) {
  let fd;
  try {
    fd = fs.openSync(file);
    const { uid, mode } = fs.fstatSync(fd);
    // Windows has no owners or modes of this kind. There, the file inherits the permissions of the program.
    if (process.getuid && (uid !== process.getuid() || mode & WRITABLE_BY_OTHERS)) return undefined;
    const saved = fs.readFileSync(fd);
    const code = saved.subarray(CHECKSUM_BYTES);
    return saved.readUInt32BE() === checksumOf(source, code) ? code : undefined;
  } catch {
    return undefined;
  } finally {
    if (fd !== undefined) fs.closeSync(fd);
  }
}

function writeCode(file, source, script) {
  const temporary = `${file}.${process.pid}`;
  fs.mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  // Opening first saves the work if the directory is read-only.
  const fd = fs.openSync(temporary, 'wx', 0o600);
  try {
    const code = script.createCachedData();
    const checksum = Buffer.alloc(CHECKSUM_BYTES);
    checksum.writeUInt32BE(checksumOf(source, code));
    fs.writeFileSync(fd, Buffer.concat([checksum, code]));
    fs.closeSync(fd);
    fs.renameSync(temporary, file);
  } finally {
    fs.rmSync(temporary, { force: true });
  }
}

/**
 * Loads a chunk of the bundle, and returns its exports. Each command calls other functions, so it has its own cache
 * below `root`, and another for `--write`. A run that fails or only prints help calls few of them, and saves nothing.
 */
function requireCached(entry, root, args) {
  const command = /^[a-z]+$/.test(args[0] ?? '') ? args[0] : 'help';
  const cacheDir = join(root, args.includes('--write') ? `${command}-write` : command);
  const isHelp = args.slice(1).some((arg) => arg === '--help' || arg === '-h');
  const modules = new Map();
  const requireOther = createRequire(entry);
  let isComplete = true;

  function load(filename) {
    if (modules.has(filename)) return modules.get(filename).module.exports;
    const source = fs.readFileSync(filename);
    const cacheFile = join(cacheDir, basename(filename));
    const cachedData = readCode(cacheFile, source);
    // Joining strings instead would copy megabytes onto the heap.
    const text = Buffer.concat([WRAPPER[0], source, WRAPPER[1]]).toString();
    const script = new Script(text, { filename, cachedData });
    if (cachedData === undefined || script.cachedDataRejected) isComplete = false;
    const module = { exports: {} };
    modules.set(filename, { module, cacheFile, source, script });
    const require = (name) => {
      if (name.startsWith('./')) return load(join(dirname(filename), name));
      return RARELY_USED.test(name) ? requireOnUse(name) : requireOther(name);
    };
    script
      .runInThisContext()
      .call(module.exports, module.exports, require, module, filename, dirname(filename));
    return module.exports;
  }

  process.once('exit', (code) => {
    if (isComplete || isHelp || code !== 0) return;
    try {
      for (const { cacheFile, source, script } of modules.values()) writeCode(cacheFile, source, script);
    } catch {
      // A read-only or full disk costs only time.
    }
  });
  return load(entry);
}

module.exports = { requireCached };
