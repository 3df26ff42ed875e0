import { afterEach, expect, it } from 'vitest';
import { hitOf, recordMatches } from '../../../src/pages/tree/search/hit.ts';
import { changeEmitter } from '../../../src/shared/stores/changes.ts';
import { statOf } from '../../../src/shared/stores/loaded-node.ts';
import { TreeModel } from '../../../src/shared/stores/tree-model.ts';
import { type ZnodeChangeMessage, ZnodeView } from '../../../src/shared/stores/znode-view.ts';
import { znodes } from '../../../src/shared/stores/znodes.ts';
import { nodeOf } from '../../pages/tree/node/nodes.ts';

const old = nodeOf('old');
const { stat, data } = nodeOf('new', 4);
const view = new ZnodeView(() => ({}));
const send = (news: Partial<ZnodeChangeMessage>): void =>
  changeEmitter.emit({ kind: 'znode', change: 'stat', path: '/a', stat, ...news });
const search = (requestedAt: number) =>
  recordMatches(
    znodes,
    [{ path: '/a', what: 'data', detail: 'old', text: 'old', stat: old.stat }],
    requestedAt,
  );

afterEach(() => {
  view.hide();
  znodes.releaseNode('/a');
  changeEmitter.emit({ kind: 'reread' });
});

it.each(['before', 'after'])(
  'shows one version in all views if a write is reported %s their responses',
  (when) => {
    const tree = new TreeModel(znodes);
    const requestedAt = znodes.clock;
    view.show({ focus: '/a' });
    if (when === 'before') send({ data, text: 'new' });
    tree.pin('/a', old, requestedAt);
    znodes.recordNode('/a', old, requestedAt);
    const results = search(requestedAt);
    if (when === 'after') send({ data, text: 'new' });
    expect([statOf(tree.node('/a')), znodes.node('/a'), ...results.map(hitOf)]).toMatchObject([
      stat,
      { stat, data },
      { stat, text: 'new' },
    ]);
  },
);

it('does not revive a deleted znode with a late response', () => {
  send({});
  const requestedAt = znodes.clock;
  send({ change: 'deleted', stat: null });
  expect(search(requestedAt).map(hitOf)).toEqual([null]);
});

it('accepts the lower version of a restored ensemble', () => {
  view.show({ focus: '/a' });
  send({ data });
  changeEmitter.emit({ kind: 'reread' });
  znodes.recordNode('/a', old, znodes.clock);
  expect([znodes.get('/a')?.stat, znodes.node('/a')]).toEqual([old.stat, old]);
});

it('gives a search result no version that was neither tested nor shown', () => {
  const results = search(znodes.clock);
  send({});
  expect(results.map(hitOf)).toEqual([{ path: '/a', what: 'data', detail: 'old' }]);
});
