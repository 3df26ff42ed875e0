import type { RecognisedApplication, RecognisedFacts } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { impactOf } from '../../../src/pages/sessions/impact.ts';
import { en as applicationTexts } from '../../../src/shared/applications/en.ts';
import type { SessionRole } from '../../../src/shared/applications/session-roles.ts';
import { translate } from '../../../src/shared/i18n/message.ts';

const at = translate(applicationTexts);

const impact = (
  role: SessionRole['role'],
  name: string,
  facts: RecognisedFacts,
  certainty: RecognisedApplication['certainty'] = 'certain',
  vanishing: string[] = [],
) =>
  impactOf(
    { text: '', role, name, application: { root: '/', certainty, facts } },
    vanishing.map((path) => ({ path, watchedBy: [] })),
    at,
  );

it('names the impact in the words of the application', () => {
  const kafka = { kind: 'kafka', brokers: 3, controller: { is: 'held', by: '3' }, topics: 9 } as const;
  expect(impact('broker', '2', kafka)).toMatch(/^Broker 2 leaves the cluster\. .* a replica\.$/);
  expect(impact('broker', '3', kafka)).toMatch(/^Broker 3 leaves .* It is the controller/);
  expect(impact('broker', '2', kafka, 'probable')).toMatch(/^Probably: Broker 2 leaves/);
  const hbase = { kind: 'hbase', regionServers: 3, master: { is: 'held', by: 'hb-1' } } as const;
  expect(impact('master', 'hb-1', { ...hbase, standbys: 1 })).toBe(
    'HBase master hb-1 is no longer the active master. A standby takes over.',
  );
  expect(impact('master', 'hb-1', { ...hbase, standbys: 0 })).toContain('no standby');
  const clickhouse = {
    kind: 'clickhouse',
    servers: 2,
    tables: 2,
    replicas: 4,
    inactive: 0,
    isPartial: false,
  } as const;
  const tables = ['/t/a/replicas/ch-7/is_active', '/t/b/replicas/ch-7/is_active', '/t/leader'];
  expect(impact('replica', 'ch-7', clickhouse, 'certain', tables)).toBe(
    'ClickHouse ch-7 becomes read-only for 2 tables until it reconnects.',
  );
});
