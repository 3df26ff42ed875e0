import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { NOTICES, packConfig } from './pack-config.mjs';
import { root } from './run.mjs';

/**
 * Packs a short command once more by itself. Opening the chunks that it shares with other commands would take at least
 * a quarter of its time. It is CommonJS, because an `import` of a built-in module loads all of its lazy parts.
 * @param {string} folder
 * @param {string} command
 */
async function addApart(folder, command) {
  const config = packConfig(folder);
  await build({
    ...config,
    build: {
      ...config.build,
      emptyOutDir: false,
      license: false,
      rolldownOptions: {
        input: join(root, `apps/cli/src/${command}-main.ts`),
        output: {
          format: 'cjs',
          entryFileNames: '[name].cjs',
          chunkFileNames: `${command}-main-[name].cjs`,
          strict: true,
          comments: false,
        },
      },
    },
  });
}

/**
 * Converts the packed library for loaders that cannot `require` an ES module, such as Jest's.
 * @param {string} folder
 */
async function addCommonJs(folder) {
  await build({
    root,
    configFile: false,
    logLevel: 'warn',
    build: {
      ssr: true,
      target: 'node20',
      outDir: folder,
      emptyOutDir: false,
      copyPublicDir: false,
      minify: false,
      reportCompressedSize: false,
      rolldownOptions: {
        input: { client: join(folder, 'client.js'), testing: join(folder, 'testing.js') },
        output: { format: 'cjs', entryFileNames: '[name].cjs', chunkFileNames: '[name].cjs' },
      },
    },
  });
}

/**
 * Adds the texts in `licences/` to the notices. The bundler quotes only a licence file that a package ships. If a
 * bundled package ships none, put its text there; the suite `install` fails without it.
 * @param {string} notices
 */
function addMissingLicences(notices) {
  const completed = readFileSync(notices, 'utf8').replace(/^## (\S+) - \d.*\n/gm, (heading, name) => {
    const licence = join(root, 'packages/tooling/licences', `${name}.txt`);
    return existsSync(licence) ? `${heading}\n${readFileSync(licence, 'utf8')}` : heading;
  });
  writeFileSync(notices, completed);
}

const [folder] = process.argv.slice(2);
if (folder === undefined) throw new Error('Usage: node pack.mjs FOLDER');
await build(packConfig(folder));
await Promise.all([addApart(folder, 'status'), addApart(folder, 'import'), addCommonJs(folder)]);
addMissingLicences(join(folder, NOTICES));
