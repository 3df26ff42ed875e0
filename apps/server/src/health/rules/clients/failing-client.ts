import { keeperReleaseOf } from '@vivarium/contract';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutClient } from '../../engine/subjects.ts';
import { mntr } from '../../facts/mntr.ts';
import { processNames } from '../../facts/process-names.ts';
import { notReported, status } from '../../facts/status.ts';
import { traffic } from '../../facts/traffic.ts';
import { writeErrors } from '../../facts/write-errors.ts';
import { writeRate } from '../../facts/write-rate.ts';
import { byHost, namesOfClients, processesOf } from './busy-hosts.ts';
import { localize } from './localize.ts';
import { inOneLine } from './one-line.ts';
import { serviceCopies } from './service-copies.ts';
import { canBeFailing, writeFailures } from './write-failures.ts';

/** Of the last five answers to `cons`, this many must show a new failure. */
const FAILURES_MIN = 3;
const FAILED_SHARE = 0.75;
/** The default limit of `failed-writes`, which reports such a host, with a margin for a rate that varies. */
const STORM_PER_SECOND = 15;
/** Recipes meet these errors in normal use, for example a standby that keeps trying to create the leader's znode. */
const USUAL = /^(NodeExists|NoNode|BadVersion|NotEmpty)$/;

export const failingClient = defineRule({
  id: 'failing-client',
  area: 'clients',
  level: 'soon',
  title: localize((t) => t.failingClient.title),
  when: 'a client’s most recent request is nearly always a failed write; Advice if its requests per second are below the limit or recipes expect the error; not reported when three or more sessions fail the same way at a moderate rate, unless the tap shows an error other than NodeExists',
  limit: 2,
  command: 'echo cons | nc HOST PORT',
  needs: { traffic, status },
  uses: { mntr, processNames, writeErrors, writeRate },
  check(
    { traffic, status: { members }, writeRate = 0, mntr = [], processNames: nameOf, writeErrors: errorOf },
    { limit },
  ) {
    if (keeperReleaseOf(members) !== null) return { gaps: notReported('lop=NA', members) };
    const writes = writeFailures(mntr, writeRate, traffic);
    const isRefused = (alias: string): boolean => {
      const error = errorOf?.(alias) ?? null;
      return error !== null && !USUAL.test(error);
    };
    const failing = traffic
      .filter(({ failures, ops }) => failures >= Math.max(FAILURES_MIN, FAILED_SHARE * ops.length))
      .filter((each) => isRefused(each.alias) || (!writes.isMeasuring && canBeFailing(each, writes)));
    const copies = new Set(serviceCopies(traffic, errorOf));
    const unsure = failing.filter((each) => copies.has(each) && !errorOf?.(each.alias));
    const hosts = byHost(failing.filter((each) => !copies.has(each))).filter(
      ({ perSecond }) => Math.min(perSecond, writes.atMost) < STORM_PER_SECOND,
    );
    const findings = hosts.map(({ host, perSecond, clients }): FindingDraft => {
      const errors = clients.flatMap(({ alias }) => errorOf?.(alias) ?? []);
      const error = errors.find((each) => !USUAL.test(each)) ?? errors[0] ?? null;
      const facts = { host, processes: namesOfClients(clients, nameOf), perSecond, error };
      return {
        ...aboutClient(host),
        level: (error === null ? perSecond / clients.length >= limit : !USUAL.test(error))
          ? 'soon'
          : 'advice',
        value: Math.round(perSecond),
        texts: localize((t) => t.failingClient.found(facts)),
        ...processesOf(clients),
      };
    });
    const names = hosts.map(({ host }) => host);
    const reason = localize((t) => t.failingClient.alike(unsure.length));
    return {
      gaps: unsure.length === 0 ? [] : [{ code: 'alike', reason, setting: '--tap' }],
      findings: inOneLine(
        findings,
        names,
        localize((t) => t.failingClient.many(names)),
      ),
    };
  },
});
