import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { DigestMd5Client } from '@vivarium/jute';
import {
  fourLetterWord,
  freePort,
  freshDirectory,
  installAdminServer,
  installApacheVersion,
  NEWEST_APACHE,
  type RawReply,
  RawSession,
  type ServerKind,
  type ServerOptions,
  startServer,
} from '../../harness/index.ts';
import { int, text } from '../../harness/raw-session.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { subject } from '../subject.ts';
import { ODD_REQUESTS } from './null-strings.ts';
import { restoredWatches } from './restored-watches.ts';
import { settingsOf310 } from './settings-3-10.ts';

const VERSION = NEWEST_APACHE;
const reference: ServerKind = `apache-${VERSION}`;
const AUTH = 'org.apache.zookeeper.server.auth';
/** Just below the default of nio.sessionlessCnxnTimeout, ms. */
const SILENT_MS = 9500;

const QUANTILES = [
  ...['0.5', '0.9', '0.99'].flatMap((at) => [
    `readlatency{quantile="${at}"}`,
    `updatelatency{quantile="${at}"}`,
  ]),
  'fsynctime{quantile="0.5"}',
  'dbinittime{quantile="0.5"}',
  'read_per_namespace{key="q",quantile="0.5"}',
  'write_per_namespace{key="q",quantile="0.5"}',
];

/** Answers by the name of the example. */
type Answers = Map<string, string>;

/** Examples with different answers: Apache's, ours, and words of the line in DIVERGENCE.md. */
const DELIBERATE: Readonly<Record<string, readonly [apache: string, ours: string, line: string]>> = {
  'getAllChildrenNumber, empty path': [
    '0 00000004, connected',
    '0 00000003, connected',
    'Counts the root as one of them',
  ],
  deleteContainer: [
    'no reply, disconnected',
    '-6, disconnected',
    '3.9.6 closes the connection after `deleteContainer` without a response',
  ],
};

/** Sends unusual requests and settings to Apache's server and ours. Answers must be equal, or differ as documented. */
export const serverDetailsSuite: Suite = {
  name: 'server details',
  tag: 'release',
  async run(report) {
    await Promise.all([installApacheVersion(VERSION), installAdminServer()]);
    const [theirs, ours] = await Promise.all([answersOf(reference), answersOf(subject)]);
    const documented = readFileSync(
      new URL('../../../packages/engine/DIVERGENCE.md', import.meta.url),
      'utf8',
    );
    for (const [name, answer] of theirs) {
      const deliberate = subject === 'vivarium' ? DELIBERATE[name] : undefined;
      if (deliberate === undefined) report.compare(name, answer, ours.get(name) ?? 'nothing');
      else {
        const line = documented.includes(deliberate[2]) ? deliberate[2] : 'no line in DIVERGENCE.md';
        report.compare(name, deliberate.join('\n'), [answer, ours.get(name), line].join('\n'));
      }
    }
    await checkPrometheus(report, theirs.get('mntr') ?? '');
  },
};

async function answersOf(kind: ServerKind): Promise<Answers> {
  const answers: Answers = new Map();
  await Promise.all([requests(kind, answers), smallBuffer(kind, answers), shortHandshake(kind, answers)]);
  await settingsOf310(kind, answers);
  return answers;
}

async function withServer(options: ServerOptions, use: (port: number) => Promise<void>): Promise<void> {
  const server = await startServer({
    ...options,
    flags: ['-XX:TieredStopAtLevel=1', ...(options.flags ?? [])],
  });
  try {
    await use(server.port);
  } finally {
    await server.kill();
  }
}

