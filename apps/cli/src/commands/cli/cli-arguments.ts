import type { DeclaredKerberos, RouteOptions } from '@vivarium/config';
import type { TerminalConsent } from '@vivarium/server';
import { KERBEROS_OPTIONS, kerberosOf } from '../../flags/kerberos-flags.ts';
import { ROUTE_OPTIONS, routeFlagsOf } from '../../flags/route-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';

export interface CliArguments extends RouteOptions, TerminalConsent {
  /** Connect string from `-server`; null if a file may name the servers. */
  readonly server: string | null;
  /** YAML file that declares an ensemble, with its login and TLS settings. */
  readonly connectConfig: string | null;
  /** Name of the ensemble in the `connectConfig` file; null if the file declares only one. */
  readonly ensemble: string | null;
  /** Session timeout. `vivarium cli` also waits this long for its session. */
  readonly timeoutMs: number;
  /** Whether to also connect to a read-only member, that is, a member that has no quorum. */
  readonly acceptReadOnly: boolean;
  /** Properties file with the keys of Apache's ZKClientConfig. */
  readonly clientConfiguration: string | null;
  /** Login from the Kerberos flags; absent if there are none. */
  readonly kerberos?: DeclaredKerberos | undefined;
  /** Files of other programs, from `--client-config`; absent if there are none. */
  readonly clientFiles?: readonly string[] | undefined;
  /** Whether to print one JSON object per command instead of zkCli.sh's text. */
  readonly isJson: boolean;
  /** Whether to send a write above 1 MiB although the limit of a member could not be checked. */
  readonly allowsUnchecked: boolean;
  /** File with the value for `set` or `create`; `-` for standard input. */
  readonly input?: string;
  /** File for the value of `get`; `-` for standard output. */
  readonly output?: string;
  /** Words of the command to run; null to read commands from standard input. */
  readonly command: readonly string[] | null;
}

export const CLI_USAGE = `Usage: vivarium cli [-server HOST:PORT,HOST:PORT/CHROOT] [-timeout MS] [-r]
                    [--connect-config FILE [--ensemble NAME] [--unlock REASON] [--confirm PATH]… [--reveal]]
                    [--proxy socks5://HOST:PORT] [--ssh USER@HOST] [--kube NAMESPACE/NAME [--kube-context NAME]]
                    [--kerberos] [--keytab FILE] [--principal NAME] [--ticket-cache FILE] [--service-principal NAME]
                    [-client-configuration FILE] [--client-config FILE]… [--json]
                    [--input FILE] [--output FILE] [--allow-unchecked] [command …]

Runs zkCli.sh commands with the same output. Without a command, it reads commands from standard input;
a terminal also provides Tab completion and history. Type "help" to list the commands.
Unlike zkCli.sh, it exits with 1 if a command fails in part, or if any command of a script fails.

--input supplies the value for "set PATH" or "create PATH [ACL]", and --output saves the value from "get PATH", byte for byte.
Use "-" for standard input or output.

A write above 1 MiB is rejected if a member's jute.maxbuffer cannot be checked. --allow-unchecked sends it anyway.

--connect-config reads servers, credentials and TLS from a YAML file instead of -server:

  name: prod
  connect: zk1:2281,zk2:2281/payments
  auth: [{ scheme: digest, secret: { file: /run/secrets/zk } }]    # user:password; { env: NAME } works too
  # auth: [{ scheme: sasl, username: bob, secret: { file: /run/secrets/bob } }]
  tls: { ca: ca.pem, cert: client.p12, password: { env: STORE_PASSWORD } }

The file's lock, protected paths and masks apply to every command. These flags lift them for the whole session:

  --unlock REASON        write to a locked ensemble, such as one tagged PROD
  --confirm PATH         write at or below this protected path; repeatable
  --reveal               print and search masked values

--kerberos authenticates with the kinit ticket, and --keytab with a keytab. --service-principal overrides the
default server principal, zookeeper/_HOST.

--connect-config also reads a zoo.cfg, Kafka's server.properties, hbase-site.xml, ClickHouse's <zookeeper> and
solr.in.sh. --client-config adds settings from such a file or a JAAS file. Unused settings are reported.

-client-configuration reads Apache client settings, which you can also set as -Dkey=value in CLIENT_JVMFLAGS.
For TLS, set zookeeper.client.secure=true, zookeeper.ssl.keyStore.location and zookeeper.ssl.trustStore.location.
Certificates and keys can be PEM, PKCS#12 or JKS.
`;

