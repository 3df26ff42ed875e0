import {
  changeProblem,
  checkedAtMsOf,
  leadsTo,
  planRetention,
  type Span,
  type StoredBackup,
  startOf,
  stateOf,
  treeChangesOf,
} from '@vivarium/backups';
import type { BackupRetention, BackupView } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';

const SERVERS = { apache: 'Apache ZooKeeper', keeper: 'ClickHouse Keeper', vivarium: 'Vivarium' } as const;

/**
 * @param backups of one ensemble, newest first
 * @param spans theirs; without them, the views say nothing about transactions
 */
export function viewsOf(
  backups: readonly StoredBackup[],
  keep: BackupRetention | null,
  nowMs: number,
  spans: readonly Span[] = [],
): BackupView[] {
  const changes = treeChangesOf(backups);
  return [...planRetention(backups, keep, nowMs)].map(([backup, retained]) => {
    const { id, atMs, zxid, isExact, source, trigger, loaded, applications, server, encryption } =
      backup.manifest;
    const state = stateOf(backup);
    const change = changes.get(backup);
    return {
      ...{ id, atMs, zxid, isExact, source, trigger },
      bytes: backup.storedBytes ?? 0,
      znodes: loaded?.znodes ?? null,
      ...state,
      verifiedAtMs: state.state === 'damaged' ? null : (backup.loadedAtMs ?? loaded?.atMs ?? null),
      ...(state.state === 'damaged' ? {} : { checkedAtMs: checkedAtMsOf(backup) }),
      isEncrypted: encryption !== undefined,
      ...(encryption && { recipients: encryption.recipients }),
      ...transactionsOf(id, spans),
      ...(server && { server: `${SERVERS[server.kind]} ${server.version ?? ''}`.trim() }),
      ...(change && {
        treeChange: {
          kind: change.kind,
          lastGoodId: change.lastGood?.manifest.id ?? null,
          problem: changeProblem(change),
        },
      }),
      isPinned: backup.isPinned,
      ...retained,
      applications,
    };
  });
}

function transactionsOf(id: string, spans: readonly Span[]): Pick<BackupView, 'transactions'> {
  const index = spans.findIndex(({ backup }) => backup.manifest.id === id);
  const span = spans[index];
  if (span === undefined) return {};
  const { from, until, pieces, completeMs, problem } = span;
  if (pieces.length === 0 && completeMs === from.timeMs && problem === null) return {};
  const next = spans.slice(0, index).findLast(({ backup }) => startOf(backup) !== null);
  const isContinued = next !== undefined && leadsTo(span, next);
  return {
    transactions: {
      untilZxid: hex64(until.zxid),
      untilMs: until.timeMs,
      completeUntilMs: isContinued ? Math.max(completeMs, next.from.timeMs) : completeMs,
      hasGap: problem !== null || (next !== undefined && !isContinued),
      problem,
    },
  };
}
