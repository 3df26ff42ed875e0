import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { ConfigError, type DeclaredTeam, loadTeam } from '../src/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'load-team-'));
const file = join(folder, 'vivarium.yaml');
afterAll(() => rmSync(folder, { recursive: true }));

function load(text: string | Buffer): Promise<DeclaredTeam> {
  writeFileSync(file, text);
  return loadTeam(file, {
    parseConnect: (connect) => {
      if (/[!;]/.test(connect)) throw new TypeError(`"${connect}" is not host:port`);
      return { chroot: '' };
    },
    rules: new Map([
      ['no-leader', false],
      ['outstanding', true],
    ]),
  });
}

/** Returns `line:column: message` of the error; "nothing" if there is none. */
const mistakeIn = (text: string | Buffer): Promise<string> =>
  load(text).then(
    () => 'nothing',
    (error: unknown) =>
      error instanceof ConfigError
        ? error.message.replace(`${file}:`, '').replace(file, 'FILE')
        : String(error),
  );

const WHOLE = `version: 1
server:
  listen: 0.0.0.0:8443
  publicUrl: https://example.com/zk
  tls: { cert: tls.crt, key: /etc/tls.key }
  metrics: { listen: 127.0.0.1:9180 }
  dataDir: data
login:
  oidc:
    issuer: https://sso.example.com/realms/ops
    clientId: vivarium
    clientSecret: { file: oidc }
  local: true
  session: { idle: 20m, longest: 8h }
ensembles:
  - name: prod
    tag: PROD
    connect: zk1:2181,zk2:2181
    writes: { mode: locked }
  - name: staging
    connect: zk3:2181
access:
  - { role: viewer, to: [group:developers], on: ['*'] }
  - { role: editor, to: group:payments, on: ['tag:PROD'], below: [/payments] }
alerts:
  to: [{ slack: { env: SLACK } }]
  rules: default
`;

/** Returns the complete sample configuration with `from` replaced by `to`. */
function changed(from: string, to: string): string {
  expect(WHOLE).toContain(from);
  return WHOLE.replace(from, to);
}

describe('a vivarium.yaml', () => {
  it('is read with paths from its folder', async () => {
    const team = await load(WHOLE);
    expect(team.server).toEqual({
      listen: { host: '0.0.0.0', port: 8443 },
      publicUrl: new URL('https://example.com/zk/'),
      tls: { cert: join(folder, 'tls.crt'), key: '/etc/tls.key' },
      trustedProxies: [],
      metrics: { host: '127.0.0.1', port: 9180 },
      reach: [],
      dataDir: join(folder, 'data'),
    });
    expect(team.signIn.oidc?.clientSecret).toEqual({ file: join(folder, 'oidc') });
    expect(team.signIn.session).toEqual({ idleMs: 1_200_000, longestMs: 28_800_000 });
    expect(team.ensembles.map(({ name }) => name)).toEqual(['prod', 'staging']);
    expect(team.access[1]).toEqual({
      role: 'editor',
      to: ['group:payments'],
      on: ['tag:PROD'],
      below: ['/payments'],
      line: 24,
    });
    expect(team.alerts?.rules).toBeNull();
  });

  it('has scopes as a list, or separated by blanks as providers document them', async () => {
    const { signIn } = await load(
      changed('clientId: vivarium', 'clientId: a\n    scopes: openid email  teams'),
    );
    expect(signIn.oidc?.scopes).toEqual(['openid', 'email', 'teams']);
  });

  it('needs only ensembles on the loopback address', async () => {
    const { server, signIn } = await load('version: 1\nensembles: { name: a, connect: zk1:2181 }\n');
    expect(server.listen).toEqual({ host: '127.0.0.1', port: 8080 });
    expect(server.publicUrl.href).toBe('http://127.0.0.1:8080/');
    expect(signIn).toMatchObject({ oidc: null, local: false, proxy: null });
  });

  it.each([
    ['with a byte-order mark', `\ufeff${WHOLE}`],
    ['with the line ends of Windows', WHOLE.replaceAll('\n', '\r\n')],
    ['with the line ends of old Macs', WHOLE.replaceAll('\n', '\r')],
    ['as UTF-16', Buffer.from(`\ufeff${WHOLE}`, 'utf16le')],
  ])('may be saved %s', async (_, text) => {
    expect((await load(text)).ensembles).toHaveLength(2);
  });
});

