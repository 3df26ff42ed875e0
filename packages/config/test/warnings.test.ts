import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type DeclaredTeam, loadTeam } from '../src/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'warnings-'));
const file = join(folder, 'vivarium.yaml');
afterAll(() => rmSync(folder, { recursive: true }));

const LOGIN = 'login: { local: true }\n';

/** Loads a file whose fifth line begins with `rest`, directly after the keys of the ensemble prod. */
async function load(rest: string): Promise<DeclaredTeam & { readonly warnings: string[] }> {
  writeFileSync(file, `version: 1\nensembles:\n- name: prod\n  connect: zk1\n${rest}\n`);
  const warnings: string[] = [];
  const team = await loadTeam(file, {
    parseConnect: (text) => ({ chroot: /\/.*/.exec(text)?.[0] ?? '' }),
    rules: new Map([['no-leader', false]]),
    warn: (warning) => warnings.push(warning.replace(`${file}:`, '')),
  });
  return { ...team, warnings };
}

const rule = (on: string, more = ''): string =>
  `access:\n- role: editor\n  to: local:a\n  on: ${on}\n${more}\n${LOGIN}`;

describe.each([
  ['/x/**', ['/x']],
  ['/x/*/pass*', ['/x']],
  ['/x/secret*', ['/x']],
  ['/x/{a,b}', ['/x']],
  ['/**', ['/']],
  ['/a, /b', ['/a', '/b']],
  ['/a,/b', ['/a', '/b']],
  ['/a/, b', ['/a', '/b']],
  ['/a; /b/*', ['/a', '/b']],
  ['[/a /b]', ['/a', '/b']],
  ['/a\n      - /b', ['/a', '/b']],
  ['/a,', ['/a']],
  ['"/a/ "', ['/a']],
  ['/a//b', ['/a/b']],
  ['/a/./c/../b', ['/a/b']],
])('the mistyped path %j', (written, meant) => {
  const fix = [expect.stringContaining(`: use [${meant.join(', ')}]. Until then`)];

  it('hides and protects all that it may mean', async () => {
    const masked = await load(`  mask: ${written}`);
    expect([masked.ensembles[0]?.mask.slice(0, -1), masked.warnings]).toEqual([meant, fix]);
    const guarded = await load(`  writes:\n    protect: ${written}`);
    expect([guarded.ensembles[0]?.writes.protect.slice(0, -1), guarded.warnings]).toEqual([meant, fix]);
  });

  it('allows only what it says', async () => {
    const { access, warnings } = await load(rule('prod', `  below: ${written}`));
    expect([access[0]?.below.length, warnings]).toEqual([1, fix]);
    expect(meant).not.toContain(access[0]?.below[0]);
  });
});

it.each([
  ['/x/*', '/x'],
  ['/x/*/password', '/x'],
  ['/*/*/a', '/'],
])('keeps the mask %s as a pattern, but protects all of %s', async (path, prefix) => {
  expect(await load(`  mask: [${path}]`)).toMatchObject({ ensembles: [{ mask: [path] }], warnings: [] });
  const { ensembles, warnings } = await load(`  writes:\n    protect: [${path}]`);
  expect([ensembles[0]?.writes.protect, warnings.length]).toEqual([[prefix, path], 1]);
});

it('keeps names with spaces, commas and brackets, without a warning', async () => {
  const mask = ['/', '/a b', '/a,b', '/[::1]:80', '/t/{shard}', '/a.b/.c'];
  expect(await load(`  mask: ${JSON.stringify(mask)}`)).toMatchObject({
    ensembles: [{ mask }],
    warnings: [],
  });
});

