/**
 * Reasons for which Apache's server exits, refuses to start or stays out of the quorum, beside those that
 * `classifyEntry` knows. They follow its calls of `requestSystemExit`, and the exceptions of QuorumPeerConfig,
 * FileTxnSnapLog, QuorumPeer, QuorumCnxManager, Learner and Leader. The first match counts.
 */
const MEANINGS = [
  ['read-only', /Read-only file system|\bEROFS\b/],
  [
    'permission',
    /Permission denied|AccessDeniedException|Operation not permitted|Access is denied|\bEACCES\b|Cannot write to (?:data|snap) directory|Unable to create (?:data|snap) directory/,
  ],
  ['disk-error', /Input\/output error|Stale (?:NFS )?file handle|Structure needs cleaning|\bEIO\b/],
  ['open-files', /Too many open files|\bEMFILE\b/],
  ['threads', /unable to create (?:new )?native thread/],
  ['folder-missing', /Missing (?:data|snap) directory/],
  ['folders-mixed', /Log directory has snapshot files|Snapshot directory has log files/],
  ['myid', /myid file is missing|serverid .* is not a number/],
  ['not-listed', /My id -?\d+ not in the peer list/],
  ['config-missing', /(?:\.cfg|\.properties|\.dynamic)\S* file is missing/],
  ['setting-missing', /IllegalArgumentException: .*\b\w+ is not set/],
  [
    'server-line',
    /does not have the form|Address unresolved|Unrecognised peertype|election port must be different|Missing election port|Multiple address|Observers w\/o|number of participants should|Unable to canonicalize|client address for this server/,
  ],
  ['dynamic-file', /must be in a separate dynamic config file|dynamic file shouldn't|Unrecognised parameter/],
  ['own-name', /SocketException: Unresolved address|Exception while listening[\s\S]*Unresolved/],
  ['java-version', /UnsupportedClassVersionError|NoSuchMethodError/],
  [
    'class-missing',
    /NoClassDefFoundError|ClassNotFoundException|Could not find or load main class|provider class was not found|UnsatisfiedLinkError/,
  ],
  ['jvm-crash', /A fatal error has been detected by the Java Runtime/],
  [
    'jmx',
    /JMX connector server|Exception thrown by the agent|AgentConfigurationError|processing of -javaagent failed/,
  ],
  [
    'jvm-start',
    /Unrecognized (?:VM )?option|Could not create the Java Virtual Machine|during initialization of VM|Could not reserve enough space|Invalid (?:maximum|initial) heap size|insufficient memory for the Java Runtime/,
  ],
  ['needs-netty', /SSL isn't supported in NIOServerCnxn/],
  [
    'key-store',
    /(?:KeyManager|TrustManager|SSLContext|UnrecoverableKey|KeyStore)Exception|[Kk]eystore (?:password was incorrect|was tampered)/,
  ],
  [
    'quorum-login',
    /failed to authenticate quorum learner|Authentication failed against server|Failed to authenticate using SASL|closing learner connection[\s\S]*SaslException/,
  ],
  ['jaas', /JAAS|LoginException|SASL configuration did not allow|java\.security\.auth\.login\.config/],
  [
    'quorum-tls',
    /(?:Cannot open (?:secure )?channel|reading or writing challenge|Exception handling connection)[\s\S]*(?:SSL|Certificate)\w*Exception|Failed to verify (?:both )?host/,
  ],
  ['metrics', /Cannot boot MetricsProvider|MetricsProviderLifeCycleException/],
  ['admin-server', /Unable to start AdminServer/],
  ['not-a-number', /Invalid config[\s\S]*NumberFormatException/],
  ['config', /Invalid (?:config|arguments), exiting/],
  ['own-id', /connection request from a server with our own ID/],
  [
    'unknown-id',
    /Invalid server id|Ignoring notification for (?:non-cluster member|sid \d+ from non-quorum)|Couldn't find the leader with id/,
  ],
  ['listener-gone', /I won't be able to participate in leader election/],
  ['follower-ahead', /Follower is ahead of the leader/],
  ['no-followers', /Timeout while waiting for (?:epoch|NEWLEADER)|Perhaps the initTicks/],
  [
    'out-of-order',
    /Committing zxid \S+ but next pending txn|Not able to truncate the log|Got unexpected packet from leader/,
  ],
  ['unknown-request', /packet at server of unknown type/],
  [
    'login-failed',
    /failed to SASL authenticate|saslServer is null|Authentication failed for scheme|No authentication provider for scheme|does not match with any of the expected authentication scheme/,
  ],
  ['fips', /will not use DIGEST-MD5 as SASL mechanism, because FIPS/],
  ['throttled', /Throttled request .*Exiting/],
  ['snapshot-failed', /Severe unrecoverable error, exiting/],
  ['thread-died', /Severe unrecoverable error, from thread/],
] as const;

/** No single entry shows `no-client-port`; see `MemberErrorCollector`. */
export type LogLineKind = (typeof MEANINGS)[number][0] | 'no-client-port';

/** Meanings that blame the member's machine. An error of these kinds does not show that a file is damaged. */
const OF_MACHINE: readonly LogLineKind[] = [
  'read-only',
  'permission',
  'open-files',
  'class-missing',
  'java-version',
];

/** Meanings of warnings about clients, which keep no member from serving. */
const OF_CLIENTS: readonly LogLineKind[] = ['unknown-request', 'login-failed', 'fips'];

/** Returns what an error usually means; null if that is not known. `text` is its first line and its exceptions. */
export function meaningOf(text: string): LogLineKind | null {
  return MEANINGS.find(([, pattern]) => pattern.test(text))?.[0] ?? null;
}

export function isOfClients(meaning: LogLineKind | null): boolean {
  return meaning !== null && OF_CLIENTS.includes(meaning);
}

export function isOfMachine(meaning: LogLineKind | null): boolean {
  return meaning !== null && OF_MACHINE.includes(meaning);
}
