type Schema = Readonly<Record<string, unknown>>;

const text = (description: string): Schema => ({ type: 'string', description });
const flag = (description: string): Schema => ({ type: 'boolean', description });
const choice = (description: string, ...values: readonly string[]): Schema => ({ enum: values, description });
const count = (description: string): Schema => ({ type: 'integer', minimum: 1, description });
const duration = (description: string): Schema => ({
  type: 'string',
  pattern: '^\\d+\\s*(ms|s|m|h|d)$',
  description,
});

function keys(
  description: string,
  properties: Readonly<Record<string, Schema>>,
  ...required: readonly string[]
): Schema {
  return { type: 'object', description, properties, required, additionalProperties: false };
}

/** Returns the schema of a list that may also be written as a single item. */
function list(description: string, items: Schema): Schema {
  return { description, anyOf: [{ type: 'array', items }, items] };
}

function secret(description: string): Schema {
  const sources = {
    file: text('Path of a file that holds it.'),
    env: text('Name of an environment variable.'),
  };
  return { ...keys(description, sources), minProperties: 1, maxProperties: 1 };
}

const tlsFiles = keys('Files in PEM, PKCS#12 or JKS format.', {
  ca: text('Certificates of the authority.'),
  caPassword: secret('Password of that file.'),
  cert: text('Own certificate.'),
  key: text('Private key, if it is not in the file of the certificate.'),
  password: secret('Password of the private key.'),
  serverName: text('Name in the certificates of the servers.'),
  checkName: flag('false accepts any name.'),
});

const ensemble = keys(
  'An ensemble that runs elsewhere.',
  {
    name: {
      ...text('Used in URLs and as the folder name. Never change it.'),
      pattern: '^[a-z0-9][a-z0-9._-]{0,62}$',
    },
    title: text('Name to show.'),
    tag: text('Such as PROD: its writes are locked until somebody unlocks them.'),
    connect: text('host:port of its servers, with commas between them.'),
    chroot: text('Root of all paths.'),
    auth: list(
      'Credentials that are sent on every connection.',
      keys(
        'A login.',
        {
          scheme: text('digest or sasl.'),
          username: text('For sasl.'),
          secret: secret('user:password, or the password for sasl.'),
        },
        'scheme',
        'secret',
      ),
    ),
    tls: {
      description: 'TLS to the servers.',
      anyOf: [{ type: 'boolean' }, tlsFiles],
    },
    watch: keys('How it is observed.', {
      poll: duration('Interval of four-letter commands.'),
      probe: flag('Asks for votes at the election ports.'),
      tap: flag('Observes every transaction at the leader.'),
      maxReadsPerSecond: count('Budget for pages, jobs and shells.'),
      zookeeperAudit: list('Audit logs of the servers.', text('Path of a file.')),
    }),
    writes: keys('Safeguards for writes.', {
      mode: choice('The least strict mode that the page may select.', 'open', 'review', 'locked'),
      protect: list('Paths whose writes must be confirmed.', text('A path.')),
      reason: choice('Whether each write needs a reason.', 'required', 'optional'),
      approval: choice('subtree: a second person approves writes to whole subtrees.', 'none', 'subtree'),
    }),
    mask: list('Paths whose values are hidden.', text('A path.')),
  },
  'name',
  'connect',
);

const address = text('Address and port, as 127.0.0.1:8080.');

/** JSON Schema of a vivarium.yaml, for editors. A test checks its keys against the keys that the parser accepts. */
export const TEAM_SCHEMA: Schema = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'vivarium.yaml',
  ...keys(
    'One server for a team.',
    {
      version: { const: 1 },
      server: keys('How the server is reached. Changes need a restart.', {
        listen: address,
        publicUrl: text('Address that people open, with its path.'),
        tls: keys('PEM files.', { cert: text('Certificate.'), key: text('Private key.') }, 'cert', 'key'),
        trustedProxies: list(
          'Proxies whose headers are trusted.',
          text('Address or network, as 10.0.3.0/28.'),
        ),
        metrics: keys('Port for Prometheus and probes, without a login.', { listen: address }, 'listen'),
        reach: list('Networks that "Test a server" may contact. Default: all.', text('Address or network.')),
        dataDir: text('The data folder.'),
      }),
      login: keys('How people sign in.', {
        oidc: keys(
          'A provider of OpenID Connect.',
          {
            issuer: text('Address of the provider.'),
            clientId: text('Client id of Vivarium at the provider.'),
            clientSecret: secret('Client secret of Vivarium at the provider.'),
            groupsClaim: text('Claim with the groups. Default: groups.'),
            title: text('Name on the button.'),
          },
          'issuer',
          'clientId',
        ),
        local: flag('Accounts made with "vivarium account add".'),
        proxy: keys(
          'Headers in which a trusted proxy names the person.',
          {
            user: text('Such as X-Forwarded-User.'),
            groups: text('Such as X-Forwarded-Groups.'),
            secret: secret('Value of X-Vivarium-Proxy-Secret.'),
          },
          'user',
          'secret',
        ),
        session: keys('When sessions end.', {
          idle: duration('Without use.'),
          longest: duration('In any case.'),
        }),
      }),
      ensembles: list('The ensembles.', ensemble),
      access: list(
        'Who has which role. Anything not listed here is denied.',
        keys(
          'A role for people on ensembles.',
          {
            role: choice('The role.', 'viewer', 'editor', 'operator', 'admin'),
            to: list('Who.', text('user:, group:, local: or token: with a name.')),
            on: list('Where.', text("Name of an ensemble, tag:PROD, or '*'.")),
            below: list('Paths at and below which the role may write.', text('A path.')),
          },
          'role',
          'to',
          'on',
        ),
      ),
      alerts: keys('Messages about problems.', {
        to: list(
          'Destinations.',
          keys('One of these.', {
            webhook: {
              description: 'Address that gets JSON.',
              anyOf: [{ type: 'string' }, secret('The same, if it is secret.')],
            },
            slack: secret('Address of a Slack webhook.'),
            alertmanager: {
              description: 'Address of Alertmanager.',
              anyOf: [{ type: 'string' }, secret('The same, if it is secret.')],
            },
          }),
        ),
        rules: {
          description: 'default, or a list of rules.',
          anyOf: [
            { const: 'default' },
            list(
              'Rules.',
              keys(
                'A rule.',
                {
                  when: text('Name of the rule.'),
                  for: duration('How long the problem must last before it is reported.'),
                  limit: count('Its limit.'),
                  on: list('Ensembles.', text('Name or tag:.')),
                },
                'when',
              ),
            ),
          ],
        },
      }),
    },
    'version',
    'ensembles',
  ),
};
