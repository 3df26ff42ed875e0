// Makes Node.js on Linux behave like that of macOS or Windows where they differ for us. The errors follow libuv's
// src/win/fs.c, src/win/pipe.c and src/unix/pipe.c. As a preload, it reads the system from FAKE_SYSTEM.
const fs = require('node:fs');
const { syncBuiltinESMExports } = require('node:module');
const net = require('node:net');
const path = require('node:path');

// These modules read the platform when they load, and must see the real one.
for (const name of ['child_process', 'dgram', 'os', 'tty', 'url', 'worker_threads']) require(`node:${name}`);

const { O_APPEND, O_DSYNC, O_RDWR, O_WRONLY } = fs.constants;
const { readdirSync, readFileSync, readlinkSync, statSync } = fs;
const PIPE = '\\\\.\\pipe\\';

function fail(code, what) {
  throw Object.assign(new Error(`${code}: ${what}`), { code });
}

function flagsOf(fd) {
  return Number.parseInt(/^flags:\s*(\d+)/m.exec(readFileSync(`/proc/self/fdinfo/${fd}`, 'utf8'))[1], 8);
}

/** Returns the files that any thread of this process has open. */
function openFiles() {
  return readdirSync('/proc/self/fd').flatMap((fd) => {
    try {
      return [readlinkSync(`/proc/self/fd/${fd}`)];
    } catch {
      return [];
    }
  });
}

function checkPath(isWindows, file) {
  if (typeof file !== 'string') return;
  if (file.startsWith('/proc/') || (isWindows && /[<>:"|?*]/.test(file))) fail('ENOENT', file);
}

/** MoveFileEx replaces neither an open file nor a folder, and moves no folder with an open file. */
function checkRename(from, to) {
  const isBusy = (file) => file === path.resolve(to) || file.startsWith(`${path.resolve(from)}/`);
  if (openFiles().some(isBusy) || statSync(to, { throwIfNoEntry: false })?.isDirectory()) fail('EPERM', to);
}

/** FlushFileBuffers needs write access, and a handle for appending lacks the right to truncate. */
function restrictHandle(handle) {
  const flags = flagsOf(handle.fd);
  const refuse = async () => fail('EPERM', 'operation not permitted');
  if ((flags & (O_WRONLY | O_RDWR)) === 0) Object.assign(handle, { sync: refuse, datasync: refuse });
  if ((flags & O_APPEND) !== 0) handle.truncate = refuse;
  return handle;
}

/** Returns the address of Linux that stands for one of the faked system. Pipes become abstract sockets. */
function addressFor(isWindows, address) {
  if (isWindows)
    return address.startsWith(PIPE) ? `\0${address.slice(PIPE.length)}` : fail('EACCES', address);
  if (address.startsWith('\0') || Buffer.byteLength(address) > 103) fail('EINVAL', address);
  checkPath(false, address);
  return address;
}

/** Fakes `darwin` or `win32`. Returns a function that restores the real system. */
function fakeSystem(system) {
  const isWindows = system === 'win32';
  const platform = Object.getOwnPropertyDescriptor(process, 'platform');
  const undo = [() => Object.defineProperty(process, 'platform', platform)];
  const wrap = (owner, name, around) => {
    const real = owner[name];
    owner[name] = function (...args) {
      return around((...given) => real.apply(this, given), ...args);
    };
    undo.push(() => Object.assign(owner, { [name]: real }));
  };
  const guard = (name, check) => {
    const checked = (real, ...args) => {
      check(...args);
      return real(...args);
    };
    wrap(fs, `${name}Sync`, checked);
    wrap(fs.promises, name, async (...args) => checked(...args));
  };
  for (const name of ['open', 'readFile', 'readdir', 'readlink', 'writeFile', 'appendFile', 'mkdir'])
    guard(name, (file) => checkPath(isWindows, file));
  // Neither system flushes the drive's cache for O_DSYNC, so no code may rely on it.
  guard('open', (file, flags) => typeof flags === 'number' && flags & O_DSYNC && fail('EINVAL', file));
  wrap(net.Server.prototype, 'listen', (real, first, ...rest) => {
    const address = typeof first === 'string' ? first : first?.path;
    return real(address === undefined ? first : { path: addressFor(isWindows, address) }, ...rest);
  });
  wrap(net, 'connect', (real, first, ...rest) =>
    real(typeof first === 'string' ? addressFor(isWindows, first) : first, ...rest),
  );
  if (isWindows) {
    guard('rename', checkRename);
    guard('symlink', (_, file) => fail('EPERM', file));
    wrap(fs.promises, 'open', async (real, ...args) => restrictHandle(await real(...args)));
  }
  Object.defineProperty(process, 'platform', { value: system });
  syncBuiltinESMExports();
  return () => {
    for (const step of undo.reverse()) step();
    syncBuiltinESMExports();
  };
}

if (process.env.FAKE_SYSTEM !== undefined) fakeSystem(process.env.FAKE_SYSTEM);
module.exports = { fakeSystem };