it.each([
  [
    '  mask: [/a, /x/**]',
    '5:14: ensembles[0].mask[1]: "/x/**" is not treated as a pattern; a path already includes its whole subtree: use [/x]. Until then, all of those paths are hidden',
  ],
  [
    `  chroot: /app\n${rule('prod', '  below: [/app/a, /b]')}`,
    '10:19: access[0].below[1]: /b is outside the chroot of prod, so it allows no writes there: use /app/b',
  ],
  [
    `- { name: staging, connect: zk2/app }\n${rule("'*'", '  below: /b')}`,
    '10:10: access[0].below: /b is outside the chroot of staging, so it allows no writes there: use /app/b',
  ],
  [
    `  tag: PROD\n- { name: b, connect: zk2, tag: prod }\n${rule('tag:prod')}`,
    '10:7: access[0].on: tag:prod does not include prod, whose tag is PROD: tags are case-sensitive',
  ],
  [
    'access: { role: viewer, to: group:all, on: prod }',
    '5:9: access: no sign-in method is configured, so anyone who opens the printed link has full access: add "login: { local: true }"',
  ],
  [
    'alerts: { to: [{ slack: { file: nope } }] }',
    `5:25: alerts.to[0].slack: ${join(folder, 'nope')} cannot be read: ENOENT, so no alerts will be sent there: specify a file or variable that contains the address`,
  ],
])('warns with line, column and fix about %j', async (rest, warning) => {
  expect((await load(rest)).warnings).toEqual([warning]);
});

it.each([
  '  mask: []',
  '  writes: { protect: [] }',
  '  tag: prod',
  '  tag: Production',
  '  tag: PROD-EU\n  writes: { mode: review }',
  'access: { role: viewer, to: token:ci, on: prod }',
  `  chroot: /app/a\n${rule('prod', '  below: [/, /app, /app/a, /app/a/b]')}`,
  `- { name: staging, connect: zk2/app }\n${rule("'*'", '  below: [/b, /app/b]')}`,
])('does not warn about %j', async (rest) => {
  expect((await load(rest)).warnings).toEqual([]);
});

it.each(['[]', '', '~'])('allows no writes for "below: %s"', async (value) => {
  expect(await load(rule('prod', `  below: ${value}`))).toMatchObject({
    access: [{ writesNowhere: true }],
    warnings: [
      expect.stringMatching(/^9:\d+: access\[0\].below: lists no paths, so this rule allows no writes/),
    ],
  });
});

it('finds a tag in any letter case', async () => {
  const alerts = 'alerts: { rules: { when: no-leader, on: tag:Prod } }';
  const { access, warnings } = await load(`  tag: PROD\n${rule('tag:prod')}${alerts}`);
  expect([access[0]?.on, warnings]).toEqual([['tag:PROD'], []]);
});

it('applies an alert rule to all ensembles if * is one of its names', async () => {
  const { alerts } = await load("alerts: { rules: { when: no-leader, on: ['*', prod] } }");
  expect(alerts?.rules?.[0]?.on).toEqual([]);
});

it.each([
  '  mask:',
  '  mask: ~',
  '  mask: # /a',
  '  mask:\n  # - /a',
  '  writes:\n    protect:',
  '  writes: { protect: }',
  '  writes: { protect: null }',
])('refuses %j, which would guard nothing', async (rest) => {
  await expect(load(rest)).rejects.toThrow(/(mask|protect): has no value: add paths/);
});

it.each(['  mask: ""', '  mask:\n  -', '  writes: { protect }', '  mask: [""]'])(
  'refuses %j',
  async (rest) => {
    await expect(load(rest)).rejects.toThrow(/mask|protect/);
  },
);

const loadWith = (more: Record<string, string>) =>
  loadTeam(
    {
      env: {
        VIVARIUM_LOGIN_LOCAL: 'true',
        VIVARIUM_ENSEMBLES_0_NAME: 'a',
        VIVARIUM_ENSEMBLES_0_CONNECT: 'zk1',
        ...more,
      },
    },
    { parseConnect: () => ({ chroot: '' }), rules: new Map() },
  );

