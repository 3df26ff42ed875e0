import { freePort } from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import { requirePackages } from '../../interop/debian-packages.ts';
import { type Driver, fromFix } from '../driver.ts';
import { clickhouseExercises, tableAt } from '../exercises/clickhouse.ts';
import { ask, demand, type Site } from '../site.ts';

const PROGRAM = '/usr/sbin/clickhouse-server';
const SERVERS = ['r1', 'r2'];
const BATCH = 100;

type Ports = Readonly<Record<'http' | 'tcp' | 'interserver', number>>;

export const clickhouse: Driver = {
  kind: 'clickhouse',
  name: 'ClickHouse 18.16',
  outage: 'all servers are killed',
  async start(site) {
    await requirePackages({ 'clickhouse-server': PROGRAM });
    const ports = new Map<string, Ports>();
    for (const name of SERVERS)
      ports.set(name, { http: await freePort(), tcp: await freePort(), interserver: await freePort() });
    const urlOf = (name: string) => `http://127.0.0.1:${ports.get(name)?.http}`;
    const sql = (name: string, body: string) => demand(urlOf(name), { method: 'POST', body });
    const start = (name: string) => {
      site.start(name, PROGRAM, [
        `--config-file=${site.write(`${name}/config.xml`, settings(site, name, ports))}`,
      ]);
      return until(`${name} starts`, () => ask(urlOf(name)));
    };
    let acknowledged = 0;
    const insert = async () => {
      await sql(
        'r1',
        `INSERT INTO orders (id) SELECT toUInt32(number + ${acknowledged}) FROM numbers(${BATCH})`,
      );
      acknowledged += BATCH;
      return true;
    };
    for (const name of SERVERS) {
      await start(name);
      await sql(name, `CREATE TABLE orders ${tableAt('tables/s1/orders')}`);
    }
    return {
      exercises: clickhouseExercises(site, { urlOf, sql, start, insert }),
      works: () => insert().catch(() => false),
      async breakIt() {
        for (const name of SERVERS) await site.stop(name, 'SIGKILL');
        return { rule: 'application-gone', names: SERVERS };
      },
      async follow(finding) {
        fromFix(finding, /^(Check that the servers are running)/);
        await Promise.all(SERVERS.map(start));
        return 'started the servers';
      },
      async count() {
        await sql('r2', 'SYSTEM SYNC REPLICA default.orders');
        return { acknowledged, found: Number(await sql('r2', 'SELECT uniqExact(id) FROM orders')) };
      },
    };
  },
};

function settings({ dir, connectString }: Site, name: string, ports: ReadonlyMap<string, Ports>): string {
  const at = (tag: string, port: unknown) => `<${tag}><host>127.0.0.1</host><port>${port}</port></${tag}>`;
  const members = connectString.split(',').map((address) => at('node', address.split(':')[1]));
  const replicas = [...ports.values()].map(({ tcp }) => at('replica', tcp));
  const own = ports.get(name);
  return `<yandex>
  <logger><level>information</level><console>1</console></logger>
  <path>${dir}/${name}/</path><mark_cache_size>16777216</mark_cache_size><timezone>UTC</timezone>
  <listen_host>127.0.0.1</listen_host><http_port>${own?.http}</http_port><tcp_port>${own?.tcp}</tcp_port>
  <interserver_http_host>127.0.0.1</interserver_http_host>
  <interserver_http_port>${own?.interserver}</interserver_http_port>
  <macros><replica>${name}</replica></macros>
  <zookeeper>${members.join('')}</zookeeper>
  <distributed_ddl><path>/clickhouse/task_queue/ddl</path></distributed_ddl>
  <remote_servers><main><shard>${replicas.join('')}</shard></main></remote_servers>
  <profiles><default/></profiles><quotas><default/></quotas>
  <users><default>
    <password/><networks><ip>127.0.0.1</ip></networks><profile>default</profile><quota>default</quota>
  </default></users>
</yandex>`;
}
