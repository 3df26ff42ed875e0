import type { OutlineApplication, OutlineView, PlantNode } from '@vivarium/contract';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Arrangement, arrange } from '../../../../src/pages/overview/plants/arrange.ts';
import type { LargePart } from '../../../../src/pages/overview/plants/large-plants.ts';
import { nextMark } from '../../../../src/pages/overview/plants/next-mark.ts';
import { boxOf, isApart } from './name-boxes.ts';

const measure = (text: string) => text.length * 7.2;
const SIZE = { width: 830, height: 470 };

const node = (path: string, kind: PlantNode['kind'] = 'persistent', children = 0): PlantNode => ({
  path,
  kind,
  owner: null,
  children,
  isClosed: false,
  holds: false,
  changedAtMs: null,
});

const application = (path: string, znodes: number): OutlineApplication => ({
  path,
  znodes,
  bytes: 0,
  ephemerals: 0,
  children: 1,
  isClosed: false,
  writes: 0,
  pace: [],
  writtenAtMs: null,
  parts: [],
  recipe: null,
});

/** Builds a tree outline from the given leaf paths and all their ancestors. */
function outlineOf(leaves: readonly string[]): OutlineView {
  const all = new Set(
    leaves.flatMap((leaf) => leaf.split('/').map((_, at, all) => all.slice(0, at + 1).join('/'))),
  );
  all.delete('');
  const nodes = [...all].map((path) =>
    node(path, /\d$/.test(path) && !path.includes('part') ? 'ephemeral' : 'persistent'),
  );
  const tops = nodes.filter(({ path }) => path.lastIndexOf('/') === 0);
  const applications = tops.map(({ path }) =>
    application(path, nodes.filter((each) => each.path.startsWith(path)).length),
  );
  const others = { count: 0, znodes: 0 };
  return { readAtMs: 0, root: '/', znodes: nodes.length, applications, others, nodes, busiest: null };
}

const options = { size: SIZE, measure, troubled: [], recognised: [], partsOf: () => [] };
const draw = (outline: OutlineView, more: object = {}): Arrangement =>
  arrange(outline, { ...options, widest: new Map(), ...more });

const DEMO_LEAVES = [
  '/config/app.json',
  ...[1, 2, 3, 4].map((n) => `/group/search/search-${n}`),
  ...[1, 2, 3].map((n) => `/kafka/brokers/ids/${n}`),
  ...[0, 1].map((n) => `/kafka/brokers/topics/clicks/partitions/${n}`),
  ...[0, 1, 2].map((n) => `/kafka/brokers/topics/orders/partitions/${n}`),
  '/kafka/controller',
  '/kafka/controller_epoch',
  '/locks/orders/lock-0000000012',
  '/masters/master-0000000001',
  '/masters/master-0000000002',
  '/queue/mails/qn-0000000053',
];
const DEMO = outlineOf(DEMO_LEAVES);

