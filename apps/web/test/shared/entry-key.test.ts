import type { ActivityEntry } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { keyOfEntry } from '../../src/shared/activity/entry-key.ts';
import { validateActivitySearch } from '../../src/shared/url/activity-search.ts';

const atMs = 1_800_000_000_000;
const entries = ['zk1:2181', 'zk2:2181'].flatMap((name) => [
  { kind: 'alert', atMs, alert: { rule: 'member-silent', about: name } },
  { kind: 'event', atMs, who: null, facts: { what: 'memberDown', name } },
]) as ActivityEntry[];

it('gives the simultaneous alerts and events of several members an address each', () => {
  const keys = entries.map((entry) => validateActivitySearch({ sel: keyOfEntry(entry) }).sel);
  expect(keys.map((key) => entries.find((each) => keyOfEntry(each) === key))).toEqual(entries);
});
