import { CONFIRMATIONS } from '@vivarium/contract';
import type { Declaration } from '../../flags/command.ts';
import { SERVER_FLAGS } from '../../flags/connection-flags.ts';
import { under, wrong } from '../../flags/flag.ts';
import { TARGET_FLAGS } from '../../flags/target-flags.ts';

export const SERVED_FLAGS = under(
  'With --url or a saved connection, --unlock, --confirm and --allow-unchecked apply too, and so do these:',
  {
    reason: { value: 'TEXT', help: 'reason for the audit log (default: that of --unlock)' },
    ticket: { value: 'ID', help: 'ticket for the audit log' },
    'allow-harmful': { help: CONFIRMATIONS.HARMS_APPLICATION.flag.help },
    write: {
      help: 'confirm anything else that the Shell page would ask about, such as a large deleteall or a write that cannot be undone',
    },
  },
);

export const FLAGS = {
  '-server': { value: 'HOST:PORT,…/CHROOT', help: 'servers (default: localhost:2181)' },
  '-timeout': {
    value: '30000',
    help: 'session timeout in ms, and how long to wait for the session',
    parse: (text: string) =>
      /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= 0x7fff_ffff
        ? Number(text)
        : wrong('must be a number of milliseconds'),
  },
  '-r': { help: 'allow read-only members, which have no quorum' },
  '-client-configuration': {
    value: 'FILE',
    help: 'read Apache client settings, which you can also set as -Dkey=value in CLIENT_JVMFLAGS. For TLS, set zookeeper.client.secure=true, zookeeper.ssl.keyStore.location and zookeeper.ssl.trustStore.location. Certificates and keys can be PEM, PKCS#12 or JKS',
  },
  '-waitforconnection': { help: 'has no effect because the shell always waits for the connection' },
  json: { help: 'print one JSON object per command and per event' },
  input: {
    value: 'FILE',
    help: 'the value for "set PATH" or "create PATH [ACL]", byte for byte; "-" is standard input',
  },
  output: { value: 'FILE', help: 'save the value from "get PATH", byte for byte; "-" is standard output' },
  'allow-unchecked': { help: CONFIRMATIONS.LIMIT_UNKNOWN.flag.help },
  ...under(
    'The lock, protected paths and masks of --connect-config apply. These flags lift them for the whole session:',
    {
      unlock: { value: 'REASON', help: 'write to a locked ensemble, such as one tagged PROD' },
      confirm: { value: 'PATH', multiple: true, help: 'write at or below this protected path; repeatable' },
      reveal: { help: 'print and search masked values' },
    },
  ),
  ...SERVED_FLAGS,
  url: TARGET_FLAGS.url,
  data: TARGET_FLAGS.data,
  ...SERVER_FLAGS,
  ensemble: TARGET_FLAGS.ensemble,
} as const;

export const CLI: Declaration = {
  group: 'znodes',
  summary: 'run zkCli.sh commands',
  usage: [
    'cli [-server HOST:PORT,…/CHROOT] [options] [command …]',
    'cli --url URL --ensemble NAME [options] [command …]',
  ],
  description: `Runs zkCli.sh commands with the same output. Without a command, it reads commands from standard input;
a terminal also provides Tab completion and history. Type "help" to list the commands.
Unlike zkCli.sh, it exits with 1 if a command fails in part, or if any command of a script fails.

With --url or a saved connection, commands run as on the Shell page, with roles, masks, audit and undo. Output that
is cut there exits with 1, and --json, --input, --output and --reveal are not available.`,
  flags: FLAGS,
  notes: `--connect-config reads servers, credentials and TLS from a YAML file instead of -server:

  name: prod
  connect: zk1:2281,zk2:2281/payments
  auth: [{ scheme: digest, secret: { file: /run/secrets/zk } }]    # user:password; { env: NAME } works too
  # auth: [{ scheme: sasl, username: bob, secret: { file: /run/secrets/bob } }]
  tls: { ca: ca.pem, cert: client.p12, password: { env: STORE_PASSWORD } }`,
  syntax: 'apache',
  examples: {
    'Read a value': 'cli -server zk1:2181 get /app/config',
    'Write through a team server': 'cli --url https://zk.example.com --ensemble prod set /app/rate 5',
    'Set a value from a file': 'cli -server zk1:2181 --input config.json set /app/config',
  },
  exitCodes: 'that of the last command: 0 done; 1 failed; 127 unknown command. 2 for invalid arguments.',
};
