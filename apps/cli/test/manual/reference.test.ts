import { KERBEROS_FLAGS, ROUTE_FLAGS, WATCH_FLAGS } from '@vivarium/config';
import { RIGHTS } from '@vivarium/server';
import { expect, it } from 'vitest';
import { sources, text } from '../../../../packages/tooling/test/sources.ts';
import { COMMANDS } from '../../src/commands.ts';
import { ACCESS_HELP } from '../../src/team/team-help.ts';
import { FURTHER_OPTIONS, flagsIn, flagsOf } from './flags.ts';

/** The files in apps/cli/src that declare the flags of each command. */
const DECLARED_IN: Readonly<Record<string, readonly string[]>> = {
  up: [
    'commands/up/up-flags',
    'flags/watch-flags',
    'flags/route-flags',
    'terminal/serve-page',
    'flags/kerberos-flags',
    'flags/backup-flags',
  ],
  doctor: ['commands/doctor/doctor'],
  open: ['commands/open/open', 'terminal/serve-page', 'terminal/reading-files', 'flags/source-flags'],
  backup: ['commands/backup/backup'],
  repair: ['commands/repair/repair', 'terminal/reading-files'],
  restore: ['commands/restore/restore', 'flags/source-flags'],
  serve: ['commands/serve/serve'],
  access: ['commands/access/access'],
  account: ['commands/account/account', 'flags/login-store'],
  token: ['commands/token/token', 'flags/login-store'],
  cli: ['commands/cli/cli-arguments', 'flags/route-flags', 'flags/kerberos-flags'],
};

const VARIABLES: readonly (readonly [name: string, fallback: string, meaning: string])[] = [
  ['VIVARIUM_PROXY_PASSWORD', 'none', 'Password for the user in `--proxy socks5://USER@HOST:PORT`.'],
  ['VIVARIUM_TOKEN', 'none', 'Token for `--url` in `vivarium import` and `vivarium export`.'],
  ['SSH_ASKPASS', 'not set', 'Program that `ssh` uses to ask for a password if `--ssh` has no terminal.'],
  ['VIVARIUM_CLI_HISTORY', '`~/.vivarium_cli_history`', 'History file for `vivarium cli`.'],
  ['NO_COLOR', 'not set', 'Disables colors in `vivarium up` and `vivarium open`.'],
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

const block = (content: string): string => `\n\`\`\`text\n${content.trimEnd()}\n\`\`\`\n`;
const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  `\n${[head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('')}`;

function declaredFlags(file: string): string[] {
  if (file.endsWith('/watch-flags.ts')) return WATCH_FLAGS.map(({ name }) => `--${name}`);
  if (file.endsWith('/route-flags.ts')) return Object.values(ROUTE_FLAGS).map((name) => `--${name}`);
  if (file.endsWith('/kerberos-flags.ts'))
    return ['kerberos', ...Object.values(KERBEROS_FLAGS)].map((name) => `--${name}`);
  const pattern = /([a-z\d-]+)'?: \{ type: '(?:string|boolean)'|word [=!]== '(-[a-z-]+)'/g;
  return [...text(file).matchAll(pattern)].map(([, name, word]) => word ?? `--${name}`);
}

it.each(Object.entries(DECLARED_IN))('explains every flag that vivarium %s accepts', (name, files) => {
  const accepted = files.flatMap((file) => declaredFlags(`apps/cli/src/${file}.ts`));
  expect(accepted).not.toEqual([]);
  expect(accepted.filter((flag) => !flagsOf(name).includes(flag))).toEqual([]);
  const listed = flagsIn((COMMANDS[name]?.help.match(/^ {2}--\S+/gm) ?? []).join(' '));
  const connection = name === 'up' ? [] : flagsOf('up');
  expect(listed.filter((flag) => !accepted.includes(flag) && !connection.includes(flag))).toEqual([]);
});

it('explains the flags of every source file of the command line', () => {
  const explained = Object.keys(COMMANDS).flatMap(flagsOf);
  const declared = sources.filter((file) => file.startsWith('apps/cli/src/')).flatMap(declaredFlags);
  expect(declared.filter((flag) => !explained.includes(flag))).toEqual([]);
});

it('explains every environment variable that the product reads', () => {
  const read = sources
    .filter((file) => /^(apps\/(cli|server)|packages\/\w+)\/src\//.test(file))
    .flatMap((file) => text(file).match(/(?<=\benv\.)[A-Z][A-Z\d_]+\b/g) ?? []);
  expect(read.filter((name) => !VARIABLES.some(([known]) => known === name))).toEqual([]);
});

it('lists every permission in the help of vivarium access', () => {
  expect(ACCESS_HELP.replace(/\s+/g, ' ')).toContain(`PERMISSION one of ${RIGHTS.join(', ')} ENSEMBLE`);
});

it('lists the commands in docs/reference/commands.md; renew it with --update', async () => {
  const commands = Object.entries(COMMANDS);
  const page = [
    INTRO,
    ...commands.map(([name, { help }]) => {
      const further = FURTHER_OPTIONS[name];
      return `\n## vivarium ${name}\n${block(help)}${further ? `\nFurther details:\n${block(further)}` : ''}`;
    }),
    '\n## Environment variables\n\nA secret in a YAML file can also name any variable, as `{ env: NAME }`. [A team server](team-reference.md#environment-variables) has variables of its own.\n',
    table(
      ['Variable', 'Default', 'Meaning'],
      VARIABLES.map(([name, ...cells]) => [`\`${name}\``, ...cells]),
    ),
  ];
  await expect(page.join('')).toMatchFileSnapshot('../../../../docs/reference/commands.md');
});
