import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { commonJsConfig, NOTICES, packConfig } from './pack-config.ts';
import { root } from './run.ts';

/** Without these, an import would open over a hundred small chunks. */
const LAYERS = {
  session: /cli[\\/]src[\\/]commands[\\/]cli[\\/]cli\.ts$/,
  direct: /cli[\\/]src[\\/]client[\\/]direct-api\.ts$/,
};

/**
 * Packs the commands that end soon once more. They are CommonJS, because an `import` of a built-in module loads all of
 * its lazy parts, and because `apps/cli/bin/code-cache.js` can only load scripts.
 */
async function addShort(
  folder: string,
  name: string,
  source: string,
  layers: Record<string, RegExp> = {},
): Promise<void> {
  await build(commonJsConfig(folder, name, { [name]: `apps/cli/src/${source}` }, layers));
}

/**
 * Adds the texts in `licences/` to the notices. The bundler quotes only a licence file that a package ships. If a
 * bundled package ships none, put its text there; the suite `install` fails without it.
 */
function addMissingLicences(notices: string): void {
  const completed = readFileSync(notices, 'utf8').replace(/^## (\S+) - \d.*\n/gm, (heading, name) => {
    const licence = join(root, 'packages/tooling/licences', `${name}.txt`);
    return existsSync(licence) ? `${heading}\n${readFileSync(licence, 'utf8')}` : heading;
  });
  writeFileSync(notices, completed);
}

// A benchmark can name its own main entry.
const [folder, main] = process.argv.slice(2);
if (folder === undefined) throw new Error('Usage: node pack.ts FOLDER [MAIN]');
await build(packConfig(folder, main));
// Opening the chunks that `status` shares with other commands would take at least a quarter of its time.
await Promise.all([
  addShort(folder, 'status-main', 'status-main.ts'),
  addShort(folder, 'short-main', 'main.ts', LAYERS),
]);
addMissingLicences(join(folder, NOTICES));
