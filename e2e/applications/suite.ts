import { isRelease } from '../interop/form.ts';
import type { Suite } from '../interop/report.ts';
import type { Driver } from './driver.ts';
import { clickhouse } from './drivers/clickhouse.ts';
import { dubbo } from './drivers/dubbo.ts';
import { flink } from './drivers/flink.ts';
import { hbase } from './drivers/hbase.ts';
import { hdfs } from './drivers/hdfs.ts';
import { kafka } from './drivers/kafka.ts';
import { patroni } from './drivers/patroni.ts';
import { solr } from './drivers/solr.ts';
import { STEPS, tryApplication } from './trial.ts';
import { compareVerdicts } from './verdicts.ts';

const DRIVERS = [dubbo, patroni, kafka, hdfs, flink, solr, hbase];
const EXERCISED = [patroni, kafka, solr, clickhouse];

/** Returns the drivers that `VIVARIUM_APPLICATIONS` names, or the usual ones. */
function chosen(usual: readonly Driver[]): readonly Driver[] {
  const all = new Map([...DRIVERS, ...EXERCISED].map((driver) => [driver.kind, driver]));
  const named = process.env.VIVARIUM_APPLICATIONS?.split(',').map((kind) => {
    const driver = all.get(kind);
    if (driver !== undefined) return driver;
    throw new Error(`VIVARIUM_APPLICATIONS=${kind}: must be among ${[...all.keys()].join(', ')}`);
  });
  return named ?? usual;
}

/** Compares Health with the applications' own health checks, through five routine operations and three faults each. */
export const verdictsSuite: Suite = {
  name: 'verdicts',
  tag: 'release',
  timeoutMinutes: 90,
  async run(report) {
    report.note('| Application | Event | Its own check | Health |\n|---|---|---|---|');
    for (const driver of chosen(EXERCISED)) await compareVerdicts(report, driver);
  },
};

/**
 * Runs real applications on our server, breaks each, and mends what Health names. It runs Dubbo, with
 * `--release` all of them, and with `VIVARIUM_APPLICATIONS=solr,hbase` those that are named.
 */
export const applicationsSuite: Suite = {
  name: 'applications',
  tag: 'release',
  timeoutMinutes: 60,
  async run(report) {
    const heading = ['Application', 'Outage', ...STEPS];
    const table = [heading, heading.map(() => '---')];
    for (const driver of chosen(isRelease ? DRIVERS : [dubbo])) {
      const row = await tryApplication(report, driver, !isRelease);
      table.push([driver.name, driver.outage, ...STEPS.map((step) => row[step] ?? 'not reached')]);
    }
    report.note(table.map((cells) => `| ${cells.join(' | ')} |`).join('\n'));
  },
};
