import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { must, root, system } from './run.mjs';

/** Places of the licence of Node.js, from the folder of its program: in its own archives, and in Linux packages. */
const NODE_LICENCES = ['LICENSE', '../LICENSE', '../share/doc/node/LICENSE', '../share/doc/nodejs/LICENSE'];
/** What each command in `bin` runs. Apache's two scripts find their Node.js in $NODE. */
const LAUNCHERS = {
  vivarium: '"$NODE" "$home/apps/cli/bin/vivarium.js"',
  'zkServer.sh': '"$home/apps/cli/bin/zkServer.sh"',
  'zkCli.sh': '"$home/apps/cli/bin/zkCli.sh"',
};
/** @type {Record<string, string>} */
const SYSTEM_NAMES = { win32: 'windows', darwin: 'macos' };

const isWindows = () => system() === 'win32';
/** @param {string} folder */
const manifestIn = (folder) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

/** Returns the running Node.js and its licence by their names in the archive. Exits if they cannot be passed on. */
export function runtimeFiles() {
  /** @type {(reason: string) => never} */
  const refuse = (reason) => {
    console.error(`vivarium: --archive packs ${process.execPath}, ${reason}. Use a build from nodejs.org.`);
    process.exit(1);
  };
  const settings = Object.entries(process.config.variables);
  if (settings.some(([name, value]) => name.startsWith('node_shared') && value === true))
    refuse('which needs shared libraries that other machines lack');
  const licence = NODE_LICENCES.map((file) => join(dirname(process.execPath), file)).find(
    (file) => existsSync(file) && readFileSync(file, 'utf8').startsWith('Node.js'),
  );
  if (licence === undefined) refuse('whose LICENSE is not beside it');
  return { [isWindows() ? 'node.exe' : 'node']: process.execPath, LICENSE: licence };
}

/**
 * Copies the packages that a manifest needs from the checkout, which has only the native ones of this platform.
 * @param {string} home
 * @param {Record<string, Record<string, string>>} manifest
 */
function addDependencies(home, { dependencies, peerDependencies, optionalDependencies }) {
  for (const name of Object.keys({ ...dependencies, ...peerDependencies, ...optionalDependencies })) {
    const installed = join(root, 'node_modules', name);
    if (!existsSync(installed) && dependencies?.[name] === undefined) continue;
    cpSync(installed, join(home, 'node_modules', name), { recursive: true });
    addDependencies(home, manifestIn(installed));
  }
}

/** @param {string} home */
function addLaunchers(home) {
  mkdirSync(join(home, 'bin'));
  if (isWindows()) {
    const line = String.raw`@"%~dp0..\runtime\node.exe" "%~dp0..\apps\cli\bin\vivarium.js" %*`;
    writeFileSync(join(home, 'bin', 'vivarium.cmd'), `${line}\r\n`);
    return;
  }
  for (const [name, command] of Object.entries(LAUNCHERS)) {
    const script = `#!/bin/sh
script=$(readlink -f -- "$0")
home=\${script%/bin/*}
export NODE="$home/runtime/node"
exec ${command} "$@"
`;
    writeFileSync(join(home, 'bin', name), script, { mode: 0o755 });
  }
  // Apache's tutorials expect this folder beside `bin`.
  symlinkSync('apps/cli/conf', join(home, 'conf'));
}

/**
 * @param {string} parent
 * @param {string} name
 * @param {string} file
 */
async function compress(parent, name, file) {
  if (isWindows()) {
    // The tar of Git for Windows can come first on the PATH, and writes no ZIP.
    await must('tar', join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', 'tar.exe'), [
      '-acf',
      file,
      '-C',
      parent,
      name,
    ]);
    return;
  }
  // If root unpacks the archive, everybody may run the files, and the builder's user id does not own them.
  await must('chmod', 'chmod', ['-R', 'go=rX', join(parent, name)]);
  const owner = system() === 'linux' ? ['--owner=0', '--group=0'] : ['--uid=0', '--gid=0'];
  await must('tar', 'tar', ['-czf', file, '--numeric-owner', ...owner, '-C', parent, name]);
}

/**
 * Writes an archive that runs without Node.js or a registry into the folder `destination`, and prints its name.
 * @param {string} packaged folder with the files of the npm package
 * @param {Record<string, string>} runtime the result of `runtimeFiles`
 * @param {string} destination
 */
export async function writeArchive(packaged, runtime, destination) {
  const manifest = manifestIn(packaged);
  const systemName = SYSTEM_NAMES[system()] ?? system();
  const name = `vivarium-${manifest.version}-${systemName}-${process.arch}`;
  const file = `${name}.${isWindows() ? 'zip' : 'tar.gz'}`;
  const parent = mkdtempSync(join(tmpdir(), 'vivarium-archive-'));
  try {
    const home = join(parent, name);
    cpSync(packaged, home, { recursive: true });
    for (const [each, source] of Object.entries(runtime))
      cpSync(source, join(home, 'runtime', each), { dereference: true });
    addDependencies(home, manifest);
    addLaunchers(home);
    await compress(parent, name, join(destination, file));
    console.log(file);
  } finally {
    rmSync(parent, { recursive: true });
  }
}
