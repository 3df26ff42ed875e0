import { ensembleRates } from '../../../source/four-letter/load-rates.ts';
import { measured } from '../../engine/measured.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutClient } from '../../engine/subjects.ts';
import { mntr, summaryMetric } from '../../facts/mntr.ts';
import { processNames } from '../../facts/process-names.ts';
import { traffic } from '../../facts/traffic.ts';
import {
  areCounted,
  byHost,
  counterRate,
  namesOfClients,
  pathRates,
  processesOf,
  STORM_MS,
  shareOf,
} from './busy-hosts.ts';
import { localize } from './localize.ts';

/** The names of reads in `cons`, of ZooKeeper and of ClickHouse Keeper. */
const READ = /^(GET|EXIS|MLTR|MultiRead|(Simple|Filtered)?List)/i;
/** A storm is this many times the rate of a typical client. */
const STANDS_OUT = 10;

export const readStorm = defineRule({
  id: 'read-storm',
  area: 'clients',
  level: 'soon',
  title: localize((t) => t.readStorm.title),
  when: 'a host’s reads per second exceed the limit and are ten times the median client’s',
  limit: 200,
  hasSpikes: true,
  pendingMs: STORM_MS,
  command: 'echo cons | nc HOST PORT',
  needs: { traffic },
  uses: { mntr, processNames },
  check({ traffic, mntr = [], processNames: nameOf }, { limit }) {
    const readers = traffic.filter(
      (each) => (each.perSecond ?? 0) >= limit / STANDS_OUT && shareOf(each, READ) >= 0.5,
    );
    const hosts = byHost(readers);
    const findings = hosts.flatMap(({ host, perSecond, clients }): FindingDraft[] => {
      if (perSecond < limit) return [];
      const own = new Set(clients);
      const others = traffic
        .flatMap((each) => (own.has(each) ? [] : (each.perSecond ?? [])))
        .sort((a, b) => a - b);
      const typical = others[(others.length - 1) >> 1] ?? null;
      if (perSecond / clients.length < STANDS_OUT * (typical ?? 0)) return [];
      const serving = mntr.filter(({ member }) => clients.some((each) => each.member.id === member.id));
      // Bursts of writes that end with a read look like reads in `cons`, so the members must have counted them too.
      const counted = serving.map((answer) =>
        counterRate(answer, (of) => summaryMetric(of, 'readlatency', 'count')),
      );
      const isCounted = areCounted(clients, serving);
      if (isCounted && counted.reduce<number>((sum, rate) => sum + (rate ?? Infinity), 0) < perSecond / 2)
        return [];
      const paths = [...ensembleRates(serving.flatMap((answer) => pathRates(answer) ?? []))]
        .filter(([, { reads }]) => reads >= perSecond / 3)
        .sort(([, a], [, b]) => b.reads - a.reads)
        .map(([path]) => path);
      return [
        {
          ...aboutClient(host),
          link: { page: 'load', search: {} },
          // With nobody to compare it to, this may be the ensemble's usual load.
          level: typical === null ? 'advice' : 'soon',
          value: Math.round(perSecond),
          texts: localize((t) =>
            t.readStorm.found({
              host,
              processes: namesOfClients(clients, nameOf),
              perSecond,
              typical,
              paths,
            }),
          ),
          ...processesOf(clients),
        },
      ];
    });
    return { findings, ...measured(byHost(traffic)[0]?.perSecond ?? 0, limit, '/s') };
  },
});
