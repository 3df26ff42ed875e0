import type { Finding } from '@vivarium/contract';
import { DashboardClient } from '../harness/dashboard-client.ts';
import { startServer } from '../harness/server.ts';
import { until } from '../harness/until.ts';
import { Vivarium } from '../harness/vivarium-up.ts';
import type { SuiteReport } from '../interop/report.ts';
import type { Driver } from './driver.ts';
import { Site } from './site.ts';
import { Trial } from './trial.ts';

type Agreed = (event: string, own: string, ours: string) => void;

/** Runs one application on Apache's server through its exercises, and notes a table row with both verdicts for each. */
export async function compareVerdicts(report: SuiteReport, driver: Driver): Promise<void> {
  const server = await startServer({ kind: 'apache' });
  const vivarium = await Vivarium.connectedTo(server.address);
  const site = new Site(driver.kind, server.address, await vivarium.client());
  try {
    const trial = new Trial(await DashboardClient.enter(vivarium), driver.kind, await driver.start(site));
    await exercise(trial, driver, (...cells) => {
      report.pass();
      report.note(`| ${[driver.name, ...cells].join(' | ')} |`);
    });
  } catch (error) {
    report.fail(`${driver.name} agrees with Health`, (error as Error).stack ?? String(error));
  } finally {
    await site.end();
    await site.zookeeper.close();
    await vivarium.discard();
    await server.stop();
  }
}

async function exercise(trial: Trial, { name, outage }: Driver, agreed: Agreed): Promise<void> {
  if (trial.application.exercises === undefined) throw new Error(`${name} has no exercises`);
  const { complaint, routines, faults, lastingRule } = trial.application.exercises;
  const untilContent = () => until(`${name} has no complaint`, async () => (await complaint()) === null);
  const compare = async (event: string, { finding, after }: { finding: Finding; after: string }) => {
    const own = await complaint();
    if (own === null) throw new Error(`${name} has no complaint, but Health says: ${finding.text.en}`);
    agreed(event, own, `${finding.level} after ${after}: ${finding.text.en}`);
  };
  await trial.healthy(0);
  await untilContent();
  for (const [event, routine] of Object.entries(routines)) {
    await trial.quietDuring(() => routine().then(untilContent));
    agreed(event, 'healthy afterwards', 'no finding');
  }
  for (const [event, { cause, repair }] of Object.entries(faults)) {
    await compare(event, await trial.named(await cause()));
    await repair();
    await trial.settled();
    await untilContent();
  }
  const named = await trial.outage();
  await compare(outage, named);
  const done = await trial.application.follow(named.finding);
  const ended = await trial.ended(lastingRule);
  await untilContent();
  agreed(done, 'healthy', `ended ${ended}`);
}