describe('the plants of a small tree', () => {
  it('stand side by side, each znode within the column of its application', () => {
    const { columns, marks } = draw(DEMO);
    expect(columns.map(({ path }) => path)).toEqual([
      '/config',
      '/group',
      '/kafka',
      '/locks',
      '/masters',
      '/queue',
    ]);
    for (const { plant, x, y } of marks) {
      const column = columns.find(({ path }) => path === plant);
      expect(x).toBeGreaterThan(column?.x ?? SIZE.width);
      expect(x).toBeLessThan((column?.x ?? 0) + (column?.width ?? 0));
      expect(y).toBeGreaterThan(0);
    }
  });

  it('name every branch, but not numbered znodes, and shorten names that repeat their sibling’s', () => {
    const { marks } = draw(DEMO);
    const named = new Map(marks.map(({ path, name, text }) => [path, name === null ? null : text]));
    for (const path of [
      '/kafka/brokers',
      '/kafka/brokers/topics',
      '/group/search',
      '/locks/orders',
      '/queue/mails',
    ])
      expect(named.get(path)).toBe(path.slice(path.lastIndexOf('/') + 1));
    expect(named.get('/kafka/controller_epoch')).toBe('…_epoch');
    expect(named.get('/locks/orders/lock-0000000012')).toBe('lock-0012');
  });

  it('keep their place when a leaf is deleted', () => {
    const widest = new Map();
    const before = draw(DEMO, { widest }).columns;
    const nodes = (DEMO.nodes ?? []).filter(({ path }) => path !== '/group/search/search-4');
    expect(draw({ ...DEMO, nodes }, { widest }).columns).toEqual(before);
  });

  it('never have names that cover each other', () => {
    const items = Array.from({ length: 5 }, (_, at) => `/queue/mails/qn-000000003${at}`);
    const claims = ['/queue/mails-claims/idle/lock-0000000007', '/queue/mails-claims/qn-0000000033'];
    const trees = fc.subarray([...DEMO_LEAVES, ...items, ...claims], { minLength: 1 });
    const covering = (leaves: readonly string[], width: number): string[] => {
      const { marks } = draw(outlineOf(leaves), { size: { ...SIZE, width } });
      const boxes = marks.flatMap(({ name, text }) =>
        name === null ? [] : [{ text, box: boxOf(name, measure(text)) }],
      );
      return boxes.flatMap((a, at) =>
        boxes.slice(at + 1).flatMap((b) => (isApart(a.box, b.box) ? [] : [`${a.text} / ${b.text}`])),
      );
    };
    fc.assert(
      fc.property(trees, fc.integer({ min: 600, max: 1_300 }), (leaves, width) => {
        expect(covering(leaves, width)).toEqual([]);
      }),
      { seed: 1, numRuns: 500 },
    );
  });

  it('fold long lists of leaves', () => {
    const many = outlineOf(
      Array.from({ length: 140 }, (_, at) => `/queue/item-${String(at).padStart(3, '0')}x`),
    );
    const { marks } = draw(many);
    const queue = marks.find(({ path }) => path === '/queue');
    expect(marks.length + (queue?.folded ?? 0)).toBe(141);
    expect(queue?.folded).toBeGreaterThan(50);
  });
});

describe('the plants of a large tree', () => {
  const part = (path: string, znodes: number): LargePart => ({
    path,
    text: path.slice(1, 13),
    sub: `${znodes}`,
    znodes,
    isOfClients: false,
    writesPerSecond: 0,
    tone: 'plain',
  });
  const applications = Array.from({ length: 9 }, (_, at) => application(`/a${at}`, 10 ** ((at % 5) + 1)));
  const large: OutlineView = { ...DEMO, nodes: null, applications, others: { count: 3, znodes: 7 } };
  const partsOf = ({ path }: OutlineApplication) => [part(`${path}/large`, 900), part(`${path}/small`, 5)];

  it('are the largest applications and those with a problem, and the others are counted', () => {
    const { columns, others } = draw(large, { partsOf, troubled: ['/a0/broken'] });
    expect(columns.map(({ path }) => path)).toEqual(['/a0', '/a3', '/a4', '/a8', '']);
    expect(others).toEqual({ count: 8, znodes: 7 + 100 + 1_000 + 10 + 100 + 1_000 });
  });

  it('are those that were recognised if nobody knows the sizes', () => {
    const unsized = applications.map((each) => ({ ...each, znodes: null, children: 10 }));
    const { columns } = draw({ ...large, applications: unsized }, { partsOf, recognised: ['/a7', '/a8'] });
    expect(columns.map(({ path }) => path)).toEqual(['/a0', '/a1', '/a7', '/a8', '']);
  });

  it('can be reached by arrow keys: up along the branches, sideways to the next plant', () => {
    const { marks } = draw(large, { partsOf });
    expect(nextMark(marks, '/a3', 'ArrowUp')).toBe('/a3/small');
    expect(nextMark(marks, '/a3/small', 'ArrowUp')).toBe('/a3/large');
    expect(nextMark(marks, '/a3/large', 'ArrowUp')).toBeNull();
    expect(nextMark(marks, '/a3/large', 'ArrowRight')).toBe('/a4');
    expect(nextMark(marks, '/a3/small', 'ArrowDown')).toBe('/a3');
    expect(nextMark(marks, '/a3', 'Enter')).toBeNull();
  });
});

it('draws three blades of grass for one application that has no room', () => {
  const outline = outlineOf(['/app/node']);
  const { stems } = draw({ ...outline, others: { count: 1, znodes: 1 } });
  expect(stems).toHaveLength(draw(outline).stems.length + 3);
});
