import { fileURLToPath } from 'node:url';
import { condaProgram } from '../../../harness/conda.ts';
import { prometheusProgram } from '../../../harness/prometheus.ts';
import { Vivarium } from '../../../harness/vivarium-up.ts';
import type { Suite } from '../../report.ts';
import { command } from '../packed.ts';
import { type WithBrowser, withFirefox, withWebKit } from './browsers.ts';
import { checkMainUses } from './main-uses.ts';
import { underWine } from './wine.ts';

const root = fileURLToPath(new URL('../../../../', import.meta.url));

/** Checks the browsers and systems that the other suites do not use. */
export const platformSuites: readonly Suite[] = [
  mainUses('Firefox', withFirefox, onThisNode),
  mainUses('WebKit', withWebKit, onThisNode),
  mainUses('wine', withFirefox, underWine),
  {
    name: 'workflow',
    tag: 'release',
    async run(report) {
      await report.check('actionlint accepts the workflows', async () => {
        await command(await condaProgram('actionlint', 'actionlint'), [], { cwd: root });
      });
      await report.check('the Prometheus alert rules pass their promtool tests', async () => {
        const tests = 'apps/server/prometheus/alerts.test.yml';
        await command(await prometheusProgram('promtool'), ['test', 'rules', tests], { cwd: root });
      });
    },
  },
];

function mainUses(name: string, withBrowser: WithBrowser, withVivarium: typeof onThisNode): Suite {
  return {
    name,
    tag: 'release',
    run: (report) =>
      withVivarium((vivarium) => withBrowser((browser) => checkMainUses(report, browser, vivarium))),
  };
}

async function onThisNode(use: (vivarium: Vivarium) => Promise<void>): Promise<void> {
  const vivarium = await Vivarium.start();
  await use(vivarium).finally(() => vivarium.discard());
}
