import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { startChromium } from '../../harness/chromium.ts';
import { freshDirectory, spawnGroup } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { example } from './documented-shell.ts';
import { command, emptyProject, packed } from './packed.ts';

const root = fileURLToPath(new URL('../../../', import.meta.url));
/** Timeout for installing from git: npm downloads the build tools. */
const GIT_MS = 600_000;
const PATIENCE_MS = 60_000;
/** The source imports only types from this dependency, so nothing of it is bundled. */
const TYPES_ONLY = '@fastify/type-provider-typebox';

/** Follows a new user's steps in empty folders outside the checkout: install, open the page, use the library. */
export const installSuite: Suite = {
  name: 'install',
  async run(report) {
    const tarball = await packed();
    const global = freshDirectory('global');
    await report.check('npm install -g TARBALL gives a command whose page opens', async () => {
      await command('npm', ['install', '-g', '--prefix', global, tarball], { cwd: global });
      await opensPage(join(global, 'bin', 'vivarium'), ['up']);
    });
    await report.check('npx runs the command from TARBALL without an installation', async () => {
      const args = ['--yes', '--package', tarball, 'vivarium', '--version'];
      const { stdout } = await command('npx', args, { cwd: freshDirectory('npx') });
      expect(stdout).toMatch(/^vivarium \d+\.\d+\.\d+\n$/);
    });
    const project = emptyProject('project');
    await command('npm', ['install', tarball], { cwd: project });
    await examples(report, project);
    await report.check('the package has the licence of each bundled library and font', async () => {
      checkNotices(join(project, 'node_modules/vivarium/apps/cli/dist/packed'), 'apps/server');
      checkNotices(join(project, 'node_modules/vivarium/apps/web/dist'), 'apps/web');
    });
  },
};

/** Installs from the source in both ways. Each builds everything again, so only the release check runs them. */
export const npmStartSuite: Suite = {
  name: 'npm start',
  timeoutMinutes: 20,
  async run(report) {
    await report.check('npm install git+file://CLONE gives npx a command whose page opens', async () => {
      const folder = emptyProject('git');
      // Set git's `safe.directory`, because the checkout may belong to a different user than the one running the tests.
      const env = {
        ...{ GIT_CONFIG_COUNT: '1', GIT_CONFIG_KEY_0: 'safe.directory', GIT_CONFIG_VALUE_0: '*' },
        // Unset this variable. `npm run` sets it from this repository's .npmrc, which a new user's npm does not read.
        npm_config_ignore_scripts: undefined,
      };
      const started = performance.now();
      await command('npm', ['install', `git+file://${root.slice(0, -1)}`], {
        cwd: folder,
        env,
        timeoutMs: GIT_MS,
      });
      report.note(`installed from git in ${((performance.now() - started) / 1000).toFixed(0)} s`);
      await opensPage('npx', ['vivarium', 'up'], folder);
    });
    await report.check('npm start in a new clone opens the page', async () => {
      const folder = freshDirectory('clone');
      await command('git', ['-c', 'safe.directory=*', 'clone', '--quiet', root, folder], {});
      await opensPage('npm', ['start', '--'], folder);
    });
  },
};

/** Checks that the notices of a bundle name the dependencies of its workspace, and quote a licence for each package. */
function checkNotices(bundle: string, workspace: string): void {
  const dependenciesOf = (folder: string): string[] =>
    Object.keys(JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8')).dependencies);
  const unbundled = [...dependenciesOf('.'), TYPES_ONLY];
  const bundled = dependenciesOf(workspace).filter(
    (name) => !name.startsWith('@vivarium/') && !unbundled.includes(name),
  );
  const text = readFileSync(join(bundle, 'THIRD-PARTY-NOTICES.md'), 'utf8');
  const [, ...notices] = text.split(/^## (?=\S+ - \d)/m);
  expect(bundled.filter((name) => !notices.some((notice) => notice.startsWith(`${name} `)))).toEqual([]);
  expect(notices.filter((notice) => !/copyright|licen[cs]e/i.test(notice))).toEqual([]);
}

/** Starts a command that takes the options of `vivarium up`, and opens the printed address in Chromium, as a user would. */
async function opensPage(file: string, words: readonly string[], cwd = freshDirectory('up')): Promise<void> {
  const dataDir = join(cwd, 'data');
  const args = [...words, '--no-demo', '--port', '0', '--data', dataDir];
  // Use a process group, so that the child process in which npx runs the command is killed too.
  const vivarium = await Vivarium.of(
    spawnGroup(file, args, { cwd, stdio: ['ignore', 'pipe', 'inherit'] }),
    dataDir,
  );
  const browser = await startChromium();
  try {
    const page = await (await browser.newContext({ locale: 'en-US', reducedMotion: 'reduce' })).newPage();
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    await page.goto(vivarium.url);
    await expect(page.getByTestId('verdict')).toContainText('Quorum held by 3 of 3 voters.', {
      timeout: PATIENCE_MS,
    });
    expect(errors).toEqual([]);
  } finally {
    await browser.close();
    await vivarium.discard();
  }
}

/** Runs the examples of docs/guide/install.md, and type-checks them against the installed package. */
async function examples(report: SuiteReport, project: string): Promise<void> {
  const client = example('guide/install.md', "from 'vivarium';\n\nconst zk");
  const cluster = example('guide/install.md', 'TestingCluster.start({ members: 3 });');
  writeFileSync(join(project, 'cluster.test.js'), cluster);
  await report.check('the example with TestingCluster passes', async () => {
    const args = ['--test', '--test-reporter=tap', 'cluster.test.js'];
    const { stdout } = await command(process.execPath, args, { cwd: project });
    expect(stdout).toContain('# pass 1');
  });
  await report.check('the example with the client prints what it wrote', async () => {
    const text = client.replace("'127.0.0.1:2181'", 'cluster.connectString');
    expect(text).not.toBe(client);
    const around = `import { TestingCluster } from 'vivarium/testing';
const cluster = await TestingCluster.start({ members: 1 });\n${text}await cluster.stop();\n`;
    writeFileSync(join(project, 'client.js'), around);
    const { stdout } = await command(process.execPath, ['client.js'], { cwd: project });
    expect(stdout).toBe('hello\n');
  });
  await report.check('the types of the package are complete', async () => {
    mkdirSync(join(project, 'node_modules', '@types'));
    symlinkSync(join(root, 'node_modules/@types/node'), join(project, 'node_modules/@types/node'));
    const options = ['--strict', '--noEmit', '--module', 'nodenext', '--target', 'es2022', '--types', 'node'];
    // The examples are JavaScript, so add the non-null assertions that strict TypeScript needs.
    const typed = (text: string): string => text.replace(/\((data|cluster\.leader)\)/g, '($1!)');
    writeFileSync(join(project, 'client.ts'), typed(readFileSync(join(project, 'client.js'), 'utf8')));
    writeFileSync(join(project, 'cluster.ts'), typed(cluster));
    const tsc = join(root, 'node_modules/typescript/bin/tsc');
    await command(process.execPath, [tsc, ...options, 'client.ts', 'cluster.ts'], { cwd: project });
  });
}
