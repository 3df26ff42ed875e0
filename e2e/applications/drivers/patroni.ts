import { chownSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort, run } from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import { requirePackages } from '../../interop/debian-packages.ts';
import { type Driver, fromFix } from '../driver.ts';
import { patroniExercises } from '../exercises/patroni.ts';
import { ask, type Site } from '../site.ts';

const VERSION = '4.1.5';
/** Debian's, because the user postgres can read it. */
const PYTHON = '/usr/bin/python3';
const POSTGRESQL = '/usr/lib/postgresql';
const MEMBERS = ['pg1', 'pg2'];
const HISTORY = '/service/pg/history';
const ROWS = 510;

interface Addresses {
  /** Of Patroni's REST API. */
  readonly api: string;
  readonly database: string;
}

export const patroni: Driver = {
  kind: 'patroni',
  name: `Patroni ${VERSION}`,
  outage: 'both members are stopped, and the former leader has missed rows',
  async start(site) {
    await requirePackages({ postgresql: '/usr/bin/pg_ctlcluster', 'python3-pip': '/usr/bin/pip3' });
    // The site's folder is private, and PostgreSQL refuses to run as root.
    const home = mkdtempSync(join(tmpdir(), 'vivarium-patroni-'));
    const cleanUp = () => removeHome(home);
    process.once('exit', cleanUp);
    site.atEnd(cleanUp);
    const user = process.getuid?.() === 0 ? await idsOf('postgres') : undefined;
    if (user !== undefined) chownSync(home, user.uid, user.gid);
    const packages = [`patroni[zookeeper]==${VERSION}`, 'psycopg2-binary'];
    await site.complete(PYTHON, ['-m', 'pip', 'install', '-q', '--target', join(home, 'lib'), ...packages]);
    const addresses = new Map<string, Addresses>();
    for (const name of MEMBERS) addresses.set(name, await configure(site, home, name));
    const env = { PATH: '/usr/bin:/bin', HOME: home, PYTHONPATH: join(home, 'lib') };
    const start = (name: string) =>
      site.start(name, PYTHON, ['-m', 'patroni', join(home, `${name}.yml`)], { ...user, env, cwd: home });
    const is = async (name: string, role: string) =>
      (await ask(`http://${addresses.get(name)?.api}/${role}`)) !== null;
    start('pg1');
    await until('pg1 leads', () => is('pg1', 'primary'));
    start('pg2');
    await until('pg2 replicates', () => is('pg2', 'replica'));
    const sql = async (name: string, statement: string): Promise<string> => {
      const url = `postgresql://postgres@${addresses.get(name)?.database}/postgres`;
      const { code, stdout, stderr } = await run('psql', ['-XAt', url, '-c', statement]);
      if (code !== 0) throw new Error(stderr);
      return stdout;
    };
    const byRole = async (): Promise<[string, string]> =>
      (await is('pg1', 'primary')) ? ['pg1', 'pg2'] : ['pg2', 'pg1'];
    return {
      exercises: patroniExercises({
        apiOf: (name) => `http://${addresses.get(name)?.api}`,
        byRole,
        sql,
        stopPostgres: (name) => signalPostgres(home, name, 'SIGINT'),
      }),
      works: async () => (await is('pg1', 'primary')) || is('pg2', 'primary'),
      async breakIt() {
        const [former, last] = await byRole();
        await sql(former, 'CREATE TABLE orders AS SELECT generate_series(1, 10)');
        await site.stop(former, 'SIGTERM');
        await until(`${last} records its promotion`, async () => {
          if ((await site.zookeeper.exists(HISTORY)) === null) return false;
          return Buffer.from((await site.zookeeper.getData(HISTORY)).data ?? []).includes(`"${last}"]]`);
        });
        await sql(last, `INSERT INTO orders SELECT generate_series(11, ${ROWS})`);
        await site.stop(last, 'SIGTERM');
        return { rule: 'application-gone', names: [last] };
      },
      async follow(finding) {
        const name = fromFix(finding, /Check that Patroni is running on (\w+), the last leader/);
        start(name);
        await until(`${name} leads`, () => is(name, 'primary'));
        for (const other of MEMBERS) if (other !== name) start(other);
        return `started ${name}, and the other member when it led`;
      },
      async count() {
        const [leader] = await byRole();
        return { acknowledged: ROWS, found: Number(await sql(leader, 'SELECT count(*) FROM orders')) };
      },
    };
  },
};

async function idsOf(user: string): Promise<{ uid: number; gid: number }> {
  const [uid, gid] = await Promise.all([run('id', ['-u', user]), run('id', ['-g', user])]);
  if (uid.code !== 0) throw new Error(uid.stderr);
  return { uid: Number(uid.stdout), gid: Number(gid.stdout) };
}

/** Patroni starts PostgreSQL in a process group of its own, so it must be ended by its pid file. */
function signalPostgres(home: string, name: string, signal: NodeJS.Signals): void {
  const pid = Number.parseInt(readFileSync(join(home, name, 'postmaster.pid'), 'utf8'), 10);
  if (pid > 1) process.kill(pid, signal);
}

function removeHome(home: string): void {
  for (const name of MEMBERS) {
    try {
      signalPostgres(home, name, 'SIGQUIT');
    } catch {
      // It is not running.
    }
  }
  rmSync(home, { recursive: true, force: true, maxRetries: 5 });
}

/** Writes a member's configuration, as JSON, which is YAML too. */
async function configure(site: Site, home: string, name: string): Promise<Addresses> {
  const [api, address] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  const newest = Math.max(...readdirSync(POSTGRESQL).map(Number));
  const settings = {
    scope: 'pg',
    name,
    restapi: { listen: api, connect_address: api },
    zookeeper: { hosts: site.connectString.split(',') },
    watchdog: { mode: 'off' },
    bootstrap: {
      dcs: { ttl: 30, loop_wait: 10, retry_timeout: 10 },
      initdb: ['no-sync'],
    },
    postgresql: {
      listen: address,
      connect_address: address,
      data_dir: join(home, name),
      bin_dir: join(POSTGRESQL, `${newest}/bin`),
      pgpass: join(home, `${name}.pgpass`),
      pg_hba: ['host all all 127.0.0.1/32 trust', 'host replication all 127.0.0.1/32 trust'],
      authentication: {
        superuser: { username: 'postgres' },
        replication: { username: 'replicator', password: 'x' },
      },
      parameters: { unix_socket_directories: '', shared_buffers: '16MB', fsync: 'off' },
    },
  };
  writeFileSync(join(home, `${name}.yml`), JSON.stringify(settings));
  return { api, database: address };
}
