import { describe, expect, it } from 'vitest';
import { type NodeShape, recognise } from '../src/index.ts';

const UUID = '0b5f3a52-6f1c-4d7e-9f0a-111111111111';
const number = (at: number) => String(at).padStart(10, '0');

function shape(
  path: string,
  names: readonly string[],
  ephemeral: boolean | null,
  more: Partial<NodeShape> = {},
) {
  const known = new Map(names.map((name) => [name, ephemeral ?? false]));
  // `cversion` counts child creates plus deletes. This value means 100 creates, of which only `names` remain.
  const counted = { cversion: 200 - names.length, numChildren: names.length };
  return { path, names, ephemeral: known, counted, dataLength: 0, version: 0, isEphemeral: false, ...more };
}

describe('recipe recognition', () => {
  it('does not call the first candidate for a Solr shard its leader', () => {
    const names = [`72057594037927936-core_node8-n_${number(2)}`];
    expect(recognise(shape('/solr/collections/books/leader_elect/shard1/election', names, true))).toBeNull();
    expect(recognise(shape('/solr/overseer_elect/election', names, true))?.kind).toBe('election');
  });

  it.each([
    ['lock', 'certain', '/x', [`_c_${UUID}-lock-${number(0)}`], true],
    ['lock', 'certain', '/x', [`_c_${UUID}-__WRIT__${number(0)}`], true],
    ['lock', 'likely', '/x', [`lock-${number(0)}`], true],
    ['lock', 'likely', '/locks/a', [`x-${number(0)}`, `x-${number(1)}`], true],
    ['group', 'possible', '/x', [`x-${number(0)}`], true],
    ['group', 'likely', '/workers', [`x-${number(0)}`], true],
    ['election', 'certain', '/x', [`_c_${UUID}-latch-${number(0)}`], true],
    ['election', 'likely', '/x', [`master-${number(0)}`], true],
    ['election', 'likely', '/app/leader', [`x${number(0)}`], true],
    ['election', 'likely', '/scheduler/leader', [`${'a'.repeat(32)}__lock__${number(0)}`], true],
    ['election', 'likely', '/election/jobs', [`_c_${UUID}-lock-${number(0)}`], true],
    ['lock', 'certain', '/locks/leader', [`_c_${UUID}-lock-${number(0)}`], true],
    ['lock', 'certain', '/leaderboard/selection', [`_c_${UUID}-lock-${number(0)}`], true],
    ['queue', 'certain', '/x', [`qn-${number(0)}`, `qn-${number(1)}`], false],
    ['queue', 'likely', '/x', [`queue-${number(0)}`], false],
    ['queue', 'likely', '/jobs', [`job-${number(0)}`, `job-${number(1)}`], false],
    ['group', 'likely', '/brokers/ids', ['1', '2'], true],
    ['group', 'possible', '/x', ['a', 'b'], true],
  ] as const)(
    'recognizes a %s (%s) at %s with the children %j',
    (kind, confidence, path, names, ephemeral) => {
      const found = recognise(shape(path, names, ephemeral));
      expect(found).toMatchObject({ kind, confidence });
      expect(found?.evidence.length).toBeGreaterThan(0);
    },
  );

  it.each([
    [
      'Dubbo providers',
      '/dubbo/com.example.OrderService/providers',
      [
        'dubbo%3A%2F%2F10.0.0.1%3A20880%2Fcom.example.OrderService%3Fside%3Dprovider%26timestamp%3D1700000000123',
        'dubbo%3A%2F%2F10.0.0.2%3A20880%2Fcom.example.OrderService%3Fside%3Dprovider%26timestamp%3D1700000000456',
      ],
    ],
    ['HBase region servers', '/hbase/rs', ['rs-1,16020,1700000000123', 'rs-2,16020,1700000000456']],
    ['names that end in seconds', '/app/workers', ['a-1700000000', 'b-1700000001']],
  ])('recognizes %s as a group, not as a lock or an election', (_what, path, names) => {
    expect(recognise(shape(path, names, true))).toMatchObject({ kind: 'group', confidence: 'likely' });
  });

  it('recognizes a queue only by a typical name and by numbers from its own server', () => {
    expect(recognise(shape('/x', [`x-${number(0)}`, `x-${number(1)}`], false))).toBeNull();
    expect(recognise(shape('/jobs', ['job-1700000000', 'job-1700000001'], false))).toBeNull();
    // The prefix `qn-` is enough to identify a queue, even if the sequence number exceeds the parent's counter. That
    // happens when nodes were copied from another parent.
    expect(recognise(shape('/x', [`qn-${number(5_000)}`], false))).toMatchObject({ kind: 'queue' });
  });

  it('recognizes a node without children as a configuration by its name or its changes', () => {
    const leaf = (path: string, more: Partial<NodeShape>) => recognise(shape(path, [], null, more));
    expect(leaf('/config/app', { dataLength: 3 })).toMatchObject({
      kind: 'configuration',
      confidence: 'likely',
    });
    expect(leaf('/x', { dataLength: 3, version: 2 })).toMatchObject({ confidence: 'possible' });
    expect(leaf('/x', { dataLength: 3 })).toBeNull();
    expect(leaf('/config', {})).toBeNull();
    expect(leaf('/config/x', { dataLength: 3, isEphemeral: true })).toBeNull();
  });

  it('recognizes no recipe in folders, claims beside a queue, or mixed children', () => {
    expect(recognise(shape('/app', ['a', 'b'], false))).toBeNull();
    expect(recognise(shape('/queue-claims', [`qn-${number(0)}`], true))).toBeNull();
    const mixed = shape('/x', ['a', `b-${number(0)}`, 'c'], false);
    expect(recognise({ ...mixed, ephemeral: new Map([['a', true]]) })).toBeNull();
  });
});
