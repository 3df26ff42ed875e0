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
    'Check how the data folders are mounted. Linux also remounts a disk read-only after errors; dmesg shows them.',
  ],
  permission: [
    'it has no permission for a file or folder',
    'Compare the owner of the path in the entry with the user that runs ZooKeeper. A start as root leaves files that others cannot use. In Kubernetes, check fsGroup.',
  ],
  'disk-error': [
    'its disk reports errors',
    'Check the device with dmesg before the member writes to it again.',
  ],
  'open-files': [
    'it has run out of file descriptors',
    'Compare its connections with the limit in /proc/PID/limits, and look for a client that leaks connections.',
  ],
  threads: [
    'it cannot start another thread',
    'Check the limits on processes: ulimit -u, TasksMax of systemd, and pids.max of the container. A larger heap does not help.',
  ],
  'folder-missing': [
    'a data folder is missing',
    'Check whether its volume is mounted, and whether dataDir and dataLogDir are right. With a new, empty folder the member would start without its data.',
  ],
  'folders-mixed': [
    'snapshots and transaction logs are in each other’s folders',
    'Check whether dataDir and dataLogDir were swapped, or one of them was added. The files snapshot.* belong in dataDir/version-2, and log.* in dataLogDir/version-2. Delete none of them.',
  ],
  myid: [
    'its file myid is missing or holds no number',
    'Check the file myid in dataDir: it must hold only the N of this member’s server.N line. If it has vanished, check whether the volume is mounted.',
  ],
  'not-listed': [
    'no server.N line has the id in its file myid',
    'Compare myid with the server.N lines in zoo.cfg and in the dynamic configuration file. A reconfig may have removed this member.',
  ],
  'config-missing': [
    'its configuration file is missing',
    'Check the path in the entry, and dynamicConfigFile in zoo.cfg.',
  ],
  'setting-missing': [
    'zoo.cfg lacks a required setting',
    'The entry names the setting. Compare zoo.cfg with that of a member that runs.',
  ],
  'no-client-port': [
    'it runs, but has opened no port for clients',
    'zoo.cfg should have a clientPort, or the member’s own server.N line should end with ;PORT.',
  ],
  'server-line': [
    'a server.N line is not valid',
    'Check the line in the entry, also for a space or a comment at its end. The form is host:quorumPort:electionPort, and from 3.5 on ;clientPort may follow.',
  ],
  'dynamic-file': [
    'zoo.cfg and the dynamic configuration file do not fit together',
    'If zoo.cfg names a dynamicConfigFile, the server, group and weight lines must be in that file only, and nothing else may be.',
  ],
  'own-name': [
    'it cannot resolve its own host name',
    'Check that the host in its own server.N line resolves on its machine. In Kubernetes, check publishNotReadyAddresses of the headless service.',
  ],
  'java-version': [
    'its Java or a library does not fit this release',
    'Compare java -version with what the release needs, and look for two versions of one jar in the class path.',
  ],
  'class-missing': [
    'a class or a library is missing',
    'Look for the name in the entry in zoo.cfg and in the class path. Only the download whose name ends in -bin has the jars.',
  ],
  'jvm-crash': ['its JVM has crashed', 'Read the file hs_err_pid*.log in its working folder.'],
  jmx: [
    'JMX or a Java agent cannot start',
    'Check whether another process has the port of JMXPORT or of the agent, and whether their files can be read.',
  ],
  'jvm-start': [
    'its JVM cannot start',
    'Check JVMFLAGS and SERVER_JVMFLAGS for flags that this Java lacks, and compare the heap with the machine’s memory.',
  ],
  'needs-netty': [
    'secureClientPort needs Netty',
    'Check serverCnxnFactory in zoo.cfg: TLS for clients works only with NettyServerCnxnFactory.',
  ],
  'key-store': [
    'it cannot use its key store or trust store',
    'Check the location, type and password of each store in the ssl.* settings, and that the trust store holds a trusted certificate.',
  ],
  'quorum-login': [
    'the login between the members fails',
    'Compare the quorum.auth.* settings, and the sections QuorumServer and QuorumLearner of the JAAS file, on all members.',
  ],
  jaas: [
    'its SASL login cannot be set up',
    'Check the JAAS file of java.security.auth.login.config. For Kerberos, also check the keytab, the KDC and the clock.',
  ],
  'quorum-tls': [
    'TLS between the members fails',
    'Compare sslQuorum on all members. Check that each certificate is valid, is trusted by the others, and names its member’s host.',
  ],
  metrics: [
    'its metrics provider cannot start',
    'Check the metricsProvider.* settings, and whether another process has the provider’s port (7000 by default).',
  ],
  'admin-server': [
    'its AdminServer cannot start',
    'Check the admin.* settings, and whether another process has its port (8080 by default).',
  ],
  'not-a-number': [
    'a value in zoo.cfg is not a number',
    'Look for the value in the entry. A comment or a unit after a number becomes part of it.',
  ],
  config: [
    'its configuration is not valid',
    'The entry names the fault. Compare zoo.cfg with that of a member that runs.',
  ],
  'own-id': [
    'another server uses its id, or it dials itself',
    'Compare the files myid of all members, and check that only a member’s own server.N line has its address or 0.0.0.0.',
  ],
  'unknown-id': [
    'it hears from a server that its server list lacks',
    'Compare the server.N lines and the files myid of all members.',
  ],
  'listener-gone': [
    'it has given up its election port',
    'Read the entries before this one, and check that the address in its own server.N line belongs to its machine.',
  ],
  'follower-ahead': [
    'a follower has newer data than the elected leader',
    'Check whether a member was emptied or restored. Compare the members’ last zxids with vivarium open before you touch any data folder.',
  ],
  'no-followers': [
    'it was elected, but its followers did not join within initLimit',
    'Check that the others can connect to its quorum port, and read in their logs how long they take to copy the data.',
  ],
  'out-of-order': [
    'its transactions do not fit the leader’s',
    'Compare its last transactions with the leader’s, using vivarium open, and check whether all members run the same release.',
  ],
  'unknown-request': [
    'a client sends requests that are too new for its release',
    'The client gets Unimplemented and loses its connection. Compare the release of its library with that of the server; Curator 5 needs ZooKeeper 3.5 or later.',
  ],
  'login-failed': [
    'the login of a client fails',
    'Compare the client’s scheme, user and password with those of the members, which for SASL are in the section Server of their JAAS file. For Kerberos, check the keytab and the clock.',
  ],
  fips: [
    'FIPS mode forbids logins with DIGEST-MD5',
    'Clients with a SASL password cannot log in. They need Kerberos or TLS, unless you may set zookeeper.fips-mode=false on members and clients.',
  ],
  throttled: [
    'a throttled request has reached the quorum, which is a bug in ZooKeeper',
    'Check whether zookeeper.throttled_op_wait_time is set, and read the notes of later releases.',
  ],
  'snapshot-failed': [
    'it cannot write a snapshot',
    'Check the free space, the inodes and the owner of dataDir.',
  ],
  'thread-died': [
    'one of its vital threads has died',
    'The exception in the entry is the cause. For SyncThread, check the disk of dataLogDir.',
  ],
};
const OUT = 'The member serves no clients, and does not count for the quorum.';
const SILENT =
  'New clients probably cannot connect. It may still serve those that are connected, and count for the quorum.';
