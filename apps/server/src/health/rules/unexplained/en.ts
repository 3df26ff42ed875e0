import { type FindingText, plural } from '@vivarium/base';
import type { LogLineKind } from '../../../source/server-logs/meanings.ts';
import type { RecurrenceRate } from '../../../source/server-logs/recurrence.ts';
import { type LogLocation, quoted } from '../logs/en.ts';

/** The cause, and what to look at. */
export type Meanings = Readonly<Record<LogLineKind, readonly [string, string]>>;
type QuotedLine = LogLocation & {
  readonly meaning: LogLineKind | null;
  readonly isSeveral: boolean;
};

const MEANINGS: Meanings = {
  'read-only': [
    'its disk is read-only',
    'Check how the data directories are mounted. Linux also remounts a disk as read-only after errors, so check dmesg.',
  ],
  permission: [
    'it does not have permission to access a file or directory',
    'Compare the owner of the path in the log entry with the user that runs ZooKeeper. Running ZooKeeper as root leaves files that other users cannot access. In Kubernetes, check fsGroup.',
  ],
  'disk-error': [
    'its disk is reporting errors',
    'Check the device with dmesg before the member writes to it again.',
  ],
  'open-files': [
    'it has run out of file descriptors',
    'Compare its connection count with the limit in /proc/PID/limits, and look for a client that is leaking connections.',
  ],
  threads: [
    'it cannot create new threads',
    'Check the process limits: ulimit -u, TasksMax in systemd, and the container’s pids.max. A larger heap will not help.',
  ],
  'folder-missing': [
    'a data directory is missing',
    'Check that its volume is mounted and that dataDir and dataLogDir are correct. With a new, empty directory, the member would start without its data.',
  ],
  'folders-mixed': [
    'snapshots and transaction logs are in the wrong directories',
    'Check whether dataDir and dataLogDir were swapped or one of them was recently added. The snapshot.* files belong in dataDir/version-2, and the log.* files in dataLogDir/version-2. Do not delete any of them.',
  ],
  myid: [
    'its myid file is missing or does not contain a number',
    'Check the myid file in dataDir. It must contain only the N from this member’s server.N line. If the file has disappeared, check that the volume is mounted.',
  ],
  'not-listed': [
    'no server.N line matches the ID in its myid file',
    'Compare myid with the server.N lines in zoo.cfg and in the dynamic configuration file. A reconfig may have removed this member.',
  ],
  'config-missing': [
    'its configuration file is missing',
    'Check the path in the log entry and dynamicConfigFile in zoo.cfg.',
  ],
  'setting-missing': [
    'zoo.cfg is missing a required setting',
    'See the log entry for the setting name. Compare zoo.cfg with the one on a working member.',
  ],
  'no-client-port': [
    'it is running but has not opened a client port',
    'Set clientPort in zoo.cfg, or end the member’s own server.N line with ;PORT.',
  ],
  'server-line': [
    'a server.N line is invalid',
    'Check the line quoted in the log entry for errors, including a trailing space or comment. The format is host:quorumPort:electionPort, optionally followed by ;clientPort in 3.5 and later.',
  ],
  'dynamic-file': [
    'zoo.cfg conflicts with the dynamic configuration file',
    'If zoo.cfg sets dynamicConfigFile, the server, group, and weight lines must appear only in the dynamic configuration file, which must contain nothing else.',
  ],
  'own-name': [
    'it cannot resolve its own hostname',
    'Check that the hostname in its own server.N line resolves on its machine. In Kubernetes, check publishNotReadyAddresses on the headless service.',
  ],
  'java-version': [
    'its Java version or a library is incompatible with this release',
    'Compare java -version with the version that this release requires, and look for two versions of the same JAR on the classpath.',
  ],
  'class-missing': [
    'a class or library is missing',
    'Search zoo.cfg and the classpath for the name in the log entry. Only the download whose name ends in -bin includes the JARs.',
  ],
  'jvm-crash': ['its JVM crashed', 'Check the hs_err_pid*.log file in its working directory.'],
  jmx: [
    'JMX or a Java agent cannot start',
    'Check whether another process is using JMXPORT or the agent’s port, and whether the JMX and agent files are readable.',
  ],
  'jvm-start': [
    'its JVM cannot start',
    'Check JVMFLAGS and SERVER_JVMFLAGS for flags that this Java version does not support, and compare the heap size with the machine’s memory.',
  ],
  'needs-netty': [
    'secureClientPort requires Netty',
    'Check serverCnxnFactory in zoo.cfg. Client TLS works only with NettyServerCnxnFactory.',
  ],
  'key-store': [
    'it cannot use its key store or trust store',
    'Check the location, type, and password of each store in the ssl.* settings, and make sure that the trust store contains a trusted certificate.',
  ],
  'quorum-login': [
    'authentication between members is failing',
    'On all members, compare the quorum.auth.* settings and the QuorumServer and QuorumLearner sections of the JAAS file.',
  ],
  jaas: [
    'it cannot initialize SASL authentication',
    'Check the JAAS file set in java.security.auth.login.config. For Kerberos, also check the keytab, the KDC, and the system clock.',
  ],
  'quorum-tls': [
    'TLS between members is failing',
    'Compare sslQuorum on all members. Check that each certificate is valid, is trusted by the other members, and matches its member’s hostname.',
  ],
  metrics: [
    'its metrics provider cannot start',
    'Check the metricsProvider.* settings and whether another process is using the provider’s port (7000 by default).',
  ],
  'admin-server': [
    'its AdminServer cannot start',
    'Check the admin.* settings and whether another process is using the AdminServer port (8080 by default).',
  ],
  'not-a-number': [
    'a value in zoo.cfg is not a number',
    'Find the value quoted in the log entry. A comment or unit after a number is parsed as part of the value.',
  ],
  config: [
    'its configuration is invalid',
    'See the log entry for the error. Compare zoo.cfg with the one on a working member.',
  ],
  'own-id': [
    'another server is using its ID, or it is connecting to itself',
    'Compare the myid files on all members, and check that a member’s address or 0.0.0.0 appears only in its own server.N line.',
  ],
  'unknown-id': [
    'it is being contacted by a server that is not in its server list',
    'Compare the server.N lines and myid files on all members.',
  ],
  'listener-gone': [
    'it has stopped listening on its election port',
    'Check the preceding log entries, and make sure that the address in its own server.N line belongs to its machine.',
  ],
  'follower-ahead': [
    'a follower has newer data than the elected leader',
    'Check whether a member was wiped or restored. Compare the members’ last zxids with vivarium open before you change any data directory.',
  ],
  'no-followers': [
    'it was elected, but its followers did not join within initLimit',
    'Check that the other members can connect to its quorum port, and check their logs to see how long syncing takes.',
  ],
  'out-of-order': [
    'its transactions are inconsistent with the leader’s',
    'Use vivarium open to compare its latest transactions with the leader’s, and check that all members are running the same version.',
  ],
  'unknown-request': [
    'a client is sending requests that this server version does not support',
    'The client gets Unimplemented and is disconnected. Compare its library version with the server version; Curator 5 requires ZooKeeper 3.5 or later.',
  ],
  'login-failed': [
    'a client is failing to authenticate',
    'Compare the client’s scheme, username, and password with those configured on the members (for SASL, in the Server section of their JAAS file). For Kerberos, check the keytab and the system clock.',
  ],
  fips: [
    'FIPS mode does not allow DIGEST-MD5 authentication',
    'Clients cannot authenticate with a SASL password. Use Kerberos or TLS instead, or set zookeeper.fips-mode=false on members and clients if your policy allows it.',
  ],
  throttled: [
    'a throttled request reached the quorum, which is a ZooKeeper bug',
    'Check whether zookeeper.throttled_op_wait_time is set, and read the release notes for later versions.',
  ],
  'snapshot-failed': [
    'it cannot write a snapshot',
    'Check the free space, free inodes, and ownership of dataDir.',
  ],
  'thread-died': [
    'one of its critical threads has died',
    'See the exception in the log entry for the cause. For SyncThread, check the dataLogDir disk.',
  ],
};
const OUT = 'The member is not serving clients and does not count toward the quorum.';
const SILENT =
  'New clients probably cannot connect. The member may still be serving connected clients and count toward the quorum.';
