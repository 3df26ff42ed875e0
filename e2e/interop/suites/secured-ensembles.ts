import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseConnectString, ZooKeeper } from '@vivarium/client';
import { connectionOf, loadEnsemble } from '@vivarium/config';
import type { ProblemKind } from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import {
  freePort,
  installApacheVersion,
  NEWEST_APACHE,
  type RunningServer,
  startEnsemble,
  startServer,
} from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { makeCertificates } from '../certificates.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { expectProblem } from './connection-checks.ts';
import { bulk, edit, listsSessions, removeBulk } from './dashboard-edits.ts';
import { killLeader } from './killed-leader.ts';

const VERSION = NEWEST_APACHE;
const KIND = `apache-${VERSION}` as const;

/**
 * Connects the dashboard to Apache servers with TLS, client certificates, enforced logins and a chroot. Each setup is
 * tried with correct settings, and then with one wrong setting at a time.
 */
export const securedEnsemblesSuite: Suite = {
  name: 'secured ensembles',
  tag: 'release',
  async run(report) {
    await installApacheVersion(VERSION);
    const folder = await makeCertificates();
    writeFileSync(join(folder, 'digest'), 'ada:right\n');
    writeFileSync(join(folder, 'wrong-digest'), 'ada:wrong\n');
    writeFileSync(join(folder, 'sasl'), 'bobsecret\n');
    const servers: RunningServer[] = [];
    const start = async (config: Config, env: Config = {}): Promise<RunningServer> => {
      const server = await startServer({ kind: KIND, config, env });
      servers.push(server);
      return server;
    };
    try {
      const tls = await withTls(folder, 'none', start);
      const strict = await withTls(folder, 'need', start);
      const login = await withLogins(folder, start);
      const suite = new Declarations(report, folder);
      await suite.works('TLS', { connect: `localhost:${tls.secure}`, tls: '{ ca: ca.crt }' });
      await suite.works('a required client certificate', {
        connect: `127.0.0.1:${strict.secure}`,
        tls: '{ ca: ca.crt, cert: client.pem }',
      });
      await suite.works('an enforced digest login', { connect: login.address, auth: DIGEST });
      await suite.works('SASL DIGEST-MD5', { connect: login.address, auth: SASL });
      await makeRoot(tls.plain);
      const below = { connect: tls.plain, chroot: '/payments', auth: DIGEST };
      await suite.works('a chroot', below);
      const secure = { connect: `localhost:${tls.secure}`, tls: '{ ca: ca.crt }' };
      await suite.recordsFailover('TLS, a digest login and a chroot at once');
      await suite.fails('a wrong CA', { ...secure, tls: '{ ca: other.crt }' }, 'unknownCa');
      await suite.fails('a port without TLS', { ...secure, connect: tls.plain }, 'notTls');
      await suite.fails('a port with TLS, and none set', { connect: `127.0.0.1:${tls.secure}` }, 'wantsTls');
      await suite.fails(
        'no client certificate',
        { connect: `localhost:${strict.secure}`, tls: '{ ca: ca.crt }' },
        'clientCertificate',
      );
      await suite.fails('a wrong chroot', { ...below, chroot: '/payment' }, 'noChroot');
      await suite.fails('a wrong digest password', { ...below, auth: WRONG_DIGEST }, 'mayNotRead');
      await suite.fails('a wrong SASL password', { connect: login.address, auth: WRONG_SASL }, 'credentials');
      await suite.fails('no login', { connect: login.address }, 'loginRequired');
    } finally {
      await Promise.all(servers.map((server) => server.kill()));
    }
  },
};

type Config = Readonly<Record<string, string>>;
type Start = (config: Config, env?: Config) => Promise<RunningServer>;
/** An entry of `ensembles:` in the dashboard's configuration file. Each value is YAML text. */
type Entry = Readonly<Partial<Record<'connect' | 'chroot' | 'auth' | 'tls', string>>>;

const DIGEST = '[{ scheme: digest, secret: { file: digest } }]';
const WRONG_DIGEST = '[{ scheme: digest, secret: { file: wrong-digest } }]';
const SASL = '[{ scheme: sasl, username: bob, secret: { file: sasl } }]';
const WRONG_SASL = '[{ scheme: sasl, username: bob, secret: { file: digest } }]';

/** Configuration of a server that accepts TLS. */
function tlsConfig(folder: string): Config {
  return {
    serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
    'ssl.keyStore.location': `${folder}/server.pem`,
    'ssl.keyStore.type': 'PEM',
    'ssl.trustStore.location': `${folder}/ca.crt`,
    'ssl.trustStore.type': 'PEM',
  };
}

async function withTls(
  folder: string,
  clientAuth: string,
  start: Start,
): Promise<{ readonly plain: string; readonly secure: number }> {
  const secure = await freePort();
  const server = await start({
    ...tlsConfig(folder),
    secureClientPort: String(secure),
    secureClientPortAddress: '127.0.0.1',
    'ssl.clientAuth': clientAuth,
  });
  return { plain: server.address, secure };
}

