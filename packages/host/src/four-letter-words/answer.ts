import { type MemberView, membershipText } from '@vivarium/engine';
import { hex64 } from '@vivarium/jute';
import type { EnsembleConfig } from '../config/ensemble-settings.ts';
import type { MemberPort } from '../server/member-port.ts';
import { FULL_VERSION } from '../version.ts';
import { connectionLine } from './connection-line.ts';
import type { CommandSender, WordContext } from './context.ts';
import { dump } from './dump.ts';
import { environment } from './environment.ts';
import { diskLine, faultLines } from './fault-lines.ts';
import { javaDouble } from './java-text.ts';
import { monitorValues } from './monitor-values.ts';

/** Longer answers are truncated, so that a command cannot exhaust the server's memory. */
const ANSWER_MAX_CHARS = 1024 * 1024;
const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests';

type CommandHandler = (member: MemberPort, context: WordContext, asker: CommandSender) => string;

/**
 * Answers of a serving member. Text and line breaks are exactly Apache's.
 * Source: the command classes of Apache's server, and recordings of a 3.8.0 server.
 */
const WORDS: Readonly<Record<string, CommandHandler>> = {
  srvr: (member, context) => serverLines(member.view(), context),
  stat: (member, context, asker) =>
    `${versionLine()}Clients:\n${connectionLines(member, asker, true)}\n${statLines(member.view(), context)}`,
  cons: (member, _, asker) => `${connectionLines(member, asker, false)}\n`,
  conf: (_, context) => configurationLines(context),
  dirs: (_, context) => {
    const { data, log } = context.directorySizes();
    return `datadir_size: ${data}\nlogdir_size: ${log}\n`;
  },
  dump: (member, context) => dump(member, context.now(), context.quorum()),
  mntr: (member, context) => monitorLines(member.view(), context),
  wchs: (member) => {
    const { connections, paths, total } = member.view().watchesByData;
    return `${connections} connections watching ${paths} paths\nTotal watches:${total}\n`;
  },
  wchc: (member) =>
    `${[...member.watchesBySession()].map(([id, paths]) => block(hex64(id), paths)).join('')}\n`,
  wchp: (member) =>
    `${[...member.watchesByPath()].map(([path, ids]) => block(path, ids.map(hex64))).join('')}\n`,
  // The digest history is always empty, because this server computes no tree digests.
  hash: () => '',
  isro: (member) => (member.view().mode === 'read-only' ? 'ro' : 'rw'),
  srst: (member) => {
    member.resetStatistics();
    return 'Server stats reset.\n';
  },
  crst: (member) => {
    member.resetConnectionStatistics();
    return 'Connection stats reset.\n';
  },
};

/** A member that is not serving answers with `NOT_SERVING` and a line break, except for the commands listed here. */
const NOT_SERVING_ANSWERS: Readonly<Record<string, string>> = { isro: 'null', hash: NOT_SERVING };

/** Apache's default trace mask. It includes client requests, but not pings. */
const DEFAULT_TRACE_MASK = 0b100110010n;

/**
 * Answers four-letter commands. Stores the trace mask, which clients can set but which has no effect here.
 */
export class FourLetterWords {
  private readonly context: WordContext;
  traceMask = DEFAULT_TRACE_MASK;

  constructor(context: WordContext) {
    this.context = context;
  }

  answer(word: string, asker: CommandSender): string {
    const text = this.fullAnswer(word, asker);
    return text.length <= ANSWER_MAX_CHARS ? text : text.slice(0, ANSWER_MAX_CHARS);
  }

  private fullAnswer(word: string, asker: CommandSender): string {
    const { context } = this;
    if (!context.config.fourLetterWords.has(word))
      return `${word} is not executed because it is not in the whitelist.\n`;
    if (word === 'ruok') return 'imok';
    if (word === 'envi')
      return `Environment:\n${environment()
        .map(([key, value]) => `${key}=${value}\n`)
        .join('')}`;
    if (word === 'gtmk') return String(this.traceMask);
    if (word === 'stmk') return this.setTraceMask(asker.chunk);
    const { member } = context;
    // Unlike Apache, append this member's faults to the answer, even if it is not serving. `srvr`, which zkServer.sh
    // uses, lists all faults. `mntr` lists only a full disk, for monitoring.
    const full = word === 'mntr' ? diskLine(context.diskFull()) : '';
    const faults = word === 'srvr' ? faultLines(context) : full;
    if (member === null || !member.view().serving)
      return `${NOT_SERVING_ANSWERS[word] ?? `${NOT_SERVING}\n`}${faults}`;
    return `${WORDS[word]?.(member, context, asker) ?? ''}${faults}`;
  }

