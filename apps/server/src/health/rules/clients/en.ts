import { bytes, count, type FindingText, plural, span } from '@vivarium/base';
import type { LocalText } from '@vivarium/contract';
import type { SilentSessionState } from '../../facts/session-ends.ts';
import { limitsEn } from './limits-en.ts';
import { truncatedNames } from './listing.ts';
import type { Cuts } from './repeated-disconnects.ts';

export interface ClientHost {
  readonly host: string;
  readonly processes: readonly LocalText[];
}

/** Names the processes of applications if they are known, and otherwise only their host. */
const who = ({ host, processes }: ClientHost, the = 'The'): string =>
  `${processes.length === 0 ? `${the} client` : truncatedNames(processes, 'en')} at ${host}`;

const SILENCE: Record<SilentSessionState, { evidence: string; fix: string }> = {
  open: {
    evidence:
      ' Its connection stayed open while it was silent, so it had probably paused or lost its network.',
    fix: 'Check the client for long garbage collections, a starved CPU or a broken network.',
  },
  closed: {
    evidence: ' Its connection had closed, so the process had probably ended without closing its session.',
    fix: 'Check whether the process was stopped on purpose, or crashed. If it still runs, its log says why it could not reconnect.',
  },
  unknown: {
    evidence: '',
    fix: 'Check whether the process was stopped, crashed or paused, or lost its network.',
  },
};

const logHint = (v: { hasLogs: boolean }): string => (v.hasLogs ? '' : ' (--server-log reads it)');

const WAIT =
  'Then wait for the expiry, which removes the znodes. Do not delete them by hand: an owner that is only cut off can return, and would share its lock or role with another.';

const LEAK =
  'Look for a program that opens clients and does not close them, or for a proxy through which many clients share one address.';

const FAILED_WRITES =
  'Every member logs each failed write like a successful one, so they use disk and delay other writes.';

