import { randomInt } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import {
  applyTxn,
  DataTree,
  NO_LISTENER,
  nextZxid,
  type RecoveredState,
  SnapshotReader,
} from '@vivarium/engine';
import { hex64, OpCode, type SessionId, ZERO_ZXID, type Zxid } from '@vivarium/jute';
import type { AdminConfig } from '../config/admin-settings.ts';
import { storageFolders } from '../storage/data-directory.ts';
import { adoptRestored, discardRestored, storeRestored } from '../storage/restored-tree.ts';
import type { AdminContext } from './admin-commands.ts';
import { CommandRateLimit } from './rate-limit.ts';
import { type AdminError, withoutIdleLimit } from './snapshot-command.ts';

const SEED_LIMIT = 2 ** 31;
const ONLY_STANDALONE =
  'An ensemble member cannot be restored on its own: stop all members and start them from the same snapshot';

/** Handles the AdminServer's rate-limited `restore` command, which replaces the tree with an uploaded snapshot. */
export class RestoreCommand {
  private readonly config: AdminConfig;
  private readonly limit: CommandRateLimit;
  private isRunning = false;

  constructor(config: AdminConfig) {
    this.config = config;
    this.limit = new CommandRateLimit(config.limitIntervalMs);
  }

  /** Restores the uploaded snapshot. Resolves with its last zxid once the server serves the restored tree. */
  async answer(
    request: IncomingMessage,
    response: ServerResponse,
    context: AdminContext,
  ): Promise<Zxid | AdminError> {
    if (!this.config.restoreEnabled) return { status: 503, error: null };
    if (context.config.ensemble !== null) return { status: 503, error: ONLY_STANDALONE };
    if (this.isRunning || !this.limit.allows()) return { status: 429, error: null };
    this.isRunning = true;
    try {
      const { tree, sessions, lastZxid } = await readUpload(request);
      return await withoutIdleLimit(response, async () => {
        await replaceTree({ tree, sessions, lastZxid }, context);
        return lastZxid;
      });
    } catch (error) {
      context.logger.warn(`AdminServer restore request failed: ${(error as Error).message}`);
      return { status: 500, error: null };
    } finally {
      this.isRunning = false;
    }
  }
}

async function readUpload(request: IncomingMessage): Promise<RecoveredState> {
  const tree = new DataTree(randomInt(SEED_LIMIT));
  const reader = new SnapshotReader(tree);
  for await (const chunk of request as AsyncIterable<Buffer>)
    reader.push(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length));
  const { sessions, lastProcessedZxid } = reader.finish();
  const timeouts = new Map(sessions.map(({ sessionId, timeoutMs }) => [sessionId, timeoutMs]));
  return { tree, sessions: timeouts, lastZxid: lastProcessedZxid ?? newestIn(tree) };
}

/** Returns the highest mzxid or pzxid in the tree. Snapshots before 3.9 do not record their last zxid. */
function newestIn(tree: DataTree): Zxid {
  let newest: Zxid = ZERO_ZXID;
  for (const node of tree.subtree(tree.find('/')))
    newest = Math.max(newest, tree.mzxid(node), tree.pzxid(node)) as Zxid;
  return newest;
}

async function replaceTree(restored: RecoveredState, context: AdminContext): Promise<void> {
  const { config, logger, member, replaceMember } = context;
  const folders = storageFolders(config.dataDir, config.dataLogDir);
  /**
   * Returns the zxid for the restored tree. It must exceed the server's last `zxid`, because a client cannot connect to
   * a server that is behind the last zxid that the client has seen.
   */
  const after = (zxid: Zxid): Zxid => (restored.lastZxid > zxid ? restored.lastZxid : nextZxid(zxid));
  const known = new Set(member.sessionViews().map(({ id }) => id));
  try {
    await storeRestored(folders, withoutSessions(restored, known, after(member.view().zxid)));
    await replaceMember(async (lastZxid) => {
      const zxid = after(lastZxid);
      await adoptRestored(folders, zxid);
      logger.info(`restored a snapshot as zxid ${hex64(zxid)}`);
    });
  } finally {
    await discardRestored(folders);
  }
}

/**
 * Removes the server's current sessions (`known`) and their ephemeral nodes from the restored state. The clients of
 * these sessions have read the old tree, and only losing the session makes them read everything again. Also deletes
 * ephemeral nodes whose session does not exist.
 */
function withoutSessions(
  { tree, sessions, lastZxid }: RecoveredState,
  known: ReadonlySet<SessionId>,
  zxid: Zxid,
): RecoveredState {
  const retained = new Map([...sessions].filter(([id]) => !known.has(id)));
  for (const owner of [...tree.owners()]) {
    const sessionId = owner as SessionId;
    if (retained.has(sessionId)) continue;
    const header = { sessionId, cxid: 0, zxid, timeMs: Date.now(), type: OpCode.closeSession };
    applyTxn(tree, header, { type: OpCode.closeSession, paths2Delete: null }, NO_LISTENER);
  }
  return { tree, sessions: retained, lastZxid };
}
