import { keeperReleaseOf, LARGE_ZNODE_SHARE, type RecipeView, type SessionList } from '@vivarium/contract';
import type { ApplicationRegistry } from '../../features/applications/application-registry.ts';
import type { DemoRunner } from '../../features/demo/demo-runner.ts';
import type { RecipeRegistry } from '../../features/recipes/recipe-registry.ts';
import type { SessionRegistry } from '../../features/sessions/session-registry.ts';
import { DEFAULT_MAX_BUFFER_BYTES } from '../../source/ensemble/quorum-observer.ts';
import type { LiveSource } from '../../source/source.ts';
import type { Hub } from '../../stream/hub.ts';
import { LimitedSample } from '../../tree/tree-sample.ts';
import { Attention } from './attention.ts';
import { clickhouseQueueCheck } from './clickhouse-queues.ts';
import { growingQueueCheck } from './growing-queues.ts';
import { hostConnectionCheck } from './host-connections.ts';
import { kafkaIsrCheck } from './kafka-isr.ts';
import { largeZnodeCheck } from './large-znodes.ts';
import { longLockCheck } from './long-locks.ts';
import { memberCheck } from './members.ts';
import { silentSessionCheck } from './silent-sessions.ts';
import { surveyCheck } from './survey-check.ts';

/**
 * Maximum number of reads each time a health check runs. `FREE_READS` applies to reads from the local copy of the tree,
 * and `ASKED_READS` to requests to the ensemble.
 */
const FREE_READS = 50_000;
const ASKED_READS = 200;
/** Time for which the session list is cached and shared between checks, ms. */
const SESSIONS_KEPT_MS = 2_000;

export interface AttentionDeps {
  readonly hub: Hub;
  readonly source: LiveSource;
  readonly applications: ApplicationRegistry;
  readonly recipes: RecipeRegistry;
  readonly sessions: SessionRegistry;
  readonly demo: DemoRunner;
}

/** Creates all checks and starts them. */
export function openAttention(deps: AttentionDeps): Attention {
  const { hub, applications, recipes, demo } = deps;
  const { tree, status, transactions, writer } = deps.source;
  const { viewModel, isFreeToAsk } = status;
  const sessions = keptFor(SESSIONS_KEPT_MS, () => deps.sessions.list(false));
  const isFree = (): boolean => transactions.replica() !== null;
  const reads = {
    applications: async () => (await applications.list()).applications,
    sample: () => new LimitedSample(tree, isFree() ? FREE_READS : ASKED_READS),
    isFree,
  };
  const { maxBufferBytes } = transactions;
  const survey = recipes.survey(LARGE_ZNODE_SHARE * (maxBufferBytes ?? DEFAULT_MAX_BUFFER_BYTES));
  const surveying = surveyCheck((nowMs) => {
    if (isFree()) return null;
    // `client()` throws if there is no connection. Fail here, because after a failure in `survey.read` the tree would
    // not be searched again for ten minutes.
    writer.client();
    return survey.read(nowMs, ASKED_READS);
  });
  const found = () => surveying.findings(hub.nowMs);
  const surveyedSizes = { ready: async () => undefined, large: () => found().large };
  const sizes = () => (isFree() ? transactions.counts : surveyedSizes);
  // ClickHouse Keeper has no `jute.maxbuffer`.
  const hasSizeLimit = (): boolean => keeperReleaseOf(viewModel.current.members) === null;
  // Skip lock and queue checks while the demo is paused, because its clients then keep their locks on purpose.
  const running = <T extends { readonly path: string }>(surveyed: readonly T[]): (RecipeView | T)[] => {
    if (demo.view().isPaused) return [];
    const followed = recipes.latestBelow('/');
    return [...followed, ...surveyed.filter(({ path }) => !followed.some((each) => each.path === path))];
  };
  return new Attention(hub, [
    memberCheck(viewModel),
    silentSessionCheck({
      sessions,
      clients: async () => (await reads.applications()).flatMap(({ clients }) => clients),
      isFreeToAsk,
    }),
    clickhouseQueueCheck(reads),
    kafkaIsrCheck(reads),
    surveying,
    longLockCheck(() => running(found().locks)),
    growingQueueCheck(() => running(found().queues)),
    hostConnectionCheck({ sessions, nameOf: viewModel.nameOf }),
    largeZnodeCheck(() => (hasSizeLimit() ? sizes() : null), maxBufferBytes),
  ]);
}

function keptFor(ms: number, read: () => Promise<SessionList>): () => Promise<SessionList> {
  let kept: { readonly atMs: number; readonly list: Promise<SessionList> } | null = null;
  return () => {
    if (kept === null || performance.now() - kept.atMs > ms) kept = { atMs: performance.now(), list: read() };
    return kept.list;
  };
}
