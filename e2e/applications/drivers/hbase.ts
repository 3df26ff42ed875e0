import { join } from 'node:path';
import { freePort, run } from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import { type Driver, expectCommand } from '../driver.ts';
import type { Site } from '../site.ts';
import { hadoopXml, LOG4J } from './hadoop-files.ts';

const VERSION = '2.6.4';
/** The Hadoop that this HBase depends on does not start on Java 25. */
const HADOOP = '3.4.3';
const OPENS = [
  'java.lang',
  'java.lang.reflect',
  'java.nio',
  'java.util',
  'java.util.concurrent',
  'jdk.internal.misc',
  'jdk.internal.ref',
  'sun.nio.ch',
];

export const hbase: Driver = {
  kind: 'hbase',
  name: `HBase ${VERSION}`,
  outage: 'the only master is killed',
  async start(site) {
    const artifacts = [`org.apache.hbase:hbase-server:${VERSION}-hadoop3`, 'org.slf4j:slf4j-reload4j:1.7.36'];
    const hadoop = ['common', 'auth', 'hdfs', 'hdfs-client'].map(
      (name) => `org.apache.hadoop:hadoop-${name}:${HADOOP}`,
    );
    await site.installJava(`hbase-${VERSION}-${HADOOP}`, [...artifacts, ...hadoop], 'HBaseCheck.java');
    await configure(site);
    const java = (...args: string[]) => site.java(OPENS, `-Dhbase.log.dir=${site.dir}`, ...args);
    const startMaster = () =>
      site.start('master', 'java', java('org.apache.hadoop.hbase.master.HMaster', 'start'));
    startMaster();
    site.start('regionserver', 'java', java('org.apache.hadoop.hbase.regionserver.HRegionServer', 'start'));
    await until('the master starts', () =>
      site.log('master').includes('Master has completed initialization'),
    );
    let tables = 0;
    return {
      async works() {
        tables += 1;
        return (await run('java', java('HBaseCheck', `table${tables}`), { cwd: site.dir })).code === 0;
      },
      async breakIt() {
        await site.stop('master', 'SIGKILL');
        return { rule: 'application-no-leader', names: ['active master'] };
      },
      async follow(finding) {
        expectCommand(finding, "pgrep -af 'HMaster|HRegionServer'");
        startMaster();
        return 'started a master';
      },
    };
  },
};

async function configure(site: Site): Promise<void> {
  const settings = {
    'hbase.cluster.distributed': true,
    'hbase.rootdir': `file://${site.dir}/root`,
    'hbase.tmp.dir': join(site.dir, 'tmp'),
    'hadoop.tmp.dir': join(site.dir, 'tmp'),
    'hbase.zookeeper.quorum': site.connectString,
    'zookeeper.session.timeout': 15_000,
    // The local file system cannot promise what HDFS does.
    'hbase.unsafe.stream.capability.enforce': false,
    'hbase.wal.provider': 'filesystem',
    'hbase.master.info.port': -1,
    'hbase.master.port': await freePort(),
    'hbase.master.hostname': 'localhost',
    'hbase.master.ipc.address': '127.0.0.1',
    'hbase.regionserver.info.port': -1,
    'hbase.regionserver.port': await freePort(),
    'hbase.unsafe.regionserver.hostname': 'localhost',
    'hbase.regionserver.ipc.address': '127.0.0.1',
    'hbase.regionserver.handler.count': 5,
    'hbase.client.retries.number': 6,
    'hbase.server.allocator.pool.enabled': false,
  };
  site.write('conf/hbase-site.xml', hadoopXml(settings));
  site.write('conf/log4j.properties', LOG4J);
}