/** Starts a server that requires clients to log in with digest or SASL. */
function withLogins(folder: string, start: Start): Promise<RunningServer> {
  const jaas = join(folder, 'jaas.conf');
  const module = 'org.apache.zookeeper.server.auth.DigestLoginModule';
  writeFileSync(jaas, `Server { ${module} required user_bob="bobsecret"; };\n`);
  const config = {
    'authProvider.sasl': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
    'enforce.auth.enabled': 'true',
    'enforce.auth.schemes': 'digest,sasl',
    'fips-mode': 'false',
  };
  return start(config, { JAVA_TOOL_OPTIONS: `-Djava.security.auth.login.config=${jaas}` });
}

/** Creates a chroot that only one login can read. */
async function makeRoot(address: string): Promise<void> {
  const owner = new ZooKeeper(address, { auth: [{ scheme: 'digest', auth: 'ada:right' }] });
  try {
    await owner.createNode('/payments', null, { acl: [{ perms: 31, scheme: 'auth', id: '' }] });
  } finally {
    await owner.close();
  }
}

/** Tests entries of `ensembles:` by starting `vivarium up` with a configuration file for each. */
class Declarations {
  readonly #report: SuiteReport;
  readonly #folder: string;
  #count = 0;

  constructor(report: SuiteReport, folder: string) {
    this.#report = report;
    this.#folder = folder;
  }

  /** Checks that all tree operations of the dashboard work with this `ensembles:` entry. */
  async works(what: string, entry: Entry): Promise<void> {
    await this.#report.check(`with ${what}`, async () => {
      const file = this.#write(entry);
      const { connectString, options } = await connectionOf(
        await loadEnsemble(file, null, parseConnectString),
      );
      const other = new ZooKeeper(connectString, options);
      const vivarium = await Vivarium.start('--connect-config', file);
      try {
        await other.connect();
        const dashboard = await DashboardClient.enter(vivarium);
        const { members } = await dashboard.until(
          'a session, and a status over the same port',
          ({ client, members: [member] }) => client.state === 'connected' && member?.mode === 'standalone',
        );
        if (members.length !== 1) throw new Error(`${members.length} members`);
        await edit(dashboard, other);
        await bulk(dashboard, other);
        await removeBulk(other);
        await listsSessions(dashboard);
      } finally {
        await vivarium.discard();
        await other.close();
      }
    });
  }

  /** Connects the dashboard over TLS to three members and kills their leader. */
  async recordsFailover(what: string): Promise<void> {
    await this.#report.check(`a failover with ${what}`, async () => {
      const ensemble = await startEnsemble({
        members: [KIND, KIND, KIND],
        tickTimeMs: 1_000,
        label: 'secured',
        config: { ...tlsConfig(this.#folder), 'client.portUnification': 'true', 'ssl.clientAuth': 'want' },
      });
      let vivarium: Vivarium | null = null;
      try {
        await makeRoot(ensemble.address);
        const entry = {
          connect: `"${ensemble.address}"`,
          chroot: '/payments',
          auth: DIGEST,
          tls: '{ ca: ca.crt }',
        };
        vivarium = await Vivarium.start('--connect-config', this.#write(entry));
        const dashboard = await DashboardClient.enter(vivarium);
        await dashboard.until(
          'a session and a leader',
          ({ client, members }) =>
            client.state === 'connected' &&
            members.some(({ mode }) => mode === 'leader') &&
            members.every(({ mode }) => mode === 'leader' || mode === 'follower'),
        );
        await killLeader(this.#report, dashboard, ensemble);
        await dashboard.until('a session again', ({ client }) => client.state === 'connected');
        await dashboard.post('/api/tree/create', {
          ...{ path: '/after', data: '', kind: 'persistent' },
          guard: { reviewed: true },
        });
      } finally {
        await vivarium?.discard();
        await ensemble.end();
      }
    });
  }

  /** Checks that the page reports a problem of this kind for a misconfigured `ensembles:` entry. */
  async fails(what: string, entry: Entry, kind: ProblemKind): Promise<void> {
    await this.#report.check(`names ${what}`, async () => {
      const vivarium = await Vivarium.start('--connect-config', this.#write(entry));
      try {
        const openedMs = performance.now();
        const dashboard = await DashboardClient.enter(vivarium);
        await expectProblem(dashboard, kind);
        const tookMs = Math.round(performance.now() - openedMs);
        this.#report.note(`${what}: ${kind} after ${tookMs} ms`);
      } finally {
        await vivarium.discard();
      }
    });
  }

  #write(entry: Entry): string {
    this.#count += 1;
    const file = join(this.#folder, `ensemble-${this.#count}.yaml`);
    const lines = Object.entries({ name: `secured-${this.#count}`, ...entry });
    writeFileSync(file, lines.map(([key, value]) => `${key}: ${value}\n`).join(''));
    return file;
  }
}
