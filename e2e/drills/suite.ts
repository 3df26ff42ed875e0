import type { Suite } from '../interop/report.ts';
import { drillNamed } from './catalog.ts';
import { type CheckOptions, checkDrill } from './check.ts';

/** Drills with one server each, which show within seconds. Together they need logs, metrics, `cons` and the tree. */
const NAMES = ['big-write', 'slow-disk', 'read-storm', 'counter-overflow', 'connection-leak'];
const OPTIONS: CheckOptions = {
  kind: 'apache-3.9.6',
  whitelist: '*',
  seconds: 20,
  ways: ['logs', 'plain'],
  allowsUnchecked: false,
};

/** Stages five incidents side by side, and requires `vivarium doctor` to name each and nothing else. */
export const drillsSuite: Suite = {
  name: 'drills',
  mayRepeat: 'rates and pauses are measured while other suites share the processor',
  async run(report) {
    const check = (name: string): Promise<void> =>
      report.check(`doctor names the cause of ${name}`, async () => {
        const { problems } = await checkDrill(drillNamed(name), OPTIONS);
        if (problems.length > 0) throw new Error(problems.join('\n'));
      });
    await Promise.all(NAMES.map(check));
  },
};