describe.each(['MASK', 'WRITES_PROTECT'])('the variable for %s', (key) => {
  const variable = `VIVARIUM_ENSEMBLES_0_${key}`;

  it.each([
    ['', ''],
    ['', ' , '],
    ['_0', ''],
  ])('is refused with the suffix %j and the value %j', async (suffix, value) => {
    await expect(loadWith({ [variable + suffix]: value })).rejects.toThrow(
      `${variable}${suffix}: has no value`,
    );
  });

  it('accepts []', async () => {
    expect((await loadWith({ [variable]: '[]' })).ensembles).toMatchObject([
      { mask: [], writes: { protect: [] } },
    ]);
  });
});

describe.each(['tag', 'writes', 'writes.mode', 'writes.approval', 'writes.approver', 'writes.reason'])(
  'the safeguard %s',
  (path) => {
    it.each(['', '~', '""', '" "', '# PROD'])('is refused with the value %j', async (value) => {
      await expect(load(`  ${path.replace('.', ':\n    ')}: ${value}`)).rejects.toThrow(
        `ensembles[0].${path}: has no value: set a value or remove it`,
      );
    });

    it('is refused as an empty variable', async () => {
      const variable = `VIVARIUM_ENSEMBLES_0_${path.replace('.', '_').toUpperCase()}`;
      await expect(loadWith({ [variable]: '' })).rejects.toThrow(
        `${variable}: has no value: set a value or remove it`,
      );
    });
  },
);

it('refuses a slash at the end of a path', async () => {
  await expect(load('  mask: /a/')).rejects.toThrow('5:9: ensembles[0].mask: /a/ is not a valid path');
});

describe('Entra ID as the provider', () => {
  const login = (more: string): string =>
    `login:\n  oidc: { issuer: 'https://login.microsoftonline.com/1234/v2.0', clientId: zk${more} }`;

  it('gets a warning until userClaim is set', async () => {
    expect((await load(login(''))).warnings).toEqual([
      expect.stringContaining('add "userClaim: preferred_username"'),
    ]);
    expect((await load(login(', userClaim: oid'))).warnings).toEqual([]);
  });
});

describe.each(['', 'http://localhost:9000', 'http://127.0.0.1:8080', 'http://[::1]:8080'])(
  'a server on all addresses, with the public address %j',
  (url) => {
    const server = `server: { listen: "0.0.0.0:8080"${url && `, publicUrl: "${url}"`} }\n${rule('prod')}`;

    it('needs no proxy and no TLS', async () => {
      expect((await load(server)).warnings).toEqual([]);
    });

    it.each(['', 'login: { local: false }', 'login: { session: { idle: 5m } }'])(
      'is refused with the login %j',
      (login) => expect(load(server.replace(LOGIN, login))).rejects.toThrow('which requires login:'),
    );
  },
);

it('warns that an empty list of keys leaves backups unencrypted', async () => {
  expect((await load('  backups: { encryptTo: [] }')).warnings).toEqual([
    expect.stringMatching(/encryptTo: .*not encrypted/),
  ]);
});

it('names each variable beside a file, except its secrets and those of Kubernetes', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const variables = { ACESS_0_ROLE: 'viewer', SERVER_LISTEN: '', ZK: 'a:b', ZK2: '', SERVICE_HOST: 'x' };
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(`VIVARIUM_${name}`, value);
  const logins = ['VIVARIUM_ZK', '"VIVARIUM_ZK2"'].map(
    (name) => `{ scheme: digest, secret: { env: ${name} } }`,
  );
  expect((await load(`  auth: [${logins}]`)).warnings).toEqual([
    expect.stringMatching(
      /^VIVARIUM_ACESS_0_ROLE: .*VIVARIUM_ACCESS_0_ROLE, which has no effect when a configuration file/,
    ),
    expect.stringMatching(/^VIVARIUM_SERVER_LISTEN: has no effect when a configuration file/),
    expect.stringMatching(/^VIVARIUM_ZK2: has no value/),
  ]);
});
