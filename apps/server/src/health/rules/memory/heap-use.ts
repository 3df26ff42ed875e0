import { hostOf } from '@vivarium/contract';
import { DAY_MS } from '@vivarium/timeline';
import type { ConnectionLine } from '../../../source/four-letter/parse-cons.ts';
import { HEAP_FLAGS } from '../../engine/diagnostic-command.ts';
import { measured } from '../../engine/measured.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import { cons, envi } from '../../facts/commands.ts';
import { heapsOf } from '../../facts/heaps.ts';
import { counterIncrease, type MemberAnswer } from '../../facts/member-history.ts';
import { type Metrics, metric, mntr } from '../../facts/mntr.ts';
import { localize } from './localize.ts';

/** Estimated heap for a watch with its path. */
const WATCH_BYTES = 250;
/** Share of the heap from which watches are reported if they grow, or if the heap is fuller than the limit. */
const WATCHES_PERCENT = 20;
/** From this share on, the collector has too little room, whatever fills the heap. */
const FULL_PERCENT = 80;
const WINDOW_MS = 120_000;
const DUE_WITHIN_MS = DAY_MS;
/** The abbreviations in `cons` of the requests that can set a watch. */
const WATCHING = /^(?:EXIS|GETD|GETC|ADDW)/i;

export const heapUse = defineRule({
  id: 'heap-use',
  area: 'data',
  level: 'soon',
  title: localize((t) => t.title),
  when: 'the tree and watches use an estimated 80% of a member’s heap; or watches use 20%, and either they are growing or the total exceeds the limit',
  limit: 50,
  command: HEAP_FLAGS,
  needs: { envi, mntr },
  uses: { cons },
  check({ envi, mntr, cons }, context) {
    const { limit } = context;
    const { heaps, gaps, isUnused } = heapsOf(envi, mntr);
    const findings: FindingDraft[] = [];
    let most = 0;
    for (const { member, environment, answer, heap, znodes, treeBytes } of heaps) {
      const watches = metric(answer.value, 'watch_count') ?? 0;
      // WatchManagerOptimized needs far less, so the estimate must not exceed what the JVM really uses.
      const restBytes = Math.max(0, (usedBytes(environment) ?? Infinity) - treeBytes);
      const parts = { znodes, watches, treeBytes, watchBytes: Math.min(WATCH_BYTES * watches, restBytes) };
      const total = treeBytes + parts.watchBytes;
      const percent = Math.round((100 * total) / heap);
      most = Math.max(most, percent);
      const isOfWatches = (100 * parts.watchBytes) / heap >= WATCHES_PERCENT;
      const perSecond = isOfWatches ? steadyGrowth(answer) : null;
      const leftMs =
        perSecond === null ? Infinity : (1_000 * Math.max(0, heap - total)) / (perSecond * WATCH_BYTES);
      const isUrgent = percent >= FULL_PERCENT || leftMs < DUE_WITHIN_MS;
      if (!isUrgent && !(isOfWatches && percent > limit)) continue;
      const host =
        perSecond === null
          ? null
          : setterOf(
              perSecond,
              cons?.find((each) => each.member.id === member.id),
            );
      findings.push({
        ...aboutMember(member),
        value: percent,
        level: isUrgent ? 'soon' : 'advice',
        ...(leftMs < DUE_WITHIN_MS && { dueMs: Math.round(context.nowMs + leftMs) }),
        texts: localize((t) =>
          t.found({ ...parts, name: member.name, percent, heap, isOfWatches, perSecond, host }),
        ),
      });
    }
    return { findings, gaps, isUnused, ...measured(most, limit, '%') };
  },
});

/** Returns the heap in use, garbage included, from the answer to `envi`. */
function usedBytes(environment: ReadonlyMap<string, string>): number | null {
  const [total = Number.NaN, free = Number.NaN] = ['total', 'free'].map((name) =>
    Number.parseInt(environment.get(`jvm.memory.${name}`) ?? environment.get(`os.memory.${name}`) ?? '', 10),
  );
  return Number.isNaN(total - free) ? null : (total - free) * 2 ** 20;
}

/** Returns the watches that are added each second; null unless their number rose between all recent answers. */
function steadyGrowth(answer: MemberAnswer<Metrics>): number | null {
  const watches = (metrics: Metrics): number | null => metric(metrics, 'watch_count');
  const counts = answer.history.map(({ value }) => watches(value) ?? 0);
  const risen = counterIncrease(answer, watches, WINDOW_MS);
  const isSteady =
    counts.length > 2 && counts.every((each, index) => index === 0 || each > (counts[index - 1] ?? 0));
  return risen === null || !isSteady ? null : (1_000 * risen.by) / risen.spanMs;
}

/** Each watch needs a read. Returns the host of the only connection that reads enough to explain half of the growth. */
function setterOf(
  perSecond: number,
  connections: MemberAnswer<readonly ConnectionLine[]> | undefined,
): string | null {
  if (connections === undefined) return null;
  const earlier = connections.history[0] ?? connections;
  const before = new Map(earlier.value.map(({ session, received }) => [session, received]));
  const needed = (perSecond * (connections.atMs - earlier.atMs)) / 2_000;
  const busy = connections.value.filter(
    ({ session, received }) => needed > 0 && (received ?? 0) - (before.get(session) ?? Infinity) >= needed,
  );
  const [only, ...others] = busy;
  return only !== undefined && others.length === 0 && WATCHING.test(only.lastOp ?? '')
    ? hostOf(only.address)
    : null;
}
