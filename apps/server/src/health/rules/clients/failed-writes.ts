import { keeperReleaseOf } from '@vivarium/contract';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutClient, aboutEnsemble } from '../../engine/subjects.ts';
import type { MemberAnswer } from '../../facts/member-history.ts';
import { type Metrics, metric, mntr, summary } from '../../facts/mntr.ts';
import { processNames } from '../../facts/process-names.ts';
import { notReported, status } from '../../facts/status.ts';
import { traffic } from '../../facts/traffic.ts';
import {
  byHost,
  namesOfClients,
  pathRates,
  processesOf,
  STORM_MS,
  shareOf,
  windowStart,
} from './busy-hosts.ts';
import { say } from './say.ts';

/** `cons` prints this as the last operation after a failed write. */
const FAILED = /^NA$/;

export const failedWrites = defineRule({
  id: 'failed-writes',
  level: 'soon',
  title: say((t) => t.failedWrites.title),
  when: 'more writes fail in a second than the limit, and they are most writes of a client or of the ensemble',
  limit: 10,
  hasSpikes: true,
  holdMs: STORM_MS,
  command: 'echo cons | nc HOST PORT',
  needs: { status },
  uses: { traffic, mntr, processNames },
  check({ status: { members }, traffic: clients, mntr = [], processNames: nameOf }, { limit, gapsOf }) {
    if (keeperReleaseOf(members) !== null) return { gaps: notReported('lop=NA', members) };
    const writes = failedShare(mntr);
    const failed = writes !== null && writes.failed >= Math.max(limit, writes.all / 2) ? writes.failed : null;
    const hosts = byHost(
      (clients ?? []).filter((each) => (each.perSecond ?? 0) >= 1 && shareOf(each, FAILED) > 0.6),
    );
    const certain = hosts.filter(({ perSecond }) => perSecond >= limit);
    // A failed multi, or a read after each failure, leaves no `NA`. Then only a client that is busy enough can be it.
    const able = byHost(
      (clients ?? []).filter(({ perSecond }) => (perSecond ?? 0) >= 0.7 * (failed ?? Infinity)),
    );
    const culprits = certain.length > 0 ? certain : able.length === 1 ? able : [];
    const link = { page: 'load', search: {} };
    const found = culprits.map(({ host, perSecond, clients }): FindingDraft => {
      const words = say((t) =>
        t.failedWrites.found({
          host,
          processes: namesOfClients(clients, nameOf),
          perSecond,
          failed,
          isCertain: certain.length > 0,
        }),
      );
      return {
        ...aboutClient(host),
        link,
        value: Math.round(failed ?? perSecond),
        words,
        ...processesOf(clients),
      };
    });
    if (found.length === 0 && failed !== null) {
      const words = say((t) => t.failedWrites.unnamed(failed));
      found.push({
        ...aboutEnsemble(members),
        link,
        value: Math.round(failed),
        words,
      });
    }
    return { found, gaps: gapsOf(traffic) };
  },
});

/**
 * Estimates the writes a second, and how many of them fail. A member times all writes of its own clients, but counts
 * only successful ones by path, and those of the whole ensemble. Null unless all members count both.
 */
function failedShare(answers: readonly MemberAnswer<Metrics>[]): { all: number; failed: number } | null {
  let all = 0;
  let succeeded = 0;
  for (const answer of answers) {
    const paths = pathRates(answer);
    if (paths === null) return null;
    const from = windowStart(answer);
    const rate = (read: (of: Metrics) => number | null): number =>
      (1_000 * ((read(answer.value) ?? 0) - (read(from.value) ?? 0))) / (answer.atMs - from.atMs);
    // Opening and closing a session are writes without a path.
    const sessions = 2 * rate((of) => metric(of, 'connection_request_count'));
    all += Math.max(0, rate((of) => summary(of, 'updatelatency', 'count')) - sessions);
    succeeded = Math.max(
      succeeded,
      [...paths.values()].reduce((sum, { writes }) => sum + writes, 0),
    );
  }
  return { all, failed: all - succeeded };
}