  /** Handles `stmk`: sets the trace mask to the eight bytes that follow the command. */
  private setTraceMask(chunk: Uint8Array): string {
    if (chunk.length < 12) return '';
    this.traceMask = new DataView(chunk.buffer, chunk.byteOffset).getBigInt64(4);
    return String(this.traceMask);
  }
}

function versionLine(): string {
  return `Zookeeper version: ${FULL_VERSION}\n`;
}

function serverLines(view: MemberView, context: WordContext): string {
  const readOnly = view.mode === 'read-only' ? 'READ-ONLY mode; serving only read-only clients\n' : '';
  return `${versionLine()}${readOnly}${statLines(view, context)}`;
}

function statLines(view: MemberView, context: WordContext): string {
  const { min, avg, max } = view.latencyMs;
  const sizes = context.quorum()?.leading?.proposalBytes;
  return [
    `Latency min/avg/max: ${Math.round(min)}/${javaDouble(avg)}/${Math.round(max)}`,
    `Received: ${view.received}`,
    `Sent: ${view.sent}`,
    `Connections: ${view.connections + view.secureConnections}`,
    `Outstanding: ${view.outstanding}`,
    `Zxid: ${hex64(view.zxid)}`,
    `Mode: ${view.mode}`,
    `Node count: ${view.nodeCount}`,
    ...(sizes === undefined ? [] : [`Proposal sizes last/min/max: ${sizes.last}/${sizes.min}/${sizes.max}`]),
    '',
  ].join('\n');
}

function connectionLines(member: MemberPort, asker: CommandSender, brief: boolean): string {
  return member
    .connectionViews()
    .map((connection) => {
      const asks = connection.address === asker.address && connection.port === asker.port;
      return `${connectionLine(connection, { brief, reading: !asks })}\n`;
    })
    .join('');
}

function configurationLines(context: WordContext): string {
  const { config } = context;
  const { member } = config;
  const { data, log } = context.directorySizes();
  return [
    `clientPort=${context.clientPort}`,
    `secureClientPort=${context.secureClientPort}`,
    `dataDir=${config.dataDir}/version-2`,
    `dataDirSize=${data}`,
    `dataLogDir=${config.dataLogDir}/version-2`,
    `dataLogSize=${log}`,
    `tickTime=${member.tickTimeMs}`,
    `maxClientCnxns=${config.maxClientCnxns}`,
    `minSessionTimeout=${member.minSessionTimeoutMs}`,
    `maxSessionTimeout=${member.maxSessionTimeoutMs}`,
    `clientPortListenBacklog=${config.listenBacklog}`,
    // A standalone server uses server id 1 in its session ids, but Apache prints 0 here.
    `serverId=${config.ensemble?.sid ?? 0}`,
    ...(config.ensemble === null ? [''] : ensembleLines(config.ensemble, context.quorum()?.configuration)),
  ].join('\n');
}

/** Returns the ensemble's lines of the `conf` answer. The membership comes last, without a final line break. */
function ensembleLines(
  { sid, membership, times }: EnsembleConfig,
  configuration: string | undefined,
): string[] {
  const own = membership.members.get(sid);
  return [
    `initLimit=${times.initLimitTicks}`,
    `syncLimit=${times.syncLimitTicks}`,
    'electionAlg=3',
    `electionPort=${own?.electionPort}`,
    `quorumPort=${own?.quorumPort}`,
    `peerType=${own?.role === 'observer' ? 1 : 0}`,
    `membership: \n${configuration ?? membershipText(membership)}`,
  ];
}

function monitorLines(view: MemberView, context: WordContext): string {
  const values = monitorValues(view, context.quorum(), context.metrics());
  return values.map(([name, value]) => `zk_${name}\t${value}\n`).join('');
}

/** Formats a heading with tab-indented lines below it. */
function block(head: string, lines: readonly string[]): string {
  return `${head}\n${lines.map((line) => `\t${line}\n`).join('')}`;
}
