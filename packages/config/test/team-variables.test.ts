import { expect, it } from 'vitest';
import { type DeclaredTeam, hasTeamVariables, loadTeam, yamlOfVariables } from '../src/index.ts';

const SMALLEST = {
  ENSEMBLES_0_NAME: 'prod',
  ENSEMBLES_0_CONNECT: 'zk1:2181,zk2:2181',
  ADMIN_PASSWORD_FILE: 'admin',
};

function load(more: Record<string, string>): Promise<DeclaredTeam> {
  const variables = Object.entries({ ...SMALLEST, ...more }).map(([name, value]) => [
    `VIVARIUM_${name}`,
    value,
  ]);
  return loadTeam(
    { env: Object.fromEntries(variables) },
    { parseConnect: () => ({ chroot: '' }), rules: new Map() },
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
  [{ ADMIN_PASSWORD_FILE: '' }, 'nobody could sign in'],
  [{ ADMIN_PASSWORD_FILE: '', LOGIN_SESSION_IDLE: '5m' }, 'nobody could sign in'],
  [{ LOGIN_LOCAL: 'false' }, 'nobody could sign in'],
  [{ ADMIN_PASSWORD: 'x' }, 'set VIVARIUM_ADMIN_PASSWORD_FILE to its path'],
  [{ ENSEMBLES_0_AUTH_0_SECRET: 'x' }, 'set VIVARIUM_ENSEMBLES_0_AUTH_0_SECRET_FILE to its path'],
  [{ ENSEMBLES_0_MASKS: '/a' }, 'VIVARIUM_ENSEMBLES_0_MASKS: no setting has this name'],
  [{ ENSEMBLES_2_NAME: 'b' }, 'there is no VIVARIUM_ENSEMBLES_1'],
  [{ ENSEMBLES_1_NAME: 'b' }, 'VIVARIUM_ENSEMBLES_1: connect is missing'],
  [{ ENSEMBLES_0_TLS: 'false', ENSEMBLES_0_TLS_CA: 'ca' }, 'remove VIVARIUM_ENSEMBLES_0_TLS,'],
  [{ ENSEMBLES_0_TLS_CHECK_NAME: 'x' }, 'VIVARIUM_ENSEMBLES_0_TLS_CHECK_NAME: must be true or false'],
  [
    { ACCESS_0_ROLE: 'editor', ACCESS_0_TO: 'local:a', ACCESS_0_ON: '*', ACCESS_0_BELOW_0: '' },
    'is not a path',
  ],
  [{ SERVER_LISTEN: '0.0.0.0:8080' }, 'VIVARIUM_SERVER_LISTEN: other machines can reach'],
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
