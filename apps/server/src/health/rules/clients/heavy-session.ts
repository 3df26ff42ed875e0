import { bytes, dueIn, plain } from '@vivarium/base';
import { keeperReleaseOf } from '@vivarium/contract';
import { HOUR_MS } from '@vivarium/timeline';
import { memoized } from '../../../base/memoized.ts';
import { DEFAULT_MAX_BUFFER_BYTES } from '../../../source/ensemble/quorum/quorum-observer.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutClient, aboutZnode } from '../../engine/subjects.ts';
import { owners } from '../../facts/owners.ts';
import { processNames } from '../../facts/process-names.ts';
import { status } from '../../facts/status.ts';
import { shellLine } from '../shell-line.ts';
import { localize } from './localize.ts';

const NOW_MS = 48 * HOUR_MS;
/** Members read records of up to `jute.maxbuffer` plus an extra size, which by default is the same again. */
const FATAL_FACTOR = 2;
/** The common parent of each list of paths. The rule is applied far more often than `dump` is read. */
const parentOfAll = memoized(commonParent);

export const heavySession = defineRule({
  id: 'heavy-session',
  area: 'clients',
  level: 'soon',
  title: localize((t) => t.heavySession.title),
  when: 'one session’s ephemeral paths add up to this percentage of `jute.maxbuffer`',
  limit: 50,
  needs: { owners, status },
  uses: { processNames },
  check({ owners: { owners, limitBytes }, status: { members }, processNames: nameOf = () => null }, context) {
    const { limit: percent } = context;
    // The transaction that ends a session lists its paths from ZooKeeper 3.6 on.
    const isOld = members.every(({ version }) => /^3\.[0-5]\./.test(version ?? ''));
    if (isOld || keeperReleaseOf(members) !== null) return { isUnused: true };
    const limit = (limitBytes ?? DEFAULT_MAX_BUFFER_BYTES) + 1;
    const findings = owners.flatMap(
      ({ alias, address, ephemerals, pathBytes: size, growth }): FindingDraft[] => {
        if (100 * size < percent * limit) return [];
        const path = parentOfAll(ephemerals);
        const { subject } = address === null ? aboutZnode(path) : aboutClient(address);
        const host = address === null ? null : subject.name;
        const due = dueIn(FATAL_FACTOR * limit - size, growth, context.nowMs);
        const facts = {
          host,
          process: nameOf(alias),
          alias,
          path,
          size,
          limit,
          n: ephemerals.length,
          isAssumed: limitBytes === null,
        };
        return [
          {
            subject,
            key: alias,
            link: { page: 'sessions', search: { id: alias } },
            level:
              size >= limit || (due.dueMs ?? Number.POSITIVE_INFINITY) - context.nowMs <= NOW_MS
                ? 'now'
                : 'soon',
            value: Math.round((100 * size) / limit),
            texts: localize((t) => t.heavySession.found(facts)),
            ...shellLine('getAllChildrenNumber', path),
            ...due,
          },
        ];
      },
    );
    return {
      findings,
      summary: plain(bytes(owners.reduce((most, each) => Math.max(most, each.pathBytes), 0))),
      summaryLimit: plain(bytes(Math.round((percent * limit) / 100))),
    };
  },
});

function commonParent(paths: readonly string[]): string {
  let parent = paths[0] ?? '';
  for (const path of paths)
    while (parent !== '' && !path.startsWith(`${parent}/`))
      parent = parent.slice(0, Math.max(0, parent.lastIndexOf('/')));
  return parent || '/';
}
