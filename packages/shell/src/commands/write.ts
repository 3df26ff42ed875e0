import { type CreateModeName, ZooKeeperError } from '@vivarium/client';
import { type Acl, ErrorCode } from '@vivarium/jute';
import { parseAcl } from '../acl-text.ts';
import { checkPath } from '../check-path.ts';
import { type Command, type CommandCall, flag, readInt32, readLong, valued } from '../command.ts';
import { fromBase64 } from '../data-text.ts';
import { keeperMessage } from '../failure.ts';
import { linkTo } from '../line.ts';
import type { ParsedOptions } from '../options.ts';
import { printStat, statJson } from '../print-stat.ts';
import { ShellError } from '../shell-error.ts';

const STATS = flag('s', 'stats');
const VERSION = valued('v', 'version');
const TTL_MAX_MS = 1_099_511_627_775;
const BATCH = 1000;

const create: Command = {
  name: 'create',
  usage: '[-s] [-e] [-c] [-t ttl] path [data] [acl]',
  right: 'edit',
  syntax: {
    options: [flag('e', 'ephemeral'), flag('s', 'sequential'), flag('c', 'container'), valued('t', 'ttl')],
  },
  leastWords: 2,
  async run(call) {
    const { mode, ttlMs } = kindOf(call);
    const { input } = call.world;
    const [, path = '', ...rest] = call.words;
    const data = input ?? rest.shift();
    const [aclText] = rest;
    const acl = aclText === undefined ? null : parseAcl(aclText, call.world.fail);
    checkPath(path, call.has('s'));
    if (acl?.length === 0) {
      call.world.err('KeeperErrorCode = InvalidACL');
      throw emptyAcl();
    }
    const options = {
      mode,
      ...(ttlMs === null ? {} : { ttlMs }),
      ...(acl === null ? {} : { acl }),
    };
    try {
      const made = await call.writer.create(path, data === undefined ? null : Buffer.from(data), options);
      call.world.err('Created ', linkTo(made.path));
      return { path: made.path, stat: statJson(made.stat) };
    } catch (error) {
      explainError(call, error);
      throw error;
    }
  },
};

/**
 * Returns the mode and TTL that the options ask for.
 *
 * @throws ShellError for options that exclude each other
 */
function kindOf(call: CommandCall): { readonly mode: CreateModeName; readonly ttlMs: number | null } {
  const [e, s, c, t] = ['e', 's', 'c', 't'].map((letter) => call.has(letter));
  if (c && (e || s)) {
    throw new ShellError(
      '-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.',
    );
  }
  const ttlMs = t ? readLong(call.value('t'), '-t argument must be a long value') : null;
  if (t && e) throw new ShellError('TTLs cannot be used with Ephemeral znodes');
  if (t && c) throw new ShellError('TTLs cannot be used with Container znodes');
  if (ttlMs !== null && (ttlMs <= 0 || ttlMs > TTL_MAX_MS)) {
    throw new ShellError(`ttl must be positive and cannot be larger than: ${TTL_MAX_MS}`);
  }
  if (ttlMs !== null) return { mode: s ? 'persistentSequentialWithTTL' : 'persistentWithTTL', ttlMs };
  if (e) return { mode: s ? 'ephemeralSequential' : 'ephemeral', ttlMs };
  if (c) return { mode: 'container', ttlMs };
  return { mode: s ? 'persistentSequential' : 'persistent', ttlMs };
}

/** Apache's client rejects an ACL without entries before sending it. */
const emptyAcl = (): ShellError => new ShellError('Acl is not valid : null', { code: 'INVALIDACL' });

/** Prints the extra line that zkCli.sh prints for an invalid ACL or an ephemeral node on a local session. */
function explainError(call: CommandCall, error: unknown): void {
  if (!(error instanceof ZooKeeperError)) return;
  if (error.code === ErrorCode.invalidACL) call.world.err(keeperMessage(error));
  if (error.code === ErrorCode.ephemeralOnLocalSession) {
    call.world.err('Unable to create ephemeral node on a local session');
  }
}

const dataToSet = ({ given, words }: ParsedOptions): Buffer =>
  given.has('b') ? fromBase64(words[2]!) : Buffer.from(words[2]!);

const set: Command = {
  name: 'set',
  usage: 'path data [-s] [-v version] [-b]',
  right: 'edit',
  syntax: { options: [STATS, VERSION, flag('b', 'base64')] },
  leastWords: 3,
  data: dataToSet,
  async run(call) {
    const version = call.version();
    const path = call.path();
    const { input } = call.world;
    if (input !== undefined && (call.words.length > 2 || call.has('b')))
      throw new ShellError('set: a data argument and -b cannot be combined with --input');
    const stat = await call.writer.setData(path, input ?? dataToSet(call), version);
    if (call.has('s')) printStat(call.world, stat);
    return { path, stat: statJson(stat) };
  },
};

const del: Command = {
  name: 'delete',
  usage: '[-v version] path',
  right: 'edit',
  syntax: { options: [VERSION] },
  leastWords: 2,
  async run(call) {
    if (call.words.length > 2) {
      call.world.err(
        "'delete path [version]' has been deprecated. Please use 'delete [-v version] path' instead.",
      );
    }
    const version = call.version();
    const path = call.path();
    await call.writer.delete(path, version);
    return { path };
  },
};

const deleteall: Command = {
  name: 'deleteall',
  usage: 'path [-b batch size]',
  right: 'edit',
  syntax: { options: [valued('b', 'batch size')] },
  leastWords: 2,
  async run(call) {
    const batch = call.has('b') ? readInt32(call.value('b'), '-b') : BATCH;
    const path = call.path();
    const deleted = await call.writer.deleteAll(path, batch);
    if (!deleted) call.world.fail('Failed to delete some node(s) in the subtree!');
    return { path, deleted };
  },
};

const setAcl: Command = {
  name: 'setAcl',
  usage: '[-s] [-v version] [-R] path acl',
  right: 'edit',
  syntax: { options: [STATS, VERSION, flag('R', 'recursive')] },
  leastWords: 3,
  async run(call) {
    const acl = parseAcl(call.words[2]!, call.world.fail);
    const version = call.version();
    const path = call.path();
    if (acl.length === 0) throw emptyAcl();
    if (call.has('R')) return setAclBelow(call, path, acl);
    const stat = await call.writer.setAcl(path, acl, version);
    if (call.has('s')) printStat(call.world, stat);
    return { path, stat: statJson(stat) };
  },
};

/** Sets the ACL of `root` and all nodes below it. If that fails for a node, prints the error and continues. */
async function setAclBelow(call: CommandCall, root: string, acl: readonly Acl[]) {
  const refused: string[] = [];
  const count = await call.writer.setAclBelow(root, acl, call.version(), (error, path) => {
    call.world.fail(keeperMessage(error), { code: error.codeName, stream: 'out' });
    refused.push(path);
  });
  return { path: root, count, refused };
}

/** Commands that change znodes. */
export const WRITE_COMMANDS: readonly Command[] = [create, set, del, deleteall, setAcl];
