// @vitest-environment happy-dom
import { QueryClientProvider } from '@tanstack/react-query';
import { act, renderHook } from '@testing-library/react';
import type { NodeView } from '@vivarium/contract';
import { editableText, openValue } from '@vivarium/values';
import { afterEach, describe, expect, it } from 'vitest';
import { draftOf, rebaseDraft, replacingDraft } from '../../../../src/pages/tree/node/draft.ts';
import { type DraftSource, useDraft } from '../../../../src/pages/tree/node/use-draft.ts';
import { prepareChange } from '../../../../src/pages/tree/save/prepare-change.ts';
import { useDiscardDrafts } from '../../../../src/pages/tree/save/use-discard.ts';
import { type SaveFailure, useSendChanges } from '../../../../src/pages/tree/save/use-send-changes.ts';
import { bytesOfBase64, bytesOfText } from '../../../../src/shared/http/bytes.ts';
import { drafts, useHasDraft } from '../../../../src/shared/stores/drafts.ts';
import { toast } from '../../../../src/shared/ui/overlays/toast.ts';
import { PageBench, refusal, settle } from '../../../page-bench.tsx';
import { base64, nodeOf } from './nodes.ts';

afterEach(() => act(() => drafts.delete('/a')));

/** Opens the editor's state for /a, which holds "old" at version 3. */
function open(view: 'text' | 'hex' = 'text') {
  const bench = new PageBench();
  const sourceOf = (node: NodeView) => {
    const opened = openValue(bytesOfBase64(node.data), view);
    return { node, opened, text: editableText(opened) ?? '' };
  };
  const { result, rerender } = renderHook(
    (source: DraftSource) => ({ ...useDraft(source), ...useSendChanges(), discard: useDiscardDrafts() }),
    {
      initialProps: sourceOf(nodeOf('old')),
      wrapper: ({ children }) => <QueryClientProvider client={bench.queries}>{children}</QueryClientProvider>,
    },
  );
  return {
    posts: bench.posts,
    now: () => result.current,
    shown: () => [result.current.state, result.current.draft.text],
    type: (text: string) => act(() => result.current.type(text)),
    receive: (node: NodeView) => rerender(sourceOf(node)),
    async save(answer: unknown) {
      bench.answers['/tree/set'] = () => answer;
      const change = await prepareChange('/a', result.current.draft);
      const outcomes: (SaveFailure | null)[] = [];
      act(() => void result.current.send([change], undefined, {}).then((each) => outcomes.push(each)));
      await settle();
      return outcomes[0];
    },
  };
}

describe.each([
  ['changes', 'conflict', nodeOf('theirs', 4)],
  ['recreates', 'recreated', nodeOf('theirs', 3, { czxid: '0x9' })],
])('if another client %s the znode, the editor', (_, state, theirs) => {
  function conflicting() {
    const editor = open();
    editor.type('mine');
    editor.receive(theirs);
    return editor;
  }

  it('shows the new text if nothing was typed', () => {
    const { receive, shown } = open();
    receive(theirs);
    expect(shown()).toEqual(['clean', 'theirs']);
  });

  it('keeps the typed text, and still expects the version that the user saw', async () => {
    const { shown, save, posts } = conflicting();
    expect(shown()).toEqual([state, 'mine']);
    await save(refusal('BADVERSION'));
    expect(posts).toMatchObject([['/tree/set', { version: 3, czxid: '0x5' }]]);
  });

  it('keeps keys that have not reached the draft yet', () => {
    const { now, receive, shown } = open();
    const { typing, type } = now();
    typing.flush.current = () => {
      typing.flush.current = null;
      type('mine');
    };
    act(typing.onStart);
    expect(shown()).toEqual(['dirty', 'mine']);
    receive(theirs);
    expect(shown()).toEqual([state, 'mine']);
  });

  it('expects the new version once the user keeps their text', async () => {
    const { now, save, posts } = conflicting();
    act(() => drafts.set('/a', rebaseDraft(now().draft, draftOf(theirs, 'theirs', 'text'))));
    await save({ stat: theirs.stat });
    const { version, czxid } = theirs.stat;
    expect(posts).toMatchObject([['/tree/set', { data: base64('mine'), version, czxid }]]);
  });

  it('can discard the typed text and restore it', () => {
    const { now, shown } = conflicting();
    act(() => now().discard('/a'));
    expect([...shown(), drafts.get('/a')]).toEqual(['clean', 'theirs', undefined]);
    act(() => toast.get()?.action?.run());
    expect(shown()).toEqual([state, 'mine']);
  });

  it('shows the new text once the user has taken back all edits', () => {
    const { type, shown } = conflicting();
    type('old');
    expect(shown()).toEqual(['clean', 'theirs']);
  });
});

