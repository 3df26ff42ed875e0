import { keeperReleaseOf } from '@vivarium/contract';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutClient, aboutEnsemble } from '../../engine/subjects.ts';
import { emptyTxns, ORDINARY_PER_CONNECTION } from '../../facts/empty-txns.ts';
import { mntr } from '../../facts/mntr.ts';
import { processNames } from '../../facts/process-names.ts';
import { notReported, statusWithCounters } from '../../facts/status.ts';
import { traffic } from '../../facts/traffic.ts';
import { writeErrors } from '../../facts/write-errors.ts';
import { writeRate } from '../../facts/write-rate.ts';
import { byHost, closedConnections, namesOfClients, processesOf, STORM_MS, shareOf } from './busy-hosts.ts';
import { localize } from './localize.ts';
import { originOf, serviceCopies } from './service-copies.ts';
import { canBeFailing, writeFailures } from './write-failures.ts';

/** `cons` prints this as the last operation after a failed write. */
const FAILED = /^NA$/;

export const failedWrites = defineRule({
  id: 'failed-writes',
  area: 'clients',
  level: 'soon',
  title: localize((t) => t.failedWrites.title),
  when: 'failed writes per second exceed the limit, make up most of a client’s or the ensemble’s writes, and are not spread across moderately active sessions; without `cons` and `mntr`, transactions that change no znode are counted instead',
  limit: 10,
  hasSpikes: true,
  pendingMs: STORM_MS,
  command: 'echo cons | nc HOST PORT',
  needs: { status: statusWithCounters },
  uses: { traffic, mntr, processNames, writeErrors, emptyTxns, writeRate },
  check(
    {
      status: { members },
      writeRate: writesPerSecond = 0,
      traffic: clients,
      mntr = [],
      processNames: nameOf,
      writeErrors: errorOf,
      emptyTxns: empty,
    },
    { limit, gapsOf },
  ) {
    if (keeperReleaseOf(members) !== null) return { gaps: notReported('lop=NA', members) };
    const failures = writeFailures(mntr, writesPerSecond, clients ?? []);
    const writes = failures.estimate;
    const estimated =
      writes !== null && writes.failed >= Math.max(limit, writes.all / 2) ? writes.failed : null;
    const connections = members.reduce((sum, each) => sum + (each.connections ?? 0), 0);
    const originAt = (perSecond: number): ReturnType<typeof originOf> => {
      if (clients !== undefined) return originOf(perSecond, clients, errorOf);
      return perSecond < ORDINARY_PER_CONNECTION * connections ? 'unattributed' : 'storm';
    };
    const origin = estimated === null ? null : originAt(estimated);
    const failed = origin === 'storm' ? estimated : null;
    const copies = new Set(serviceCopies(clients ?? [], errorOf));
    const hosts = byHost(
      (clients ?? [])
        .filter((each) => !copies.has(each))
        .filter(
          (each) => (each.perSecond ?? 0) >= 1 && shareOf(each, FAILED) > 0.6 && canBeFailing(each, failures),
        ),
    );
    const certain = hosts.filter(({ perSecond }) => Math.min(perSecond, failures.atMost) >= limit);
    // A failed multi, or a read after each failure, leaves no `NA`. Then only a client that is busy enough can be it.
    const able = byHost(
      (clients ?? []).filter(({ perSecond }) => (perSecond ?? 0) >= 0.7 * (failed ?? Infinity)),
    );
    const culprits = certain.length > 0 ? certain : able.length === 1 ? able : [];
    const total = failures.isWhole ? estimated : null;
    const link = { page: 'load', search: {} };
    const findings = culprits.map(({ host, perSecond, clients }): FindingDraft => {
      const texts = localize((t) =>
        t.failedWrites.found({
          host,
          processes: namesOfClients(clients, nameOf),
          perSecond,
          failed: total,
          isCertain: certain.length > 0,
        }),
      );
      return {
        ...aboutClient(host),
        link,
        value: Math.round(total ?? Math.min(perSecond, failures.atMost)),
        texts,
        ...processesOf(clients),
      };
    });
    if (findings.length === 0 && failed !== null) {
      const texts = localize((t) => t.failedWrites.unnamed(failed));
      findings.push({
        ...aboutEnsemble(members),
        link,
        value: Math.round(failed),
        texts,
      });
    }
    if (clients === undefined && findings.length === 0 && empty && empty.perSecond >= limit)
      findings.push({
        ...aboutEnsemble(members),
        level: empty.isWhole ? 'soon' : 'advice',
        value: Math.round(empty.perSecond),
        texts: localize((t) => t.failedWrites.unchanged(empty)),
        ...closedConnections(members),
      });
    const gaps = [...gapsOf(traffic)];
    if (findings.length === 0 && estimated !== null && origin === 'unattributed')
      gaps.push({
        code: 'unattributed',
        reason: localize((t) => t.failedWrites.unattributed(estimated)),
        ...(clients !== undefined && { setting: '--tap' }),
      });
    return { findings, gaps };
  },
});
