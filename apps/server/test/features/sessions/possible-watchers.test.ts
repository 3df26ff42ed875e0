import { ZooKeeper } from '@vivarium/client';
import type { BlastRadius, MemberView, SessionList, ZnodeSessions } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { FourLetterClient } from '../../../src/source/four-letter/ask-members.ts';
import { SessionSources } from '../../../src/source/sessions/session-sources.ts';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';

let page: TestDashboard;
let asker: Asker;
let watcher: ZooKeeper;
let holder: ZooKeeper;

beforeAll(async () => {
  page = await startTestDashboard();
  asker = await Asker.enter(page);
  [watcher, holder] = [new ZooKeeper(page.member), new ZooKeeper(page.member)];
  for (const path of ['/shop', '/shop/host', '/shopping']) await watcher.create(path, 'db1');
  await watcher.watchWith('/shop', 'persistentRecursive', () => undefined);
  await holder.create('/shop/lock', '', { mode: 'ephemeral' });
});
afterAll(async () => {
  await Promise.all([watcher.close(), holder.close()]);
  await page.close();
});

const idOf = ({ state }: ZooKeeper): string => ('sessionId' in state ? state.sessionId : '');
const sessionsOf = async (path: string): Promise<ZnodeSessions> =>
  (await asker.get(`/api/sessions/of?path=${path}`)).json<ZnodeSessions>();

async function aliasOf(client: ZooKeeper): Promise<string | undefined> {
  const { sessions } = (await asker.get('/api/sessions')).json<SessionList>();
  return sessions.find(({ id }) => id === idOf(client))?.alias;
}

describe('a recursive watch that only wchc reports', () => {
  it('makes its session a possible watcher of each descendant, and of no other znode', async () => {
    const alias = await aliasOf(watcher);
    expect(await sessionsOf('/shop/host')).toMatchObject({ toldOfData: [], possiblyWatchedBy: [alias] });
    expect(await sessionsOf('/shop')).toMatchObject({ toldOfData: [alias], possiblyWatchedBy: [] });
    expect(await sessionsOf('/shopping')).toMatchObject({ toldOfData: [], possiblyWatchedBy: [] });
  });

  it('is counted by the preview of a delete below it', async () => {
    const watchesOf = async (path: string) =>
      countOf(await asker.run('/api/bulk/delete-plan', { path }), 'watches');
    expect([await watchesOf('/shop/host'), await watchesOf('/shop'), await watchesOf('/shopping')]).toEqual([
      1, 1, 0,
    ]);
  });

  it('may be fired by the end of a session that owns a znode below it', async () => {
    const blast = (await asker.get(`/api/sessions/blast?alias=${await aliasOf(holder)}`)).json<BlastRadius>();
    expect(blast).toMatchObject({ told: [], possiblyTold: [await aliasOf(watcher)] });
  });
});

describe('the watches of an ensemble', () => {
  function sourcesOf(
    members: readonly Partial<MemberView>[],
    chroot = '',
    own: bigint[] = [],
  ): SessionSources {
    const port = Number(page.member.split(':')[1]);
    const fourLetter = new FourLetterClient({ members: [{ id: 1, name: 'one', host: '127.0.0.1', port }] });
    return new SessionSources({
      fourLetter,
      chroot,
      observing: () => own,
      members: () => members as MemberView[],
    });
  }

  it('include those above the chroot as possible ones', async () => {
    const { index } = await sourcesOf([], '/shop/host').firing();
    expect(index?.possiblyWatching('/')).toContain(BigInt(idOf(watcher)));
    const beside = await sourcesOf([], '/shopping').firing();
    expect(beside.index?.possiblyWatching('/')).not.toContain(BigInt(idOf(watcher)));
  });

  it.each<[string, Partial<MemberView>[], [number, string][]]>([
    ['a standalone server', [{ id: 1, mode: 'standalone' }], []],
    ['a follower whose configuration is unknown', [{ id: 1, mode: 'follower' }], [[1, 'membersUnknown']]],
    [
      'a member that is not in the connect string',
      [
        { id: 1, mode: 'follower', server: 1 },
        { id: 2, mode: null, server: 2, isPolled: false },
      ],
      [[2, 'memberNotPolled']],
    ],
  ])('are reported with the gaps of %s', async (_, members, gaps) => {
    const { blind } = await sourcesOf(members).firing();
    expect(blind.map(({ member, reason }) => [member, reason.code])).toEqual([
      ...gaps,
      [1, 'watchesIncomplete'],
    ]);
  });

  it('are not counted as 0 while a member was not asked', async () => {
    const { index } = await sourcesOf([]).firing();
    // Leave out the dashboard's watch on the root.
    const observing = [...(index?.watching('/') ?? [])];
    expect(await sourcesOf([], '', observing).watchesOn(['/shopping'])).toBe(0);
    expect(await sourcesOf([{ id: 2, isPolled: false }], '', observing).watchesOn(['/shopping'])).toBeNull();
  });
});
