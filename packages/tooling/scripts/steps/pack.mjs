// Usage: node pack.mjs FOLDER
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { NOTICES, packConfig } from './pack-config.mjs';
import { root } from './run.mjs';

/** Adds the texts in `licences/` to the notices. The bundler quotes only a licence file that a package ships. */
function addMissingLicences(notices) {
  const completed = readFileSync(notices, 'utf8').replace(/^## (\S+) - \d.*\n/gm, (heading, name) => {
    const licence = join(root, 'packages/tooling/licences', `${name}.txt`);
    return existsSync(licence) ? `${heading}\n${readFileSync(licence, 'utf8')}` : heading;
  });
  writeFileSync(notices, completed);
}

const [folder] = process.argv.slice(2);
await build(packConfig(folder));
addMissingLicences(join(folder, NOTICES));