const UNKNOWN = 'Vivarium does not recognize this message. Check the surrounding log entries.';

const causeOf = (meaning: LogLineKind, isSeveral: boolean): string =>
  `${isSeveral ? '; on each,' : ':'} ${MEANINGS[meaning][0]}`;

export const en = {
  title: 'Errors on members that are not serving requests',
  noLog: (name: string): string => `Requires the server log from ${name}. Check its last ERROR entry.`,
  killed: (name: string): string =>
    `The log from ${name} does not show a cause. The process may be hung or unreachable, or it was stopped or killed, for example by a memory limit (check dmesg or kubectl describe pod).`,
  quiet: (name: string): string => `The log from ${name} does not show a cause yet.`,
  oldError: (name: string, line: string): string =>
    `${name} may have restarted since its log ended with this error: ${line}`,
  repeatedTitle: 'No recurring warnings in the logs',
  repeated: (v: LogLocation, meaning: LogLineKind | null, rate: RecurrenceRate): FindingText => ({
    text: `${v.name} keeps logging a warning${meaning === null ? '' : causeOf(meaning, false)}`,
    ...quoted(v, rate),
    consequence: 'The member is serving requests, but some clients or internal tasks may be failing.',
    fix: meaning === null ? UNKNOWN : MEANINGS[meaning][1],
  }),
  writerOf: (path: string) => `The server that wrote ${path}`,
  fatal: (v: QuotedLine & { exitCode: number | null; isRestarted: boolean }): FindingText => ({
    text: `${v.name} ${v.isSeveral ? 'have' : 'has'} stopped${v.meaning === null ? ' with an error' : causeOf(v.meaning, v.isSeveral)}`,
    evidence: `${v.line}${v.exitCode === null ? '' : ` (exit code ${v.exitCode})`}${v.isRestarted ? ' A later startup attempt has not gotten any further yet.' : ''}`,
    source: v.path,
    consequence: OUT,
    fix: v.meaning === null ? UNKNOWN : MEANINGS[v.meaning][1],
  }),
  warning: (v: QuotedLine & { times: number; isSilent: boolean }): FindingText => ({
    text: `${v.name} ${v.isSeveral ? 'are' : 'is'} not ${v.isSilent ? 'responding' : 'serving requests'}${v.meaning === null ? ', and the same warning keeps being logged' : causeOf(v.meaning, v.isSeveral)}`,
    evidence: `Logged ${plural(v.times, 'time')}: ${v.line}`,
    source: v.path,
    consequence:
      v.meaning === 'no-client-port'
        ? 'Clients cannot connect to it, although it may still vote.'
        : v.isSilent
          ? SILENT
          : OUT,
    fix: v.meaning === null ? UNKNOWN : MEANINGS[v.meaning][1],
  }),
};
