import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DigestMd5Client } from '@vivarium/jute';
import {
  freshDirectory,
  installApacheVersion,
  NEWEST_APACHE,
  RawSession,
  type ServerKind,
  serverCommand,
  startServer,
  writeConfig,
} from '../../harness/index.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { subject } from '../subject.ts';
import { compareKazoo } from './kazoo.ts';

const VERSION = NEWEST_APACHE;
const reference: ServerKind = `apache-${VERSION}`;

/** Logs in with SASL DIGEST-MD5 at Apache's server and at ours; all answers must be equal. */
export const saslLoginsSuite: Suite = {
  name: 'sasl logins',
  tag: 'release',
  async run(report) {
    await installApacheVersion(VERSION);
    const env = environment();
    await compareAnswers(report, env);
    await compareKazoo(report, {
      groups: [['sasl']],
      pytest: [],
      env,
      prepare: async (kind, dir) => {
        const program = kind === 'apache' ? reference : kind;
        const { configPath, port } = await writeConfig(dir, configOf(program));
        const { file, args } = serverCommand(program, configPath);
        return [{ argv: [file, ...args], port, log: join(dir, 'server.log') }];
      },
    });
  },
};

/** Writes a JAAS file with the users and returns the environment variables that point both kinds of server to it. */
function environment(): Readonly<Record<string, string>> {
  const file = join(freshDirectory('sasl-logins'), 'jaas.conf');
  const module = 'org.apache.zookeeper.server.auth.DigestLoginModule';
  writeFileSync(
    file,
    `// The users of kazoo's tests, and one more
Server {
  ${module} required
    user_super="super_secret" user_jaasuser="jaas_password" /* with a quote */ user_bob="b\\"ob";
};
`,
  );
  const flag = `-Djava.security.auth.login.config=${file}`;
  return { JAVA_TOOL_OPTIONS: flag, SERVER_JVMFLAGS: flag };
}

function configOf(kind: ServerKind): Readonly<Record<string, string>> {
  return {
    maxClientCnxns: '0',
    'authProvider.sasl': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
    // Apache's server disables DIGEST-MD5 unless FIPS mode is off.
    ...(kind === reference ? { 'fips-mode': 'false' } : {}),
  };
}

/** A login attempt: the user, the password, and a function that alters the client's SASL response before sending. */
type Login = readonly [user: string, password: string, edit?: (response: string) => string];

const logins: readonly Login[] = [
  ['bob', 'b"ob'],
  ['bob', 'wrong'],
  ['nobody', 'wrong'],
  ['bob', 'b"ob', (response) => response.replace('realm="zk-sasl-md5"', 'realm="other"')],
  ['bob', 'b"ob', (response) => response.replace(/realm="[^"]*",/, '')],
  ['bob', 'b"ob', (response) => response.replace('charset=utf-8,', '').replace(',qop=auth', '')],
  ['bob', 'b"ob', (response) => response.replace('/zk-sasl-md5', '/other')],
  ['bob', 'b"ob', (response) => response.replace('nc=00000001', 'nc=00000002')],
  ['bob', 'b"ob', (response) => `${response},authzid="super"`],
  ['bob', 'b"ob', () => 'nonsense'],
  ['bob', 'b"ob', () => ''],
];

async function compareAnswers(report: SuiteReport, env: Readonly<Record<string, string>>): Promise<void> {
  const [theirs, ours] = await Promise.all([reference, subject].map((kind) => answersOf(kind, env)));
  for (const [index, [user, password, edit]] of logins.entries())
    report.compare(`${user}, ${password}, ${edit}`, theirs?.[index] ?? '', ours?.[index] ?? 'nothing');
}

async function answersOf(kind: ServerKind, env: Readonly<Record<string, string>>): Promise<string[]> {
  const server = await startServer({ kind, config: configOf(kind), env });
  try {
    const answers: string[] = [];
    for (const login of logins) answers.push(await answersTo(server.port, login));
    return answers;
  } finally {
    await server.kill();
  }
}

/** Returns the replies to a login, one per line, without the parts that differ between runs. */
async function answersTo(port: number, [user, password, edit]: Login): Promise<string> {
  const md5 = (bytes: Uint8Array): Uint8Array => createHash('md5').update(bytes).digest();
  const client = new DigestMd5Client(user, password, { md5, nonce: 'client' });
  const session = await RawSession.open(port);
  const lines: string[] = [];
  let token: Buffer | null = Buffer.alloc(0);
  while (token !== null) {
    const reply = await session.sasl(token);
    const answer = reply?.body.subarray(4) ?? Buffer.alloc(0);
    const shown = answer.toString('latin1').replace(/(nonce="|rspauth=)[^",]+/, '$1…');
    lines.push(`${reply?.error} ${reply?.zxid} ${reply?.body.readInt32BE(0)} ${shown}`);
    const response: Uint8Array | null = reply?.error === 0 ? client.respond(answer) : null;
    const text = response === null ? null : Buffer.from(response).toString('latin1');
    token = text === null ? null : Buffer.from(edit?.(text) ?? text, 'latin1');
  }
  // Test whether the connection is still open: the server disconnects a client whose login it refused.
  const next = await session.getData('/').then(
    () => 'connected',
    () => 'disconnected',
  );
  session.abandon();
  return [...lines, next].join('\n');
}