const UNKNOWN = 'Vivarium does not know this message. Read the entries around it in the log.';

const causeOf = (meaning: LogLineKind, isSeveral: boolean): string =>
  `${isSeveral ? '; on each,' : ':'} ${MEANINGS[meaning][0]}`;

export const en = {
  title: 'Errors of members that do not serve',
  noLog: (name: string): string => `Needs the log of ${name}. Read its last ERROR.`,
  killed: (name: string): string =>
    `The log of ${name} shows no cause. Its process was stopped or killed, as by a memory limit (see dmesg or kubectl describe pod), or it hangs or cannot be reached.`,
  quiet: (name: string): string => `The log of ${name} shows no cause so far.`,
  oldError: (name: string, line: string): string =>
    `${name} may have restarted since its log ended with this error: ${line}`,
  repeatedTitle: 'No warning repeats in the logs',
  repeated: (v: LogLocation, meaning: LogLineKind | null, rate: RecurrenceRate): FindingText => ({
    text: `A warning keeps coming on ${v.name}${meaning === null ? '' : causeOf(meaning, false)}`,
    ...quoted(v, rate),
    consequence: 'The member serves, but some clients or some of its own work may be failing.',
    fix: meaning === null ? UNKNOWN : MEANINGS[meaning][1],
  }),
  writerOf: (path: string) => `The server that wrote ${path}`,
  fatal: (v: QuotedLine & { exitCode: number | null; isRestarted: boolean }): FindingText => ({
    text: `${v.name} ${v.isSeveral ? 'have' : 'has'} stopped${v.meaning === null ? ' with an error' : causeOf(v.meaning, v.isSeveral)}`,
    evidence: `${v.line}${v.exitCode === null ? '' : ` (exit code ${v.exitCode})`}${v.isRestarted ? ' A later start has not got further yet.' : ''}`,
    source: v.path,
    consequence: OUT,
    fix: v.meaning === null ? UNKNOWN : MEANINGS[v.meaning][1],
  }),
  warning: (v: QuotedLine & { times: number; isSilent: boolean }): FindingText => ({
    text: `${v.name} ${v.isSeveral ? 'do' : 'does'} not ${v.isSilent ? 'answer' : 'serve'}${v.meaning === null ? ', and keeps logging the same warning' : causeOf(v.meaning, v.isSeveral)}`,
    evidence: `Logged ${plural(v.times, 'time')}: ${v.line}`,
    source: v.path,
    consequence:
      v.meaning === 'no-client-port'
        ? 'No client can connect to it, although it may vote.'
        : v.isSilent
          ? SILENT
          : OUT,
    fix: v.meaning === null ? UNKNOWN : MEANINGS[v.meaning][1],
  }),
};
