import { NEWEST_KIND } from '../harness/index.ts';
import type { Suite } from '../interop/report.ts';
import { drillNamed } from './catalog.ts';
import { type CheckOptions, checkDrill } from './check.ts';

/** Drills with one server each that measure no rate or time. Together they need logs, TLS, `cons` and the tree. */
const NAMES = ['big-write', 'later-zxid', 'expired-cert', 'many-children', 'connection-leak'];
/** Rules that rightly report a machine that is busy with other suites. */
const OF_BUSY_MACHINE = ['slow-disk', 'slow-requests', 'member-pauses', 'outstanding'];
const OPTIONS: CheckOptions = {
  kind: NEWEST_KIND,
  whitelist: '*',
  seconds: 20,
  ways: ['logs'],
  allowsUnchecked: false,
};

/** Stages five incidents side by side, and requires `vivarium doctor` to name each and nothing else. */
export const drillsSuite: Suite = {
  name: 'drills',
  tag: 'release',
  mayRepeat: 'doctor watches for a fixed time while other suites share the processor',
  async run(report) {
    const check = (name: string): Promise<void> =>
      report.check(`doctor names the cause of ${name}`, async () => {
        const drill = drillNamed(name);
        const consequences = [...(drill.consequences ?? []), ...OF_BUSY_MACHINE];
        const { problems } = await checkDrill({ ...drill, consequences }, OPTIONS);
        if (problems.length > 0) throw new Error(problems.join('\n'));
      });
    await Promise.all(NAMES.map(check));
  },
};
