import { handOver, type Reconfiguration, ZooKeeperError } from '@vivarium/client';
import { ErrorCode } from '@vivarium/jute';
import { type Command, type CommandCall, flag, valued } from '../command.ts';
import { dataText } from '../data-text.ts';
import { asShellError } from '../failure.ts';
import { printStat, statJson } from '../print-stat.ts';
import { ShellError } from '../shell-error.ts';

const STATS = flag('s', 'stats');

const config: Command = {
  name: 'config',
  usage: '[-c] [-w] [-s]',
  right: 'view',
  syntax: { options: [STATS, flag('w', 'watch'), flag('c', 'client connection string')] },
  leastWords: 1,
  async run(call) {
    const { data, stat } = await call.zk.getConfig({ ...call.request, ...call.watch('data') });
    const text = dataText(data);
    call.world.out(call.has('c') ? clientAddresses(text) : text);
    if (call.has('s')) printStat(call.world, stat);
    return { config: text, stat: statJson(stat) };
  },
};

/** Returns the configuration's version, then the client address (`host:port`) of every server that has one. */
function clientAddresses(config: string): string {
  const lines = config.split(/\r?\n/).map((line) => line.trim());
  const version = lines.find((line) => line.startsWith('version='))?.slice('version='.length) ?? '';
  const addresses = lines
    .filter((line) => line.startsWith('server.'))
    .map((line) => line.split(';')[1] ?? '')
    .map((address) => (/^\d+$/.test(address) ? `0.0.0.0:${address}` : address));
  return `${version} ${addresses.join(',')}`;
}

const reconfig: Command = {
  name: 'reconfig',
  usage:
    '[-s] [-v version] [[-file path] | [-members serverID=host:port1:port2;port3[,...]*]] | ' +
    '[-add serverId=host:port1:port2;port3[,...]]* [-remove serverId[,...]*]',
  right: 'operate',
  syntax: {
    options: [
      STATS,
      valued('v', 'required current config version'),
      valued('file', 'path of config file to parse for membership'),
      valued('members', 'comma-separated list of config strings for non-incremental reconfig'),
      valued('add', 'comma-separated list of config strings for new servers'),
      valued('remove', 'comma-separated list of server IDs to remove'),
    ],
  },
  leastWords: 1,
  async run(call) {
    const change = await changeOf(call);
    const { data, stat } = await call.zk.reconfigure(change, call.request).catch((error: unknown) => {
      throw asShellError(error, '');
    });
    call.world.out(`Committed new configuration:\n${dataText(data)}`);
    if (call.has('s')) printStat(call.world, stat);
    return { config: dataText(data), stat: statJson(stat) };
  },
};

/**
 * Reads the options of `reconfig`.
 *
 * @throws ShellError for options that exclude each other
 */
async function changeOf(call: CommandCall): Promise<Reconfiguration> {
  const whole = call.has('file') || call.has('members');
  const step = call.has('add') || call.has('remove');
  if (!whole && !step) throw new ShellError(`reconfig ${reconfig.usage}`);
  const version = call.value('v');
  if (call.has('v') && !/^[+-]?[0-9a-fA-F]{1,16}$/.test(version)) {
    throw new ShellError('-v must be followed by a long (configuration version)');
  }
  if (whole && step) {
    throw new ShellError(
      "Can't use -file or -members together with -add or -remove (mixing incremental and non-incremental modes " +
        'is not allowed)',
    );
  }
  if (call.has('file') && call.has('members')) {
    throw new ShellError("Can't use -file and -members together (conflicting non-incremental modes)");
  }
  return {
    ...(call.has('v') ? { fromConfig: Number.parseInt(version, 16) } : {}),
    ...(call.has('add') ? { joining: call.value('add').toLowerCase() } : {}),
    ...(call.has('remove') ? { leaving: call.value('remove').toLowerCase() } : {}),
    ...(call.has('members') ? { members: call.value('members').toLowerCase() } : {}),
    ...(call.has('file') ? { members: await membersIn(call, call.value('file')) } : {}),
  };
}

/** Returns the lines of a configuration file that define the ensemble's members. */
async function membersIn({ world }: CommandCall, path: string): Promise<string> {
  if (world.readTextFile === null) throw new ShellError('Files are not available here: use -members');
  let text: string;
  try {
    text = await world.readTextFile(path);
  } catch (error) {
    throw new ShellError(`Error processing ${path}: ${(error as Error).message}`);
  }
  const lines = text.split(/\r?\n/).map((line) => line.trim());
  const members = lines.filter((line) => /^(server|group|weight)\./.test(line));
  if (members.length === 0) throw new ShellError(`Error processing ${path}: it lists no servers`);
  return members.join('\n');
}

const SERVER_ID = /^\d{1,15}$/;
/**
 * Error codes with which a server refuses a leadership handover that it does not support. Neither Apache's leaders nor
 * standalone servers support handovers.
 */
const NOT_ASKABLE: ReadonlySet<number> = new Set([
  ErrorCode.badArguments,
  ErrorCode.reconfigDisabled,
  ErrorCode.unimplemented,
]);

const handover: Command = {
  name: 'handover',
  usage: '[serverId]',
  right: 'operate',
  isOurs: true,
  syntax: { options: [] },
  leastWords: 1,
  async run(call) {
    const to = call.words[1];
    if (to !== undefined && !SERVER_ID.test(to)) throw new ShellError(`handover ${handover.usage}`);
    const { isDone, gapMs } = await handOver(call.zk, to === undefined ? null : Number(to)).catch(
      (error: unknown) => {
        throw refusalOf(error, to);
      },
    );
    if (!isDone) throw new ShellError('The leader did not change: no other voter took over in time');
    const ms = Math.ceil(gapMs);
    call.world.out(`Leadership was transferred. The longest gap between acknowledged writes was ${ms} ms.`);
    return { gapMs: ms };
  },
};

function refusalOf(error: unknown, to: string | undefined): unknown {
  if (!(error instanceof ZooKeeperError)) return error;
  if (NOT_ASKABLE.has(error.code))
    return new ShellError(
      'Only members running Vivarium can transfer leadership. Stop the leader instead, and the other members will elect a new one',
    );
  if (error.code !== ErrorCode.newConfigNoQuorum) return asShellError(error, '/zookeeper/config');
  return new ShellError(
    to === undefined
      ? 'No other voter is in sync'
      : `Server ${to} cannot take over: choose another voter that is in sync and runs Vivarium`,
  );
}

export const ENSEMBLE_COMMANDS: readonly Command[] = [config, reconfig, handover];