async function requests(kind: ServerKind, answers: Answers): Promise<void> {
  const jaas = join(freshDirectory('server-details'), 'with blanks.conf');
  writeFileSync(jaas, `Server { ${AUTH}.DigestLoginModule required user_bob="secret"; };\n`);
  const adminPort = await freePort();
  const config = {
    maxClientCnxns: '0',
    extendedTypesEnabled: 'true',
    enforceQuota: 'true',
    'fips-mode': 'false',
    'authProvider.1': `${AUTH}.EnsembleAuthenticationProvider`,
    'authProvider.2': `${AUTH}.SASLAuthenticationProvider`,
    ensembleAuthName: 'woo, other',
    letAnySaslUserDoX: 'anyone',
    'admin.enableServer': 'true',
    'admin.serverAddress': '127.0.0.1',
    'admin.serverPort': `${adminPort}`,
  };
  await withServer({ kind, config, flags: [`-Djava.security.auth.login.config=${jaas}`] }, async (port) => {
    for (const [name, op, body] of ODD_REQUESTS) answers.set(name, await ask(port, op, body));
    answers.set('deleteContainer', await ask(port, 20, Buffer.from('/n')));
    for (const name of ['woo', 'other', 'wrong', ''])
      answers.set(`login to the ensemble "${name}"`, await ask(port, 100, ensembleLogin(name)));
    answers.set('letAnySaslUserDoX', await readAsAnyUser(port));
    for (const [name, events] of await restoredWatches(port)) answers.set(name, events);
    answers.set('writes over a quota', await exceedQuotas(port));
    await resumeSession(port);
    const counted = /quota|ensemble_auth|connection_revalidate/;
    answers.set('mntr', matching((await fourLetterWord(port, 'mntr')).split('\n'), counted));
    const monitor = await (await fetch(`http://127.0.0.1:${adminPort}/commands/monitor`)).json();
    const fields = Object.entries(monitor as object).map((field) => JSON.stringify(field));
    answers.set('monitor of the AdminServer', matching(fields, counted));
  });
}

/** Checks our Prometheus port. Quotas must have the values of Apache's `mntr`; series are named as in its provider. */
async function checkPrometheus(report: SuiteReport, theirMntr: string): Promise<void> {
  const httpPort = await freePort();
  const config = {
    enforceQuota: 'true',
    'metricsProvider.className': 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
    'metricsProvider.httpHost': '127.0.0.1',
    'metricsProvider.httpPort': `${httpPort}`,
  };
  await withServer({ kind: 'vivarium', config }, async (port) => {
    await exceedQuotas(port);
    const lines = (await (await fetch(`http://127.0.0.1:${httpPort}/metrics`)).text()).split('\n');
    const theirs = theirMntr.replace(/^zk_(\w)_(quota_\w+)\t/gm, '$2{key="$1"} ').split('\n');
    report.compare('quotas for Prometheus', matching(theirs, /^quota_/), matching(lines, /^quota_/));
    const series = lines.flatMap((line) => /^(.*quantile=.*) \d[\d.]*$/.exec(line)?.[1] ?? []);
    const missing = QUANTILES.filter((name) => !series.includes(name));
    report.compare('missing quantiles', '', missing.join('\n'));
  });
}

async function smallBuffer(kind: ServerKind, answers: Answers): Promise<void> {
  const flags = ['-Djute.maxbuffer=100', '-Dzookeeper.4lw.commands.whitelist=stat, ruok, isro'];
  const config = {
    '4lw.commands.whitelist': undefined,
    'authProvider.1': `${AUTH}.EnsembleAuthenticationProvider`,
  };
  await withServer({ kind, flags, config }, async (port) => {
    answers.set('login to an ensemble without a name', await ask(port, 100, ensembleLogin('any')));
    for (const word of ['ruok', 'isro', 'mntr'])
      answers.set(`${word} with blanks in a -D argument`, await fourLetterWord(port, word));
    const session = await RawSession.open(port);
    const replies = [await session.create('/small', 'x'), await session.create('/large', 'x'.repeat(100))];
    answers.set('jute.maxbuffer=100', replies.map((reply) => reply?.error ?? 'no reply').join());
    session.abandon();
  });
}

/** Uses its own server, because this limit would also disconnect any other client that stalls for a second. */
function shortHandshake(kind: ServerKind, answers: Answers): Promise<void> {
  return withServer({ kind, config: { 'nio.sessionlessCnxnTimeout': '1000' } }, async (port) => {
    answers.set('a silent connection', await silentConnection(port));
  });
}

