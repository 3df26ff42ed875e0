import { dirname } from 'node:path';
import { freePort } from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import { type Driver, fromFix } from '../driver.ts';
import { solrExercises } from '../exercises/solr.ts';
import { ask, type Site } from '../site.ts';

const VERSION = '9.8.1';
/** Enough documents for each write to reach both shards. */
const BATCH = 20;

export const CONFIGSET = {
  'solrconfig.xml': `<config><luceneMatchVersion>9.11</luceneMatchVersion>
    <schemaFactory class="ClassicIndexSchemaFactory"/>
    <updateHandler class="solr.DirectUpdateHandler2"><updateLog/></updateHandler>
    <requestHandler name="/select" class="solr.SearchHandler"/></config>`,
  'schema.xml': `<schema name="books" version="1.6"><uniqueKey>id</uniqueKey>
    <fieldType name="string" class="solr.StrField"/>
    <fieldType name="long" class="solr.LongPointField" docValues="true"/>
    <field name="id" type="string"/><field name="_version_" type="long"/></schema>`,
};

const urlOf = (node: string) => `http://${node}/solr`;

export const solr: Driver = {
  kind: 'solr',
  name: `Solr ${VERSION}`,
  outage: 'only the node with outdated replicas runs',
  async start(site) {
    await installSolr(site);
    for (const path of ['/solr', '/solr/configs', '/solr/configs/books'])
      await site.zookeeper.create(path, '');
    for (const [name, text] of Object.entries(CONFIGSET))
      await site.zookeeper.create(`/solr/configs/books/${name}`, text);
    const [fresh, stale] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
    for (const node of [fresh, stale]) startNode(site, node);
    for (const node of [fresh, stale])
      await until(`${node} starts`, () => ask(`${urlOf(node)}/admin/info/health`));
    const layout = 'name=books&numShards=2&replicationFactor=2&collection.configName=books';
    const created = await fetch(`${urlOf(fresh)}/admin/collections?action=CREATE&${layout}`);
    if (!created.ok) throw new Error(await created.text());
    let batches = 0;
    const ids: string[] = [];
    const collectionUrl = () => `${urlOf(site.isRunning(stale) ? stale : fresh)}/books`;
    const count = async () => {
      const listed = (await ask(`${collectionUrl()}/select?q=*:*&fl=id&rows=${batches * BATCH}`)) ?? '';
      return { acknowledged: ids.length, found: ids.filter((id) => listed.includes(`"${id}"`)).length };
    };
    /** Writes documents, and checks that all that were ever acknowledged are found. */
    const works = async () => {
      batches += 1;
      const documents = Array.from({ length: BATCH }, (_, n) => ({ id: `${batches}-${n}` }));
      const body = JSON.stringify(documents);
      const update = { method: 'POST', headers: { 'content-type': 'application/json' }, body };
      if ((await ask(`${collectionUrl()}/update?commit=true`, update)) === null) return false;
      ids.push(...documents.map(({ id }) => id));
      return (await count()).found === ids.length;
    };
    const kill = async (node: string) => {
      await site.stop(node, 'SIGKILL');
      await until(
        `${node} expires`,
        async () => !(await site.zookeeper.exists(`/solr/live_nodes/${node}_solr`)),
      );
    };
    return {
      exercises: solrExercises({ nodes: [fresh, stale], start: (node) => startNode(site, node), kill }),
      works,
      count,
      async breakIt() {
        await kill(stale);
        await until('the other node takes writes', works);
        await kill(fresh);
        startNode(site, stale);
        await until(`${stale} registers`, () => site.zookeeper.exists(`/solr/live_nodes/${stale}_solr`));
        return { rule: 'application-unit-down', names: ['books', 'shard1', 'shard2', fresh] };
      },
      async follow(finding) {
        const node = fromFix(finding, /Check that the nodes with the newest data \(([\d.:]+)\) are running/);
        startNode(site, node);
        return 'started the node with the newest data';
      },
    };
  },
};

export async function installSolr(site: Site): Promise<void> {
  const artifacts = ['core', 'test-framework'].map((name) => `org.apache.solr:solr-${name}:${VERSION}`);
  await site.installJava(`solr-${VERSION}`, artifacts, 'SolrNode.java');
}

export function startNode(site: Site, node: string): void {
  const [host, port = ''] = node.split(':');
  const settings = site.write(
    `home-${port}/solr.xml`,
    `<solr><solrcloud><str name="host">${host}</str><int name="hostPort">${port}</int>
      <str name="hostContext">solr</str><int name="zkClientTimeout">15000</int></solrcloud></solr>`,
  );
  const flags = [
    `-DzkHost=${site.connectString}/solr`,
    `-Dsolr.install.dir=${site.dir}`,
    '-Dlog4j2.level=INFO',
  ];
  site.start(node, 'java', site.java([], ...flags, 'SolrNode', dirname(settings), port));
}