describe('a mistake in a vivarium.yaml is reported with its line, column and fix', () => {
  it.each([
    ['no version', changed('version: 1\n', ''), '1:1: version is missing: start the file with "version: 1"'],
    [
      'a later version',
      changed('version: 1', 'version: 2'),
      '1:10: version: this release supports only version 1',
    ],
    [
      'a misspelled section',
      changed('ensembles:', 'ensemble:'),
      '15:1: unknown key "ensemble": did you mean ensembles?',
    ],
    [
      'a misspelled key',
      changed('publicUrl:', 'publicURL:'),
      '4:3: server: unknown key "publicURL": did you mean publicUrl?',
    ],
    [
      'a Markdown code fence',
      `\`\`\`yaml\n${WHOLE}\`\`\`\n`,
      '1:1: this line is a Markdown code fence, possibly copied from a web page or chat: delete both fences',
    ],
    [
      'a full-width colon',
      changed('dataDir: ', 'dataDir：'),
      '7:10: this is a full-width colon: use ":" followed by a space',
    ],
    ['a tab', changed('  listen:', '\tlisten:'), '3:1: this line is indented with a tab: use spaces'],
    [
      'a non-breaking space',
      changed('  listen:', '\u00a0 listen:'),
      '3:1: this is a special space character, possibly copied from a web page: use a normal space',
    ],
    [
      'a secret in the file',
      changed('{ file: oidc }', 'hunter2'),
      '12:19: login.oidc.clientSecret: secrets do not belong in this file: use { file: /path } or { env: NAME }',
    ],
    ['a bare star', changed("['*']", '*'), `23:49: an asterisk starts a YAML alias: put '*' in quotes`],
    [
      'a bare star in a list',
      changed("['*']", '[*]'),
      `23:50: an asterisk starts a YAML alias: put '*' in quotes`,
    ],
    [
      'a missing space after a colon',
      changed('local: true', 'local:true'),
      '13:3: a colon needs a space after it, as in "local: true"',
    ],
    [
      'no port',
      changed('0.0.0.0:8443', '0.0.0.0'),
      '3:11: server.listen: "0.0.0.0" must be an address and port: use 127.0.0.1:8080, or 0.0.0.0:8080 for all interfaces',
    ],
    [
      'no protocol',
      changed('https://example.com/zk', 'example.com'),
      '4:14: server.publicUrl: "example.com" must start with http:// or https://: use https://example.com',
    ],
    [
      'no login beyond loopback',
      WHOLE.replace(/login:[\s\S]*(?=ensembles)/, ''),
      '3:11: server.listen: other machines can reach 0.0.0.0, which requires login: add the missing settings, or listen on 127.0.0.1',
    ],
    [
      'no TLS beyond loopback',
      changed('  tls: { cert: tls.crt, key: /etc/tls.key }\n', ''),
      '3:11: server.listen: other machines can reach 0.0.0.0, which requires server.tls or server.trustedProxies: add the missing settings, or listen on 127.0.0.1',
    ],
    [
      'no public address',
      changed('  publicUrl: https://example.com/zk\n', ''),
      '3:3: server.publicUrl: is missing: specify the URL that users open, such as https://zk.example.com',
    ],
    [
      'no unit',
      changed('20m', '20'),
      '14:20: login.session.idle: 20 is not a duration: use a number followed by ms, s, m, h or d, such as 5s',
    ],
    [
      'a property of every object as a switch',
      changed('local: true', 'local: constructor'),
      '13:10: login.local: must be true or false',
    ],
    [
      'an unknown role',
      changed('viewer', 'reader'),
      '23:13: access[0].role: reader is not one of viewer, editor, operator, admin',
    ],
    [
      'a bare name in access',
      changed('[group:developers]', '[developers]'),
      '23:25: access[0].to: "developers" has no prefix: add user:, group:, local: or token: before the name',
    ],
    [
      'an unknown ensemble',
      changed("['tag:PROD']", '[production]'),
      `24:45: access[1].on: no ensemble matches production: choose from prod, staging, tag:PROD, or '*'`,
    ],
    [
      'an ensemble twice',
      changed('name: staging', 'name: prod'),
      '20:11: ensembles[1].name: another ensemble is already named prod',
    ],
    [
      'a capital letter',
      changed('name: staging', 'name: Staging'),
      '20:11: ensembles[1].name: "Staging" must be lowercase because it is used as a directory name',
    ],
    [
      'semicolons between servers',
      changed('zk1:2181,zk2:2181', 'zk1:2181;zk2:2181'),
      '18:14: ensembles[0].connect: "zk1:2181;zk2:2181" is not host:port',
    ],
    [
      'an unknown mode',
      changed('mode: locked', 'mode: readonly'),
      '19:21: ensembles[0].writes.mode: readonly is not one of open, review, locked',
    ],
    [
      'an unknown rule',
      changed('rules: default', 'rules: [{ when: no_leader }]'),
      '27:19: alerts.rules[0].when: no_leader is not one of no-leader, outstanding',
    ],
    [
      'a key twice',
      changed('  dataDir: data\n', '  dataDir: data\n  dataDir: other\n'),
      '8:3: this key appears twice in the same mapping: delete one',
    ],
    [
      'a wrong indentation',
      changed('    tag: PROD', '   tag: PROD'),
      '17:1: the indentation does not match the lines above: use the same number of spaces',
    ],
    [
      'an open bracket',
      changed('[/payments]', '[/payments'),
      '24:77: an earlier bracket or quote is not closed',
    ],
    ['curly quotes', changed("['tag:PROD']", '[“tag:PROD”]'), `24:46: these are curly quotes: use " or '`],
    [
      'text in another encoding',
      Buffer.from(changed('tag: PROD', 'tag: Zürich'), 'latin1'),
      '17:11: this character is not UTF-8: save the file as UTF-8',
    ],
    [
      'UTF-16 without a mark',
      Buffer.from(WHOLE, 'utf16le'),
      '1:2: the file is binary, or UTF-16 text without a byte-order mark: save it as UTF-8',
    ],
    ['an empty file', '', '1:1: the file is empty: start with "version: 1" and "ensembles:"'],
    [
      'two documents',
      `${WHOLE}---\nversion: 1\n`,
      '28:1: a second document starts here: delete the --- line',
    ],
    ['a file of another format', '{"version": 1', '1:14: an earlier bracket or quote is not closed'],
    [
      'a rule for an unknown ensemble',
      changed('rules: default', 'rules: [{ when: no-leader, on: [production] }]'),
      "27:34: alerts.rules[0].on: no ensemble matches production: choose from prod, staging, tag:PROD, or '*'",
    ],
  ])('%s', async (_, text, mistake) => {
    expect(await mistakeIn(text)).toBe(mistake);
  });
});