/**
 * Parses the options of zkCli.sh and --json. The first word without a dash begins the command.
 * @throws UsageError
 */
export function parseCliArguments(args: readonly string[]): CliArguments {
  let server: string | null = null;
  let connectConfig: string | null = null;
  let ensemble: string | null = null;
  let timeoutMs = 30_000;
  let acceptReadOnly = false;
  let clientConfiguration: string | null = null;
  const route: Record<string, string> = {};
  const clientFiles: string[] = [];
  const files: { input?: string; output?: string } = {};
  let isJson = false;
  let allowsUnchecked = false;
  const consent: { unlockReason?: string; confirmedPaths?: string[]; reveals?: boolean } = {};
  const flags: Record<string, string | boolean> = {};
  let index = 0;
  const value = (option: string): string => {
    index += 1;
    const text = args[index];
    if (text === undefined) throw new UsageError(`no argument found for option ${option}`);
    return text;
  };
  for (; index < args.length; index += 1) {
    const word = args[index]!;
    if (!word.startsWith('-')) break;
    if (word === '-server') server = value(word);
    else if (word === '-timeout') timeoutMs = milliseconds(value(word));
    else if (word === '-r') acceptReadOnly = true;
    else if (word === '-client-configuration') clientConfiguration = value(word);
    else if (word === '--connect-config') connectConfig = value(word);
    else if (word === '--ensemble') ensemble = value(word);
    else if (word.startsWith('--') && Object.hasOwn(ROUTE_OPTIONS, word.slice(2)))
      route[word.slice(2)] = value(word);
    else if (word === '--client-config') clientFiles.push(value(word));
    else if (word === '--input') files.input = value(word);
    else if (word === '--output') files.output = value(word);
    else if (word === '--unlock') consent.unlockReason = value(word);
    else if (word === '--confirm') consent.confirmedPaths = [...(consent.confirmedPaths ?? []), value(word)];
    else if (word === '--reveal') consent.reveals = true;
    else if (word === '--json') isJson = true;
    else if (word === '--allow-unchecked') allowsUnchecked = true;
    else if (word.startsWith('--') && Object.hasOwn(KERBEROS_OPTIONS, word.slice(2)))
      flags[word.slice(2)] = word === '--kerberos' || value(word);
    // `-waitforconnection` is accepted and ignored, because this shell always waits for the connection.
    else if (word !== '-waitforconnection') throw new UsageError(`unknown option ${word}\n${CLI_USAGE}`);
  }
  if (connectConfig !== null && server !== null)
    throw new UsageError('-server cannot be combined with --connect-config');
  if (connectConfig !== null && clientConfiguration !== null)
    throw new UsageError(
      '-client-configuration requires -server; with --connect-config, set TLS in that file',
    );
  if (connectConfig === null && ensemble !== null)
    throw new UsageError('--ensemble requires --connect-config');
  const command = index < args.length ? args.slice(index) : null;
  if (files.input !== undefined && command?.[0] !== 'set' && command?.[0] !== 'create')
    throw new UsageError('--input requires the set or create command');
  if (files.output !== undefined && command?.[0] !== 'get')
    throw new UsageError('--output requires the get command');
  if (files.output === '-' && isJson) throw new UsageError('--output - cannot be combined with --json');
  const routeFlags = routeFlagsOf(route, (server ?? connectConfig) !== null);
  if (
    route.kube === undefined &&
    connectConfig === null &&
    clientConfiguration === null &&
    clientFiles.length === 0
  )
    server ??= 'localhost:2181';
  const kerberos = kerberosOf(flags);
  return {
    kerberos: kerberos ?? undefined,
    server,
    connectConfig,
    ensemble,
    timeoutMs,
    acceptReadOnly,
    clientConfiguration,
    isJson,
    allowsUnchecked,
    command,
    ...files,
    ...consent,
    ...routeFlags,
    clientFiles: clientFiles.length === 0 ? undefined : clientFiles,
  };
}

function milliseconds(text: string): number {
  const ms = Number(text);
  if (!/^\d+$/.test(text) || ms < 1 || ms > 0x7fff_ffff)
    throw new UsageError(`-timeout ${text}: must be a number of milliseconds`);
  return ms;
}
