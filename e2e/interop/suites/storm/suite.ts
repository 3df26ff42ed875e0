import assert from 'node:assert/strict';
import type { HealthView } from '@vivarium/contract';
import { until } from '../../../harness/until.ts';
import { isRelease } from '../../form.ts';
import type { Suite, SuiteReport } from '../../report.ts';
import { checkOutages, checkSessions, type Pages, readPages } from './pages.ts';
import { Stage } from './stage.ts';

const SIZES = isRelease
  ? { rollingRestarts: 20, waves: 10, waveSize: 200, stopsPerWave: 4 }
  : { rollingRestarts: 1, waves: 1, waveSize: 300, stopsPerWave: 1 };
/** Rules that rightly report members that are stopped again and again, or a busy machine. */
const TRUE_RULES = [
  ...['member-silent', 'not-serving', 'no-leader', 'restarts', 'leader-changes', 'repeated-elections'],
  ...['lag', 'slow-disk', 'slow-requests', 'member-pauses', 'outstanding'],
];
/** A rate needs two answers to `mntr`, which are 24 s apart, ms. */
const AFTERMATH_MS = isRelease ? 75_000 : 0;

/** Restarts members and ends sessions in waves. Failover, Activity and Health must agree with the test's own records. */
export const stormSuite: Suite = {
  name: 'storm',
  tag: 'ci',
  timeoutMinutes: isRelease ? 45 : 10,
  async run(report) {
    if (isRelease) await Stage.run((stage) => rollingRestarts(report, stage));
    await Stage.run(async (stage) => {
      if (!isRelease) await rollingRestarts(report, stage);
      await storm(report, stage);
    });
  },
};

function rollingRestarts(report: SuiteReport, stage: Stage): Promise<void> {
  return report.check(
    `${SIZES.rollingRestarts} rolling restarts with 30 clients give no false finding`,
    async () => {
      const { scene } = stage;
      const alarms = async () =>
        (await stage.api.get<HealthView>('/api/health')).findings.filter(({ level }) => level !== 'advice');
      await until(
        'Health has a verdict',
        async () => (await stage.api.get<HealthView>('/api/health')).verdict.state !== 'checking',
      );
      const known = new Set([...TRUE_RULES, ...(await alarms()).map(({ rule }) => rule)]);
      const others = new Set<string>();
      scene.every(1_000, async () => {
        for (const { rule, text } of await alarms()) if (!known.has(rule)) others.add(`${rule}: ${text.en}`);
      });
      for (let round = 0; round < SIZES.rollingRestarts; round += 1) {
        const leader = await scene.leader();
        for (const member of [...scene.members.filter((each) => each !== leader), leader])
          await stage.restart(member);
      }
      await scene.wait(AFTERMATH_MS);
      assert.deepEqual([...others], []);
    },
  );
}

async function storm(report: SuiteReport, stage: Stage): Promise<void> {
  const { scene } = stage;
  for (let wave = 0; wave < SIZES.waves; wave += 1) {
    await stage.wave(SIZES.waveSize, wave % 5 === 0 ? 'expired' : 'closed');
    for (let n = 0; n < SIZES.stopsPerWave; n += 1)
      await stage.restart(
        await (((wave * SIZES.stopsPerWave + n) % 5) % 2 === 1 || !isRelease
          ? scene.follower()
          : scene.leader()),
      );
  }
  await stage.untilAllServe();
  const { expired, closed } = stage.ends;
  await until('the dashboard has missed all sessions of the waves', async () => {
    await stage.api.text('/api/sessions');
    const { endCount, health } = await readPages(stage.api);
    return endCount >= expired + closed && (isRelease || health.expired.length > 0);
  });
  const before = await readPages(stage.api);
  const { elections, health } = before;
  report.note(
    `${stage.stops.length} stops, ${elections} elections, ${expired} expired, ${closed} closed; Health: ${JSON.stringify(health)}`,
  );
  await report.check('the pages list each stop and election once, within its bounds', async () =>
    checkOutages(stage, before),
  );
  await report.check('the pages count each ended session once', async () => checkSessions(stage, before));
  await report.check('a restart of Vivarium changes none of that', async () => {
    await stage.restartDashboard();
    const rulesOf = (pages: Pages): number => Object.values(pages.health).flat().length;
    await until(
      'Health has its findings',
      async () => rulesOf(await readPages(stage.api)) >= rulesOf(before),
    );
    assert.deepEqual(await readPages(stage.api), before);
  });
}
