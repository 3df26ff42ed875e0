import { expect, it } from 'vitest';
import {
  type DeclaredTeam,
  hasTeamVariables,
  loadTeam,
  printableYamlOf,
  yamlOfVariables,
} from '../src/index.ts';
import { TEAM_SCHEMA } from '../src/team.ts';
import { variablesOf } from '../src/variable-names.ts';

const SMALLEST = {
  ENSEMBLES_0_NAME: 'prod',
  ENSEMBLES_0_CONNECT: 'zk1:2181,zk2:2181',
  ADMIN_PASSWORD_FILE: 'admin',
};

function load(more: Record<string, string>, warn?: (warning: string) => void): Promise<DeclaredTeam> {
  const variables = Object.entries({ ...SMALLEST, ...more }).map(([name, value]) => [
    `VIVARIUM_${name}`,
    value,
  ]);
  return loadTeam(
    { env: Object.fromEntries(variables) },
    { parseConnect: () => ({ chroot: '' }), rules: new Map(), warn },
  );
}

it('adds the first account to the access rules of the variables, and keeps an empty limit', async () => {
  const rule = {
    ACCESS_0_ROLE: 'editor',
    ACCESS_0_TO: 'local:a, local:b',
    ACCESS_0_ON: '*',
    ACCESS_0_BELOW: '',
  };
  expect(await load(rule)).toMatchObject({
    signIn: { local: true },
    access: [
      { role: 'editor', to: ['local:a', 'local:b'], writesNowhere: true },
      { role: 'admin', to: ['local:admin'], on: ['*'] },
    ],
  });
});

it('keeps the order and the exact titles of more than ten ensembles in variables', async () => {
  const titles = [
    '订单：生产',
    'null',
    '~',
    '007',
    'a: b',
    '# c',
    '*',
    '[x]',
    '"',
    'a\nb',
    'a,b',
    '{ file: x }',
  ];
  const variables = titles.flatMap((title, at) =>
    Object.entries({ NAME: `e${at}`, CONNECT: 'zk', TITLE: title }).map(([key, value]) => [
      `ENSEMBLES_${at}_${key}`,
      value,
    ]),
  );
  const { ensembles } = await load(Object.fromEntries(variables));
  expect(ensembles.map(({ title }) => title)).toEqual(titles);
});

it.each<[Record<string, string>, string]>([
  [{ ADMIN_PASSWORD_FILE: '' }, 'no sign-in method is configured'],
  [{ ADMIN_PASSWORD_FILE: '', LOGIN_SESSION_IDLE: '5m' }, 'no sign-in method is configured'],
  [{ LOGIN_LOCAL: 'false' }, 'no sign-in method is configured'],
  [{ ADMIN_PASSWORD: 'x' }, 'set VIVARIUM_ADMIN_PASSWORD_FILE to its path'],
  [{ ENSEMBLES_0_AUTH_0_SECRET: 'x' }, 'set VIVARIUM_ENSEMBLES_0_AUTH_0_SECRET_FILE to its path'],
  [{ ENSEMBLES_0_MASKS: '/a' }, 'VIVARIUM_ENSEMBLES_0_MASKS: unknown setting;'],
  [{ ENSEMBLES_2_NAME: 'b' }, 'VIVARIUM_ENSEMBLES_1 is missing'],
  [{ ENSEMBLES_1_NAME: 'b' }, 'VIVARIUM_ENSEMBLES_1: connect is missing'],
  [{ ENSEMBLES_0_TLS: 'false', ENSEMBLES_0_TLS_CA: 'ca' }, 'remove VIVARIUM_ENSEMBLES_0_TLS,'],
  [{ ENSEMBLES_0_TLS_CHECK_NAME: 'x' }, 'VIVARIUM_ENSEMBLES_0_TLS_CHECK_NAME: must be true or false'],
  [
    { ACCESS_0_ROLE: 'editor', ACCESS_0_TO: 'local:a', ACCESS_0_ON: '*', ACCESS_0_BELOW_0: '' },
    'is not a valid path',
  ],
  [
    { SERVER_LISTEN: '0.0.0.0:8080', SERVER_PUBLIC_URL: 'http://zk.example.com' },
    'VIVARIUM_SERVER_LISTEN: other machines can reach',
  ],
  [
    { SERVER_LISTEN: '0.0.0.0:8080', SERVER_TRUSTED_PROXIES: '::1' },
    'VIVARIUM_SERVER_PUBLIC_URL: is missing',
  ],
])('refuses the variables %j', (more, message) => expect(load(more)).rejects.toThrow(message));

