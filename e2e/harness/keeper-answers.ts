import type { Keeper } from './keeper.ts';

/** ClickHouse Keeper's reply to a four-letter command while it does not serve. It has no trailing newline. */
export const NOT_ACTIVE = 'This instance is not currently serving requests';
const REVISION = '0a9d2b3c4e5f60718293a4b5c6d7e8f901234567';

/**
 * Answers a four-letter command in Keeper's format, based on the reply of the ZooKeeper server behind the mock. Source:
 * ClickHouse, src/Coordination/FourLetterCommand.cpp.
 */
export async function keeperAnswer(
  keeper: Keeper,
  word: string,
  ask: (word: string) => Promise<string>,
): Promise<string> {
  const version = `v${keeper.release}-${REVISION}`;
  switch (word) {
    case 'ruok':
      return 'imok';
    case 'isro':
      return keeper.role === 'observer' ? 'ro' : 'rw';
    case 'ftfl':
      return [...keeper.features].map(([name, isOn]) => `${name}\t${Number(isOn)}\n`).join('');
    case 'srvr':
      return srvr(keeper, version, await ask('srvr'));
    case 'mntr':
      return mntr(keeper, version, await ask('mntr'));
    case 'conf':
      return `server_id=${keeper.id}\nenable_ipv6=true\ntcp_port=${keeper.port}\nfour_letter_word_allow_list=${keeper.allowed.join()}\nsession_timeout_ms=30000\n`;
    case 'cons':
      return cons(keeper);
    case 'dump':
      return dump(await ask('dump'));
    case 'wchc':
      return (await ask('wchc')).trimEnd().replace(/0x[0-9a-f]+/g, padded);
    case 'wchs':
      return ask('wchs');
    default:
      return '';
  }
}

function figureIn(text: string, name: string): string {
  return new RegExp(`^${name}(?:: |\\t)(.*)$`, 'm').exec(text)?.[1] ?? '0';
}

function srvr({ clients, mode, release, idleZxids }: Keeper, version: string, told: string): string {
  const zxid = Number(figureIn(told, 'Zxid')) + idleZxids;
  const isOld = Number.parseFloat(release) < 23.7;
  return [
    `ClickHouse Keeper version: ${version}`,
    'Latency min/avg/max: 0/0/3',
    `Received: ${figureIn(told, 'Received')}`,
    `Sent${isOld ? ' ' : ''}: ${figureIn(told, 'Sent')}`,
    `Connections: ${clients.length}`,
    'Outstanding: 0',
    // `formatZxid` strips all leading zeros, so zxid 0 is `0x`.
    `Zxid: ${isOld ? zxid : `0x${zxid === 0 ? '' : zxid.toString(16)}`}`,
    `Mode: ${mode}`,
    `Node count: ${figureIn(told, 'Node count')}`,
    '',
  ].join('\n');
}

function mntr({ clients, mode }: Keeper, version: string, told: string): string {
  const same = ['packets_received', 'packets_sent', 'znode_count', 'watch_count', 'ephemerals_count'];
  return [
    `zk_version\t${version}`,
    'zk_avg_latency\t0',
    'zk_max_latency\t3',
    'zk_min_latency\t0',
    `zk_num_alive_connections\t${clients.length}`,
    'zk_outstanding_requests\t0',
    `zk_server_state\t${mode}`,
    ...same.map((name) => `zk_${name}\t${figureIn(told, `zk_${name}`)}`),
    'zk_key_arena_size\t4096',
    '',
  ].join('\n');
}

function cons({ clients }: Keeper): string {
  const lines = clients.map((client) => {
    const { address, received, sent, session, lastOp, establishedMs, timeoutMs } = client;
    const of = `recved=${received},sent=${sent},sid=${padded(`0x${session?.toString(16)}`)}`;
    return ` ${address}(${of},lop=${lastOp},est=${establishedMs},to=${timeoutMs},lzxid=0xffffffffffffffff,lresp=0,llat=0,minlat=0,avglat=0,maxlat=0)\n`;
  });
  // The list includes the connection that sent the command.
  const asking = ` 127.0.0.1:1(recved=0,sent=0,sid=0xffffffffffffffff,lop=NA,est=${Date.now()},to=0,lzxid=0xffffffffffffffff)\n`;
  return asking + lines.join('');
}

function dump(told: string): string {
  const [sessions = '', rest = ''] = told.split('ephemeral nodes dump:');
  const ids = [...sessions.matchAll(/^\t(0x[0-9a-f]+)$/gm)].map(([, id]) => padded(id as string));
  const owned = rest.split('Connections dump:', 1)[0]?.split('\n').slice(2) ?? [];
  const owners = owned.filter((line) => line.endsWith(':') && !line.startsWith('\t')).length;
  return [
    `Sessions dump (${ids.length}):`,
    ...ids,
    `Sessions with Ephemerals (${owners}):`,
    ...owned.map((line) =>
      line.startsWith('\t') ? line : line.replace(/^(0x[0-9a-f]+):$/, (_, id) => padded(id)),
    ),
  ].join('\n');
}

function padded(id: string): string {
  return `0x${id.slice(2).padStart(16, '0')}`;
}