export const en = {
  ...limitsEn,
  silentSession: {
    title: 'Clients send heartbeats',
    noExpiries: 'No member reports when sessions expire; only a ZooKeeper leader does.',
    found: (v: {
      host: string | null;
      process: LocalText | null;
      isClosed: boolean;
      alias: string;
      silentMs: number;
      timeoutMs: number;
      ephemerals: number;
    }): FindingText => ({
      text: `${v.process?.en ?? (v.host === null ? 'A client without a known address' : 'The client')}${v.host === null ? '' : ` at ${v.host}`} has gone silent`,
      evidence: `Session ${v.alias} was not heard for ${span(v.silentMs, 'en')}; its timeout is ${span(v.timeoutMs, 'en')}.${v.isClosed ? ' Its connection has closed.' : ''}`,
      source: 'dump of the leader',
      consequence:
        v.ephemerals === 0
          ? 'Its session expires unless it answers again.'
          : `If its session expires, ${plural(v.ephemerals, 'ephemeral znode is', 'ephemeral znodes are')} deleted.`,
      fix: SILENCE[v.isClosed ? 'closed' : 'open'].fix,
    }),
    many: (hosts: readonly string[]): FindingText => ({
      text: `${count(hosts.length)} clients have gone silent`,
      evidence: `They are ${truncatedNames(hosts, 'en')}. None was heard for two thirds of its session timeout.`,
      source: 'dump of the leader',
      consequence: 'Their sessions expire unless they answer again.',
      fix: 'Check what they have in common: a deployment, a machine or a network.',
    }),
  },
  hostConnections: {
    title: 'Connections per host',
    found: (v: {
      host: string;
      name: string;
      connections: number;
      limit: number;
      refused: number;
    }): FindingText => ({
      text: `${v.host} has ${plural(v.connections, 'connection')} to ${v.name}, ${v.connections >= v.limit ? 'and further ones are refused' : 'near the limit'}`,
      evidence: `maxClientCnxns allows ${count(v.limit)} from one host.${v.refused > 0 ? ` The member has just refused ${plural(v.refused, 'connection')}.` : ''}`,
      source: 'cons and conf',
      consequence:
        v.connections >= v.limit
          ? 'The member refuses further clients on that host.'
          : 'At the limit, the member refuses further clients on that host.',
      fix: 'Look for a program there that opens clients and does not close them, or for a proxy through which many clients share this address.',
    }),
    logged: (v: { host: string | null; name: string; limit: number }): FindingText => ({
      text: `${v.name} keeps refusing connections${v.host === null ? '' : ` from ${v.host}`}`,
      evidence: `Its log says "Too many connections". ${v.host === null ? `maxCnxns allows ${count(v.limit)} in all` : `maxClientCnxns allows ${count(v.limit)} from one host`}.`,
      source: 'server log',
      consequence: 'The refused clients cannot work unless another member accepts them.',
      fix: LEAK,
    }),
    own: (v: { name: string; hosts: readonly string[]; limit: number }): FindingText => ({
      text: `The limit of connections is reached at ${v.name}, so Vivarium is refused too`,
      evidence: `Vivarium's connections are closed at once, and the log says "Too many connections". ${v.hosts.length === 0 ? `maxCnxns allows ${count(v.limit)} in all` : `maxClientCnxns allows ${count(v.limit)} from ${truncatedNames(v.hosts, 'en')}`}.`,
      source: 'srvr and server log',
      consequence:
        'Further clients on this host are refused. Those that are connected keep their connections.',
      fix: LEAK,
    }),
    hint: (v: { name: string; connections: number; refused: number; isBlocked: boolean }): FindingText => ({
      text:
        v.refused > 0
          ? `${v.name} refuses connections`
          : `A host may have reached its limit of connections to ${v.name}`,
      evidence: `It has ${plural(v.connections, 'connection')}${v.refused > 0 ? ` and has just refused ${count(v.refused)}` : ''}. ${v.isBlocked ? 'By default maxClientCnxns allows one host 60. Their hosts are unknown, because cons is blocked.' : 'No host is at maxClientCnxns at present, so one was for a moment, or maxCnxns or the connection throttle applies.'}`,
      source: v.refused > 0 ? 'srvr and mntr' : 'srvr',
      consequence: 'Refused clients cannot work unless another member accepts them.',
      fix: 'Look for "Too many connections from" in the member\'s log, or list the connections on its machine.',
    }),
  },
  sessionExpired: {
    title: 'No session expires',
    recurring:
      'Its sessions keep expiring. It should keep one session, or close each one. Check it for crashes, long pauses and too short a timeout.',
    awaited: 'A silent session is about to expire.',
    found: (v: {
      host: string;
      processes: readonly LocalText[];
      n: number;
      silence: SilentSessionState;
      timeoutMs: number | null;
      ephemerals: number;
    }): FindingText => ({
      text: `${plural(v.n, 'session')} of ${who(v, 'the')} expired`,
      evidence: `It was not heard within its timeout${v.timeoutMs === null ? '' : ` of ${span(v.timeoutMs, 'en')}`}.${SILENCE[v.silence].evidence}`,
      source: 'dump of the leader, and the last cons',
      consequence: `It lost its watches${v.ephemerals === 0 ? '' : ` and ${plural(v.ephemerals, 'ephemeral znode')}, with any lock or role that they stood for`}.`,
      fix: SILENCE[v.silence].fix,
    }),
    many: (v: {
      hosts: readonly string[];
      processes: readonly LocalText[];
      n: number;
      open: number;
      isLogged: boolean;
    }): FindingText => ({
      text: `${count(v.n)} sessions of ${count(v.hosts.length)} hosts expired`,
      evidence: `The hosts are ${truncatedNames(v.hosts, 'en')}.${v.processes.length === 0 ? '' : ` They ran ${truncatedNames(v.processes, 'en')}.`}${v.open === 0 ? '' : ` ${count(v.open)} stayed connected while silent, as after a pause or the loss of a network.`}`,
      source: v.isLogged ? 'server log' : 'dump of the leader, and the last cons',
      consequence: 'Their clients lost their watches and ephemeral znodes.',
      fix: 'Check what they have in common: a deployment, a machine or a network. Processes that are killed leave their sessions to expire.',
    }),
    late: (v: {
      host: string;
      n: number;
      timeoutMs: number | null;
      paths: readonly string[];
    }): FindingText => ({
      text: `${plural(v.n, 'session')} of the client at ${v.host} expired while it was running`,
      evidence: `It was not heard within its timeout${v.timeoutMs === null ? '' : ` of ${span(v.timeoutMs, 'en')}`}, and then tried to resume the expired session.`,
      source: v.paths.join(', '),
      consequence: 'It lost its watches and ephemeral znodes, with any lock or role that they stood for.',
      fix: SILENCE.open.fix,
    }),
    owners: (v: { path: string; n: number; spanMs: number; others: readonly string[] }): FindingText => ({
      text: `${v.path} keeps vanishing and coming back with another session`,
      evidence: `This ephemeral znode had ${count(v.n)} owners within ${span(v.spanMs, 'en')}.${v.others.length === 0 ? '' : ` The owners of ${truncatedNames(v.others, 'en')} keep changing too.`} The tree does not show their hosts, or whether their sessions expired.`,
      source: 'watch events and ephemeralOwner',
      consequence: 'While it is missing, other clients take its owner for dead.',
      fix: 'Check the program that creates it for restarts, long pauses and a broken network. If it is the lock of a job that runs again and again, mute this finding.',
    }),
    unclosed: (n: number): FindingText => ({
      text: 'Sessions keep expiring although their clients did not close their connections',
      evidence: `${plural(n, 'session has', 'sessions have')} just expired. A process that exits closes its connection, but the members have counted hardly any such drops.`,
      source: 'mntr: stale_sessions_expired against connection_drop_count',
      consequence: 'These clients probably cannot work, and lose their watches and ephemeral znodes.',
      fix: "Look for failed logins in the members' logs, because a member then closes the connection itself. Otherwise check the clients for long pauses, and their network.",
    }),
    unnamed: (n: number): FindingText => ({
      text: `${plural(n, 'session')} of unknown clients expired`,
      evidence: `The leader counted ${count(n)} whose address Vivarium had not seen.`,
      source: 'mntr: stale_sessions_expired',
      consequence: 'Their clients lost their watches and ephemeral znodes.',
      fix: "The leader's log names the sessions. Check their clients for long pauses, crashes or a broken network.",
    }),
  },
  heavySession: {
    title: 'Ephemeral paths of one session',
    found: (v: {
      host: string | null;
      process: LocalText | null;
      alias: string;
      path: string;
      size: number;
      limit: number;
      n: number;
      isAssumed: boolean;
    }): FindingText => ({
      text: `The end of one session${v.process === null && v.host === null ? '' : ` of ${v.process?.en ?? v.host}`} could stop the ensemble`,
      evidence: `Session ${v.alias} owns ${plural(v.n, 'ephemeral znode')} below ${v.path}. Their paths total ${bytes(v.size)}, ${count((100 * v.size) / v.limit)} % of jute.maxbuffer (${bytes(v.limit)}${v.isAssumed ? ' unless it was changed' : ''}).`,
      source: 'dump',
      consequence:
        'One transaction lists them all when the session ends. If it is too large, by default above twice jute.maxbuffer, the members can neither replicate it nor start again.',
      fix: 'Do not stop this client yet. Find out why it holds so many, and whether it can release them while it runs. Check whether every member has a higher jute.maxbuffer than assumed here.',
    }),
  },
  staleOwner: {
    title: 'Owners of ephemeral znodes are connected',
    found: (v: {
      path: string;
      alias: string;
      host: string | null;
      process: LocalText | null;
      n: number;
    }): FindingText => ({
      text: `The owner of ${v.path}${v.process === null ? '' : `, ${v.process.en},`} is gone, but its session has not expired`,
      evidence: `Session ${v.alias}${v.host === null ? '' : `, last seen at ${v.host},`} is connected to no member and sends no heartbeats. It owns ${plural(v.n, 'ephemeral znode')}.`,
      source: 'dump of the leader, and cons of all members',
      consequence:
        'Until it expires, others take the owner for alive, and a restarted process gets NodeExists.',
      fix: `Check whether the process still runs. ${WAIT}`,
    }),
    many: (paths: readonly string[]): FindingText => ({
      text: `${count(paths.length)} owners of ephemeral znodes are gone, but their sessions have not expired`,
      evidence: `They own ${truncatedNames(paths, 'en')}. They are connected to no member and send no heartbeats.`,
      source: 'dump of the leader, and cons of all members',
      consequence:
        'Until they expire, others take the owners for alive, and restarted processes get NodeExists.',
      fix: `Check whether the processes still run. ${WAIT}`,
    }),
  },
  readStorm: {
    title: 'Reads per client',
    found: (v: {
      host: string;
      processes: readonly LocalText[];
      perSecond: number;
      typical: number | null;
      paths: readonly string[];
    }): FindingText => ({
      text: `${who(v)} sends a storm of reads${v.paths.length === 1 ? `, probably to ${v.paths[0]}` : ''}`,
      evidence: `It sends ${count(v.perSecond)} requests/s${v.typical === null ? '' : `; the median client sends ${v.typical.toFixed(1)}`}.${v.paths.length === 0 ? '' : ` Its member serves most reads below ${v.paths.join(', ')}.`}`,
      source: v.paths.length === 0 ? 'cons' : 'cons and mntr',
      consequence: "It uses the member's CPU and network, which can delay all other clients.",
      fix: 'Find the process on that host, and see what it reads. If it polls, it could watch instead. If it watches already, check whether it reads more than what has changed.',
    }),
  },
  failedWrites: {
    title: 'Failed writes',
    found: (
      v: ClientHost & { perSecond: number; failed: number | null; isCertain: boolean },
    ): FindingText => ({
      text: `${who(v)} ${v.isCertain ? 'keeps' : 'probably keeps'} sending writes that fail`,
      evidence: `It sends ${count(v.perSecond)} requests/s, ${v.isCertain ? 'and its last one is usually a failed write' : 'and no other client is busy enough'}.${v.failed === null ? '' : ` An estimated ${count(v.failed)} writes/s fail in the ensemble.`} ZooKeeper does not record their path.`,
      source: v.failed === null ? 'cons' : 'cons and mntr',
      consequence: FAILED_WRITES,
      fix: 'Find the process on that host, and look for BadVersion, NodeExists, NoNode or NoAuth in its log. Check whether it waits between retries.',
    }),
    unattributed: (failed: number) =>
      `An estimated ${count(failed)} writes/s fail, and it is not known who sends them. That is normal only if many clients create a znode that exists.`,
    unchanged: (v: { perSecond: number; isWhole: boolean }): FindingText => ({
      text: `Most transactions change no znode${v.isWhole ? '' : ' that Vivarium can see'}`,
      evidence: `The zxid rises by ${count(v.perSecond)} a second more than the changes in the tree explain. Writes that fail look like this, and so do short sessions${v.isWhole ? ' and changes of ACLs' : ', changes of ACLs and writes to unreadable znodes'}.`,
      source: 'zxid against watch events',
      consequence: 'Every member logs these transactions, so they use disk and delay other writes.',
      fix: 'Look for a client that retries a write without waiting, or that opens a session for each request. On a member, the command lists the connections that have just closed.',
    }),
    unnamed: (failed: number): FindingText => ({
      text: 'Most writes fail',
      evidence: `On the members that answer mntr, an estimated ${count(failed)} writes/s change no znode.`,
      source: 'mntr: updatelatency against write_per_namespace',
      consequence: FAILED_WRITES,
      fix: 'With the tap, Load shows failed writes by client; Settings says how to turn it on. Check whether that client waits between retries.',
    }),
  },
  failingClient: {
    title: 'Requests of each client succeed',
    alike: (n: number) =>
      `The writes of ${plural(n, 'session')} keep failing. That is normal if they create a znode that exists, but members do not report the error.`,
    found: (v: ClientHost & { perSecond: number; error: string | null }): FindingText => ({
      text: `${who(v)} keeps failing to write${v.error === null ? '' : `, with ${v.error}`}`,
      evidence: `It sends ${v.perSecond.toFixed(1)} requests/s, and nearly every time its last one was a failed write.${v.error === null ? ' Members do not report the error: NoAuth if an ACL denies it, InvalidACL if it sets one without a login, Unimplemented for a TTL that the members do not allow, or else QuotaExceeded, NodeExists, NoNode or BadVersion.' : ''}`,
      source: v.error === null ? 'cons' : 'cons and the tap',
      consequence:
        'The client probably cannot do its work, unless it is a standby that keeps trying to take a role.',
      fix: "Look for the error and the path in the client's log. For NoAuth, compare the znode's ACL with the client's login.",
    }),
    many: (hosts: readonly string[]): FindingText => ({
      text: `Clients on ${count(hosts.length)} hosts keep failing to write`,
      evidence: `The hosts are ${truncatedNames(hosts, 'en')}. Nearly every time, their last request was a failed write.`,
      source: 'cons',
      consequence:
        'They probably cannot do their work, unless they are standbys that keep trying to take a role.',
      fix: "Look for the error and the path in their logs. For NoAuth, compare the znode's ACL with their login.",
    }),
  },
  sessionChurn: {
    title: 'Clients keep their sessions',
    found: (v: { hosts: readonly string[]; count: number; spanMs: number }): FindingText => ({
      text: `Clients${v.hosts.length === 0 ? '' : ` at ${truncatedNames(v.hosts, 'en')}`} keep opening and closing sessions`,
      evidence: `${count(v.count)} sessions came and went in ${span(v.spanMs, 'en')}. ${v.hosts.length === 0 ? 'Their hosts are unknown.' : 'The hosts are those whose short sessions cons caught.'}`,
      source: v.hosts.length === 0 ? 'mntr: connection_request_count' : 'mntr and cons',
      consequence:
        'Each session costs two writes on every member, which fill the logs and delay other writes.',
      fix: 'Look for a program that opens a client for each request instead of keeping one. On a member or on its host, the command lists the connections that have just closed.',
    }),
  },
  reconnectLoop: {
    title: 'Clients keep their connections',
    found: (v: {
      host: string | null;
      rate: { count: number; spanMs: number } | null;
      reply: number | null;
      paused: string;
      hasLogs: boolean;
    }): FindingText => ({
      text: `${v.host === null ? 'A client' : `The client at ${v.host}`} reconnects in a loop`,
      evidence: [
        v.host === null ? [] : 'Its session keeps appearing with another connection.',
        v.rate === null
          ? []
          : `Sessions reconnected ${count(v.rate.count)} times in ${span(v.rate.spanMs, 'en')}.`,
        v.reply === null
          ? []
          : `A member has sent a reply of ${bytes(v.reply)}, more than clients accept by default.`,
        v.paused === '' ? [] : `Meanwhile, ${v.paused} paused or answered late.`,
      ]
        .flat()
        .join(' '),
      source: v.rate === null ? 'cons' : 'mntr: connection_revalidate_count',
      consequence: 'Its requests fail with ConnectionLoss.',
      fix:
        v.paused !== '' && v.reply === null
          ? 'Clients leave a member that pauses. Look for long garbage collections, swapping and a CPU limit there.'
          : `The usual causes are a member that pauses, and a request or a reply above jute.maxbuffer. For a request, "Len error" in the member's log names the client${logHint(v)}; for a reply, the client logs "Packet len". Otherwise check the network and any proxy.`,
    }),
    cut: (v: Cuts): FindingText => ({
      text: `Clients${v.hosts.length === 0 ? '' : ` at ${truncatedNames(v.hosts, 'en')}`} keep losing their connections`,
      evidence: `Sessions ${v.paths.length === 0 ? 'reconnected' : 'lost a connection'} ${count(v.count)} times in ${span(v.spanMs, 'en')}.`,
      source: v.paths.length === 0 ? 'mntr: connection_revalidate_count' : v.paths.join(', '),
      consequence:
        'Each time, their open requests fail with ConnectionLoss, and they may give up locks and roles.',
      fix: 'Check whether a proxy, load balancer or firewall on their way restarts or limits the time of a connection. Otherwise look for pauses of the clients or the members.',
    }),
  },
  refusedClients: {
    title: 'Clients get a session',
    maybeOwn: "Requests for a session are refused, but they may be Vivarium's own.",
    found: (v: { count: number; spanMs: number; names: string; hasLogs: boolean }): FindingText => ({
      text: 'Clients keep asking for a session and are refused',
      evidence: `${plural(v.count, 'request')} to ${v.names} in ${span(v.spanMs, 'en')} neither opened nor resumed a session.`,
      source: 'mntr: connection_request_count',
      consequence: 'These clients cannot work.',
      fix: `The usual cause is that they have seen a later zxid than the member has, because data was lost or restored. "Refusing session" in its log names them${logHint(v)}. Check first whether data is missing: restarted clients would connect, and work on the older tree.`,
    }),
  },
};
