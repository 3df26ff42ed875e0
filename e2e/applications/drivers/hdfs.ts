import { cpSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../harness/index.ts';
import { type Driver, fromFix } from '../driver.ts';
import { ask, type Site } from '../site.ts';
import { hadoopXml, LOG4J } from './hadoop-files.ts';

const VERSION = '3.5.0';
const IDS = ['nn1', 'nn2'];
const NAME_NODE = 'org.apache.hadoop.hdfs.server.namenode.NameNode';
const CONTROLLER = 'org.apache.hadoop.hdfs.tools.DFSZKFailoverController';

export const hdfs: Driver = {
  kind: 'hdfs',
  name: `HDFS ${VERSION}`,
  outage: 'the active NameNode is killed, and fencing fails',
  async start(site) {
    const artifacts = ['common', 'hdfs', 'hdfs-client'].map(
      (name) => `org.apache.hadoop:hadoop-${name}:${VERSION}`,
    );
    await site.installJava(`hdfs-${VERSION}`, [...artifacts, 'org.slf4j:slf4j-reload4j:1.7.36']);
    const pages = await configure(site);
    const java = (main: string, id: string, ...args: string[]) =>
      site.java(['java.lang'], `-Dhadoop.log.dir=${site.dir}`, main, `-Ddfs.ha.namenode.id=${id}`, ...args);
    await site.complete('java', java(NAME_NODE, 'nn1', '-format', '-force'));
    cpSync(join(site.dir, 'nn1'), join(site.dir, 'nn2'), { recursive: true });
    for (const id of IDS) site.start(id, 'java', java(NAME_NODE, id));
    await site.complete('java', java(CONTROLLER, 'nn1', '-formatZK', '-force'));
    for (const id of IDS) site.start(`zkfc-${id}`, 'java', java(CONTROLLER, id));
    const active = async () => {
      const query = 'jmx?qry=Hadoop:service=NameNode,name=NameNodeStatus';
      const states = await Promise.all(pages.map((address) => ask(`http://${address}/${query}`)));
      return IDS.find((_, index) => /"State" : "active"/.test(states[index] ?? ''));
    };
    return {
      works: async () => (await active()) !== undefined,
      async breakIt() {
        const id = (await active()) ?? 'the active NameNode';
        site.write('no-fence', '');
        await site.stop(id, 'SIGKILL');
        return { rule: 'application-no-leader', names: [id] };
      },
      async follow(finding) {
        const id = fromFix(finding, /^Check that NameNode (\w+)/);
        site.start(id, 'java', java(NAME_NODE, id));
        return `started NameNode ${id}`;
      },
    };
  },
};

/** Writes the configuration, and returns the HTTP address of each NameNode. */
async function configure(site: Site): Promise<string[]> {
  for (const folder of ['conf/webapps/hdfs', 'conf/webapps/static', 'edits'])
    mkdirSync(join(site.dir, folder), { recursive: true });
  const settings: Record<string, string | number> = {
    'dfs.nameservices': 'lab',
    'dfs.ha.namenodes.lab': IDS.join(','),
    'dfs.namenode.shared.edits.dir': `file://${site.dir}/edits`,
    'dfs.ha.automatic-failover.enabled': 'true',
    'dfs.ha.fencing.methods': `shell(test ! -e ${site.dir}/no-fence)`,
  };
  const pages: string[] = [];
  for (const id of IDS) {
    const page = `127.0.0.1:${await freePort()}`;
    pages.push(page);
    settings[`dfs.namenode.http-address.lab.${id}`] = page;
    settings[`dfs.namenode.rpc-address.lab.${id}`] = `127.0.0.1:${await freePort()}`;
    settings[`dfs.namenode.name.dir.lab.${id}`] = join(site.dir, id);
    settings[`dfs.ha.zkfc.port.lab.${id}`] = await freePort();
  }
  const core = {
    'fs.defaultFS': 'hdfs://lab',
    'hadoop.tmp.dir': join(site.dir, 'tmp'),
    'ha.zookeeper.quorum': site.connectString,
  };
  site.write('conf/core-site.xml', hadoopXml(core));
  site.write('conf/hdfs-site.xml', hadoopXml(settings));
  site.write('conf/log4j.properties', LOG4J);
  return pages;
}
