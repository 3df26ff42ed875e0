// `npm run test:interop -- [SUITES] [--release] [--subject=apache]`: tests with Apache's server and its clients.
// Without names, it runs the suites of CI.
import { parseArgs } from 'node:util';
import { ensureBuilt } from './steps/build.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { Tally } from './steps/tally.mjs';
import { projects, runVitest } from './steps/test-runners.mjs';

const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: { release: { type: 'boolean' }, subject: { type: 'string' } },
});
await ensureInstalled();
await ensureBuilt();

const literally = (text) => text.replace(/[^\w -]/g, '\\$&');
const filter =
  names.length === 0 ? '--tagsFilter=ci' : `--testNamePattern=^(${names.map(literally).join('|')})$`;
const tally = new Tally();
await runVitest(tally, [...projects('interop'), filter, '--hideSkippedTests'], {
  VIVARIUM_RELEASE: values.release ? '1' : '',
  VIVARIUM_SUBJECT: values.subject,
});
for (const name of names) if (!tally.titles.has(name)) tally.addFailure(`no suite is called "${name}"`);
tally.close();