it('ignores the variables that Kubernetes sets for a service', () => {
  const env = {
    VIVARIUM_PORT: 'tcp://10.0.0.1:80',
    VIVARIUM_SERVER_PORT: 'tcp://10.0.0.1:80',
    VIVARIUM_SERVER_PORT_80_TCP_ADDR: '10.0.0.1',
    VIVARIUM_SERVER_SERVICE_PORT_HTTP: '80',
  };
  expect(hasTeamVariables(env)).toBe(false);
});

it('reads a secret from the variable that is named after its key, and does not print it', async () => {
  const name = 'VIVARIUM_ALERTS_TO_0_WEBHOOK';
  const url = 'https://hooks.example.com/token';
  const { alerts } = await load({ ALERTS_TO_0_WEBHOOK_ENV: `${name}\n`, ALERTS_TO_0_WEBHOOK: url });
  expect(alerts?.to[0]?.url).toEqual({ env: name });
  expect(await yamlOfVariables({ [`${name}_ENV`]: name, [name]: url })).not.toContain(url);
});

it('does not take the secrets of a vivarium.yaml for a configuration in variables', () => {
  const secrets = { VIVARIUM_LOGIN_OIDC_CLIENT_SECRET: 'x', VIVARIUM_ALERTS_SLACK: 'x' };
  expect(hasTeamVariables(secrets)).toBe(false);
  expect(hasTeamVariables({ ...secrets, VIVARIUM_SERVER_DATA_DIR: '/data' })).toBe(true);
  expect(hasTeamVariables({ ...secrets, VIVARIUM_ADMIN_PASSWORD_FILE: 'admin' })).toBe(true);
});

async function warningsOf(more: Record<string, string>): Promise<string[]> {
  const warnings: string[] = [];
  await load(more, (warning) => warnings.push(warning));
  return warnings;
}

it('starts with all optional variables empty except safeguards, and names each', async () => {
  const names = [0, 1]
    .flatMap((index) => variablesOf(TEAM_SCHEMA, [index]))
    .map((name) => name.replace('VIVARIUM_', ''));
  const empty = [
    ...new Set(
      names.filter(
        (each) => !(each in SMALLEST) && !/BELOW|_MASK(?!_SECRETS)|_WRITES|_TAG$|^VERSION/.test(each),
      ),
    ),
  ];
  const warnings = await warningsOf(Object.fromEntries(empty.map((name) => [name, ''])));
  expect(warnings.map((warning) => /^VIVARIUM_(\w+): has no value/.exec(warning)?.[1]).sort()).toEqual(
    empty.sort(),
  );
});

it.each([
  ['ACESS_2_BELOW', 'ACCESS_2_BELOW'],
  ['SAFE_MODE', 'ENSEMBLES_0_WRITES_MODE'],
  ['PROTECT', 'ENSEMBLES_0_WRITES_PROTECT'],
  ['MASKS', 'ENSEMBLES_0_MASK'],
  ['BACKUP_ENCRYPT_TO', 'ENSEMBLES_0_BACKUPS_ENCRYPT_TO'],
  ['ensembles_1_tag', 'ENSEMBLES_1_TAG'],
  ['PUBLIC_URL', 'SERVER_PUBLIC_URL'],
])('starts with the unknown variable %s, and suggests %s', async (typed, meant) => {
  expect(await warningsOf({ [typed]: 'x' })).toEqual([
    `VIVARIUM_${typed}: unknown setting; the closest match is VIVARIUM_${meant}`,
  ]);
});

it('does not warn about the variables of Kubernetes, of secrets and of other commands', async () => {
  const secret = { ADMIN_PASSWORD_FILE: ' ', ADMIN_PASSWORD_ENV: 'VIVARIUM_PASS', PASS: 'correct horse\n' };
  const others = { PORT: 'tcp://10.0.0.1:80', PORT_80_TCP: 'x', SERVICE_HOST: 'x', CLI_HISTORY: 'x' };
  expect(await warningsOf({ ...secret, ...others })).toEqual([
    expect.stringContaining('_FILE: has no value'),
  ]);
});

it.each([
  ['ENSEMBLES_0_CONNECT', 'zookeeper://zk1:2181?username=a&password=hunter2'],
  ['ENSEMBLES_0_AUTH_0_SECRET_ENV', 'shop:hunter2'],
  ['ENSEMBLES_0_AUTH_0_SECRET_FILE', 'hunter2'],
  ['ALERTS_TO_0_WEBHOOK', 'https://example.com/hook/hunter2'],
  ['ALERTS_TO_0_WEBHOOK', 'https://example.com?t=hunter2'],
  ['ALERTS_TO_0_ALERTMANAGER', 'https://ada:hunter2@example.com'],
  ['LOGIN_OIDC_ISSUER', 'https://ada:hunter2@example.com'],
])('prints %s without the secret in %s', async (name, value) => {
  const printed = await printableYamlOf({ [`VIVARIUM_${name}`]: value });
  expect([printed.includes(name), printed.includes('hunter2')]).toEqual([true, false]);
});