describe('a draft', () => {
  it('is no conflict if only the children or the ACL change', () => {
    const { type, receive, shown } = open();
    type('mine');
    receive(nodeOf('old', 3, { cversion: 8, aversion: 9 }));
    expect(shown()).toEqual(['dirty', 'mine']);
  });

  it('ends with its save, and the next one expects the saved version', async () => {
    const { type, save, shown, posts, receive } = open();
    type('mine');
    await save({ stat: nodeOf('mine', 4).stat });
    receive(nodeOf('mine', 4));
    expect([...shown(), drafts.get('/a')]).toEqual(['clean', 'mine', undefined]);
    expect(toast.get()?.text).toBe('Saved a as version 4');
    type('');
    await save({ stat: nodeOf('', 5).stat });
    expect(posts[1]).toMatchObject(['/tree/set', { data: '', isNull: false, version: 4 }]);
  });

  it('outlasts a save without an answer, and ends if the znode turns out to hold it', async () => {
    const { type, save, shown, receive } = open();
    type('mine');
    const failure = await save(refusal('UNKNOWN_OUTCOME'));
    expect([...shown(), failure?.outcome]).toEqual(['dirty', 'mine', 'unknown']);
    receive(nodeOf('mine', 4));
    await settle();
    expect(shown()).toEqual(['clean', 'mine']);
    expect(toast.get()?.text).toBe('Version 4 already contains your changes');
  });

  it('waits for the answer to its save, even if the change is reported first', async () => {
    const { type, save, receive, now } = open();
    type('mine');
    await save(undefined);
    receive(nodeOf('mine', 4));
    expect([now().state, toast.get()]).toEqual(['saving', null]);
  });

  it('that restores no data (null) saves null, and differs from empty data', async () => {
    drafts.set('/a', replacingDraft(nodeOf('old'), bytesOfText(''), true));
    const { save, posts, receive, shown } = open();
    await save(refusal('BADVERSION'));
    expect(posts).toMatchObject([['/tree/set', { data: '', isNull: true }]]);
    receive(nodeOf('', 4));
    expect(shown()).toEqual(['conflict', '']);
    receive({ ...nodeOf('', 5), isNull: true });
    expect(shown()).toEqual(['clean', '']);
  });

  it('in hex outlasts a conflict while it is malformed, and is laid out after its save', async () => {
    const { type, receive, shown, now, save, posts } = open('hex');
    type('616');
    receive(nodeOf('', 4));
    expect(shown()).toEqual(['conflict', '616']);
    act(() => drafts.set('/a', rebaseDraft(now().draft, draftOf(nodeOf('', 4), '', 'hex'))));
    type('6162');
    await save({ stat: nodeOf('ab', 5).stat });
    receive(nodeOf('ab', 5));
    expect([posts, shown()]).toMatchObject([[['/tree/set', { data: base64('ab') }]], ['clean', '61 62']]);
  });

  it('without edits follows its znode to an earlier version, as after a restore of the ensemble', () => {
    const { receive, shown } = open();
    receive(nodeOf('older', 2));
    expect(shown()).toEqual(['clean', 'older']);
  });

  it('is restored in place of a newer edit, which can be restored in turn', () => {
    const { type, now, shown } = open();
    type('first');
    act(() => now().discard('/a'));
    type('second');
    act(() => toast.get()?.action?.run());
    expect(shown()).toEqual(['dirty', 'first']);
    act(() => toast.get()?.action?.run());
    expect(shown()).toEqual(['dirty', 'second']);
  });

  it('marks its znode in the tree while it differs', () => {
    const { type } = open();
    const { result } = renderHook(() => [useHasDraft('/a'), useHasDraft('/b')]);
    type('mine');
    act(() => drafts.delete('/b'));
    expect(result.current).toEqual([true, false]);
    type('old');
    expect(result.current).toEqual([false, false]);
  });

  it.each(['beforeunload', 'pagehide'])(
    'is stored with its last keys at %s, and survives a reload',
    (event) => {
      const { typing, type } = open().now();
      typing.flush.current = () => type('mine');
      act(() => void dispatchEvent(new Event(event)));
      const stored = Object.entries<string>(sessionStorage);
      drafts.delete('/a');
      for (const [key, value] of stored) sessionStorage.setItem(key, value);
      expect(drafts.get('/a')).toMatchObject({ text: 'mine', baseVersion: 3 });
    },
  );

  it('makes the browser ask before the tab is closed', () => {
    const { type } = open();
    const asks = ['mine', 'x'.repeat(2 ** 20), 'old'].map((text) => {
      type(text);
      return !dispatchEvent(new Event('beforeunload', { cancelable: true }));
    });
    expect(asks).toEqual([true, true, false]);
  });
});
