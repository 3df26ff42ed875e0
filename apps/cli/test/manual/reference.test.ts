import { RIGHTS } from '@vivarium/server';
import { expect, it } from 'vitest';
import { sources, text } from '../../../../packages/tooling/test/sources.ts';
import { ACCESS } from '../../src/commands/access/command.ts';
import { COMMANDS } from '../../src/commands.ts';
import { flagSections, helpOf } from '../../src/flags/command.ts';
import { TARGET_FLAGS } from '../../src/flags/target-flags.ts';

const VARIABLES: readonly (readonly [name: string, fallback: string, meaning: string])[] = [
  ['VIVARIUM_PROXY_PASSWORD', 'none', 'Password for the user in `--proxy socks5://USER@HOST:PORT`.'],
  [
    'VIVARIUM_CONNECT',
    'none',
    'Stands in for `--connect` if no flag [names an ensemble](../guide/connecting.md#name-an-ensemble-in-a-command).',
  ],
  ['VIVARIUM_CONNECT_CONFIG', 'none', 'The same for `--connect-config`.'],
  ['VIVARIUM_URL', 'none', 'The same for `--url`.'],
  ['VIVARIUM_ENSEMBLE', 'none', 'The same for `--ensemble`.'],
  ['VIVARIUM_TOKEN', 'none', 'Token for `--url`.'],
  ['TERM', "the terminal's", 'The value `dumb` disables colors.'],
  ['SSH_ASKPASS', 'not set', 'Program that `ssh` uses to ask for a password if `--ssh` has no terminal.'],
  ['VIVARIUM_CLI_HISTORY', '`~/.vivarium_cli_history`', 'History file for `vivarium cli`.'],
  ['NO_COLOR', 'not set', 'Disables colors.'],
  ['KUBERNETES_SERVICE_HOST', 'set in a pod', 'In the image, it adapts the advice on `localhost` and logs.'],
  ['UV_THREADPOOL_SIZE', '28', 'Number of threads that Node.js uses for file operations.'],
  ['CLIENT_JVMFLAGS', 'none', 'Apache client settings for `vivarium cli`, as `-Dkey=value`.'],
  ['SERVER_JVMFLAGS', 'none', 'System properties for `vivarium server`, as `-Dkey=value`.'],
  ['JVMFLAGS', 'none', 'The same for both commands. For the server, it overrides `SERVER_JVMFLAGS`.'],
  ['ZOOCFGDIR', '`conf`', 'Configuration directory for `vivarium server`.'],
  ['ZOOCFG', '`zoo.cfg`', 'Name of the configuration file in that directory.'],
  ['ZOOPIDFILE', '`zookeeper_server.pid` in `dataDir`', 'PID file of a background server.'],
  ['ZOO_LOG_DIR', '`dataDir`', 'Output directory of a background server.'],
  ['USER', 'empty', 'Part of the name of that output file, `zookeeper-USER-server-HOSTNAME.out`.'],
  ['HOSTNAME', 'name of the machine', 'Part of the name of that output file.'],
  [
    'ZOO_DATADIR_AUTOCREATE_DISABLE',
    'not set',
    'If set, the server starts only if `dataDir` contains `version-2`.',
  ],
  ['NODE', '`node`', 'The Node.js program that `zkServer.sh` runs.'],
  ['NODE_OPTIONS', 'not set', "Node.js flags. Any garbage collector flags replace Vivarium's own tuning."],
  ['KRB5_CONFIG', '`/etc/krb5.conf`', 'Configuration of [Kerberos](../guide/kerberos.md).'],
  ['KRB5CCNAME', "the system's", 'Kerberos ticket cache.'],
  ['KRB5_CLIENT_KTNAME', "the system's", 'Kerberos client keytab.'],
  ['KRB5_TRACE', 'not set', 'Kerberos trace file, such as `/dev/stderr`.'],
];

const INTRO = `# Commands, flags and environment variables

This page lists every command of \`vivarium\` with its flags, and the environment variables that it reads.
It is generated from the command line. \`vivarium COMMAND --help\` prints the same text, and \`vivarium --version\` the version.
The keys of vivarium.yaml are in [a list of their own](configuration.md), and those of zoo.cfg in [another](zoo-cfg.md).
`;

const isShared = ([name, flag]: [string, object]): boolean => Reflect.get(TARGET_FLAGS, name) === flag;
const block = (content: string): string => `\n\`\`\`text\n${content.trimEnd()}\n\`\`\`\n`;
const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  `\n${[head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('')}`;

it('explains every environment variable that the product reads', () => {
  const read = sources
    .filter((file) => /^(apps\/(cli|server)|packages\/\w+)\/src\//.test(file))
    .flatMap((file) => text(file).match(/(?<=\benv\.)[A-Z][A-Z\d_]+\b/g) ?? []);
  expect(read.filter((name) => !VARIABLES.some(([known]) => known === name))).toEqual([]);
});

it('lists every permission in the help of vivarium access', () => {
  expect(helpOf(ACCESS).replace(/\s+/g, ' ')).toContain(`PERMISSION one of ${RIGHTS.join(', ')} ENSEMBLE`);
});

it('lists the commands in docs/reference/commands.md; renew it with --update', async () => {
  const commands = Object.entries(COMMANDS);
  const page = [
    INTRO,
    ...commands.map(([name, command]) => {
      const flags = Object.entries(command.flags ?? {});
      const [shared, own] = [flags.filter(isShared), flags.filter((flag) => !isShared(flag))];
      const listed = shared.map(([flag]) => `\`--${flag}\``).join(', ');
      const link = '[connection and monitoring options](#connection-and-monitoring-options)';
      const isAll = Object.keys(TARGET_FLAGS).every((flag) => flag in (command.flags ?? {}));
      const further = isAll ? `It also takes the shared ${link}.` : `It also takes these ${link}: ${listed}.`;
      const help = helpOf({ ...command, flags: Object.fromEntries(own) });
      return `\n## vivarium ${name}\n${block(help)}${shared.length > 0 ? `\n${further}\n` : ''}`;
    }),
    `\n## Connection and monitoring options\n${block(flagSections(TARGET_FLAGS).join('\n\n'))}`,
    '\n## Environment variables\n\nA secret in a YAML file can also name any variable, as `{ env: NAME }`. [A team server](team-reference.md#environment-variables) has variables of its own.\n',
    table(
      ['Variable', 'Default', 'Meaning'],
      VARIABLES.map(([name, ...cells]) => [`\`${name}\``, ...cells]),
    ),
  ];
  await expect(page.join('')).toMatchFileSnapshot('../../../../docs/reference/commands.md');
});