/** Returns the lines that match, sorted. Throws if there are none, so that two empty answers cannot pass as equal. */
function matching(lines: readonly string[], pattern: RegExp): string {
  const found = lines.filter((line) => pattern.test(line));
  if (found.length === 0) throw new Error(`no line matches ${pattern}`);
  return found.toSorted().join('\n');
}

const ensembleLogin = (name: string): Buffer => Buffer.concat([int(0), text('ensemble'), text(name)]);

/** Sends one request in a new session. Returns the reply, and whether the connection survived it. */
async function ask(port: number, op: number, body: Buffer): Promise<string> {
  const session = await RawSession.open(port);
  const reply = await session.request(op, body);
  const next = await session.read('/');
  session.abandon();
  return `${shown(reply)}, ${next === undefined ? 'disconnected' : 'connected'}`;
}

/** Shows short bodies whole. Long ones contain a Stat or children in any order, so only their length counts. */
function shown(reply: RawReply | undefined): string {
  if (reply === undefined) return 'no reply';
  const { error, body } = reply;
  if (error !== 0) return `${error}`;
  return `${error} ${body.length < 68 ? body.toString('hex') : `${body.length} bytes`}`.trim();
}

function silentConnection(port: number): Promise<string> {
  return new Promise((resolve) => {
    const socket = connect({ host: '127.0.0.1', port });
    socket.setTimeout(SILENT_MS, () => {
      resolve('stays open');
      socket.destroy();
    });
    socket.on('error', () => undefined).on('close', () => resolve('is closed'));
    socket.resume();
  });
}

/** Returns the errors of reads and writes on a node that `sasl:anyone` may read, before and after a login. */
async function readAsAnyUser(port: number): Promise<string> {
  const session = await RawSession.open(port);
  const acl = [int(1), int(1), text('sasl'), text('anyone')];
  const replies = [await session.request(1, Buffer.concat([text('/any'), text('x'), ...acl, int(0)]))];
  replies.push(await session.read('/any'));
  const md5 = (bytes: Uint8Array): Uint8Array => createHash('md5').update(bytes).digest();
  const client = new DigestMd5Client('bob', 'secret', { md5, nonce: 'client' });
  const challenge = await session.sasl(Buffer.alloc(0));
  replies.push(await session.sasl(Buffer.from(client.respond(challenge!.body.subarray(4))!)));
  replies.push(await session.read('/any'), await session.setData('/any', 'y'));
  session.abandon();
  return replies.map((reply) => reply?.error).join();
}

/** Sets hard limits on /q, and soft limits on two subtrees of /r. Returns the errors of the writes that follow. */
async function exceedQuotas(port: number): Promise<string> {
  const session = await RawSession.open(port);
  const limits = {
    '/q': 'count=-1,bytes=-1=;byteHardLimit=5;countHardLimit=2',
    '/r/a': 'count=10,bytes=-1',
    '/r/b': 'count=20,bytes=300',
  };
  for (const path of ['/r', ...Object.keys(limits)]) {
    await session.create(path, 'ab');
    await session.create(`/zookeeper/quota${path}`, '');
  }
  for (const [path, limit] of Object.entries(limits)) {
    await session.create(`/zookeeper/quota${path}/zookeeper_limits`, limit);
    await session.create(`/zookeeper/quota${path}/zookeeper_stats`, 'count=0,bytes=0');
  }
  const replies = [
    await session.setData('/q', '0123456789'),
    await session.create('/q/one', 'c'),
    await session.create('/q/two', ''),
    await session.create('/r/a/one', 'cde'),
    await session.read('/q'),
  ];
  session.abandon();
  return replies.map((reply) => reply?.error).join();
}

async function resumeSession(port: number): Promise<void> {
  const first = await RawSession.open(port);
  first.abandon();
  const { sessionId, password } = first;
  const second = await RawSession.open(port, 10_000, { sessionId, password, lastZxid: 0n });
  await second.read('/');
  second.abandon();
}
