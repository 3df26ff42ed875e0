// @module-tag ci
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, sep } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { ConfigError, loadTeam } from '../src/index.ts';

type Mapping = Record<string, unknown>;

const folder = mkdtempSync(join(tmpdir(), 'every-key-'));
const file = join(folder, 'vivarium.yaml');
afterAll(() => rmSync(folder, { recursive: true }));

const SAMPLE: Mapping = parse(`
version: 1
server:
  listen: 0.0.0.0:8443
  publicUrl: https://example.com/zk
  tls: { cert: tls.crt, key: tls.key }
  trustedProxies: [10.0.3.0/28]
  metrics: { listen: '[::1]:9180' }
  reach: 10.0.0.7
  dataDir: data
login:
  oidc:
    issuer: https://sso.example.com
    clientId: zk
    clientSecret: { env: A }
    clientAuth: post
    scopes: [email, teams]
    userClaim: upn
    groupsClaim: teams
    title: SSO
  local: true
  proxy: { user: X-User, groups: X-Groups, secret: { file: proxy } }
  session: { idle: 20m, longest: 1d }
ensembles:
  name: prod
  title: Payments
  tag: PROD
  connect: zk1:2181
  chroot: /payments
  auth: [{ scheme: digest, secret: { env: B } }, { scheme: SASL, username: bob, secret: { env: C } }]
  tls: { ca: ca, caPassword: { env: D }, cert: own, key: key, password: { env: E }, serverName: zk, checkName: no }
  proxy: { url: socks5://ada@jump:1081, password: { env: H } }
  watch: { poll: 500ms, probe: on, tap: false, backgroundReads: false, trustFoundMembers: true, maxReadsPerSecond: 100, zookeeperAudit: audit.log, serverLog: [zk1.log, 'zk2:2181=zk2.log'], adminPort: 9990 }
  writes: { mode: locked, protect: /config, reason: required, approval: subtree, approver: person }
  mask: [/secrets]
  maskSecrets: true
  backups:
    s3: { endpoint: https://s3.example.com, bucket: zk, prefix: /a/b, region: eu, pathStyle: false, accessKey: { file: id }, secretKey: { file: secret }, sessionToken: { file: token } }
    at: 2:00 Europe/Berlin
    keep: 36h, 7d
    source: tap
    encryptTo: [age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p]
    transactions: false
  applications:
    - { name: billing, root: /billing, leader: /billing/leader, members: { path: /billing/workers, atLeast: 2 }, queues: [{ path: /billing/tasks, limit: 1000 }] }
    - { name: mail, root: /mail, election: /mail/election }
access: [{ role: editor, to: group:sre, on: tag:PROD, below: /payments }, { role: admin, to: local:ada, on: prod, backups: true }]
alerts:
  to: [{ webhook: https://example.com/hook }, { slack: { env: F }, events: [failover, approval] }, { alertmanager: { env: G } },
    { dingtalk: { env: H }, secret: { env: I }, language: en }, { feishu: { env: J } }, { lark: { env: K } }, { wecom: { env: L } }]
  rules: [{ when: fsync, for: 10s, limit: 200, advice: true, enabled: true, on: prod }]
`);

const EDITS: Record<string, (key: string, value: unknown) => Mapping> = {
  missing: () => ({}),
  misspelled: (key, value) => ({ [`${key}x`]: value }),
  unknown: (_, value) => ({ colour: value }),
  'a nested list': (key) => ({ [key]: [[]] }),
  negative: (key) => ({ [key]: -1 }),
};

/** Returns the path and value of everything in `value`, parents first. */
function entriesOf(value: unknown, path: readonly string[] = []): (readonly [string[], unknown])[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) => [
    [[...path, key], each] as const,
    ...entriesOf(each, [...path, key]),
  ]);
}

/** Returns a copy in which `edit` replaces the key at `path`. */
function edited(value: unknown, [key, ...rest]: readonly string[], edit: (typeof EDITS)[string]): unknown {
  const entries = Object.entries(value as Mapping).flatMap(([name, each]) => {
    if (name !== key) return [[name, each]];
    return rest.length === 0 ? Object.entries(edit(name, each)) : [[name, edited(each, rest, edit)]];
  });
  return Array.isArray(value) ? entries.map(([, each]) => each) : Object.fromEntries(entries);
}

/** Returns the error message, or each value that was read as `path=value`. */
async function read(content: unknown): Promise<string[]> {
  writeFileSync(file, stringify(content));
  try {
    const team = await loadTeam(file, {
      parseConnect: () => ({ chroot: '' }),
      rules: new Map([['fsync', true]]),
    });
    return entriesOf(JSON.parse(JSON.stringify(team)))
      .filter(([, value]) => entriesOf(value).length === 0)
      .map(
        ([path, value]) => `${path.join('.')}=${typeof value === 'string' ? value : JSON.stringify(value)}`,
      )
      .map((line) => line.replace(folder + sep, './'))
      .sort();
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return [error.message.replace(`${file}:`, '')];
  }
}

it('gives the recorded value or message for every key of vivarium.yaml, as written and with mistakes', async () => {
  const values = await read(SAMPLE);
  const lines = [...values];
  for (const [path] of entriesOf(SAMPLE).filter(([path]) => !/^\d/.test(path.at(-1) as string))) {
    lines.push('', path.join('.'));
    for (const [name, edit] of Object.entries(EDITS)) {
      const result = await read(edited(SAMPLE, path, edit));
      const changes = result.filter((line) => !values.includes(line) && !/^access\.\d\.line=/.test(line));
      lines.push(`  ${name}: ${changes.join(', ') || 'no other value'}`);
    }
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('every-key.txt');
});

it('reads every key from a variable as it does from the file', async () => {
  const content = { ...SAMPLE, ensembles: [SAMPLE.ensembles] };
  const variables = entriesOf(content)
    .filter(([, value]) => typeof value !== 'object')
    .map(([path, value]) => [
      `VIVARIUM_${path.join('_').replace(/[A-Z]/g, '_$&').toUpperCase()}`,
      String(value),
    ]);
  writeFileSync(file, stringify(content));
  const parsers = { parseConnect: () => ({ chroot: '' }), rules: new Map([['fsync', true]]) };
  const plain = (team: unknown, base: string): unknown =>
    JSON.parse(JSON.stringify(team), (key, value) => {
      if (key === 'line') return undefined;
      return typeof value === 'string' ? value.replace(base + sep, '') : value;
    });
  const fromVariables = await loadTeam({ env: Object.fromEntries(variables.reverse()) }, parsers);
  expect(plain(fromVariables, process.cwd())).toEqual(plain(await loadTeam(file, parsers), folder));
});
