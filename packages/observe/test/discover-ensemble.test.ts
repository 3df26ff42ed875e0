import { describe, expect, it } from 'vitest';
import { type Answer, discoverEnsemble, reachableMembers } from '../src/index.ts';

const REFUSED: Answer = { outcome: 'not-whitelisted', reason: { code: 'quoted', text: '' } };
const at = (host: string, port = 2181) => ({ host, port });

function discover(
  targets: { host: string; port: number }[],
  config: string | null,
  conf: (port: number) => string | null,
) {
  return discoverEnsemble({
    targets,
    config: async () => config,
    async ask({ port }) {
      const text = conf(port);
      return text === null ? REFUSED : { outcome: 'text', text };
    },
  });
}

const three = (client: (sid: number) => string, host = '127.0.0.1'): string =>
  [1, 2, 3].map((sid) => `server.${sid}=${host}:288${sid}:388${sid}:participant${client(sid)}`).join('\n');
const here = [at('127.0.0.1', 2183), at('localhost', 2181), at('127.0.0.1', 2182)];

describe('discoverEnsemble', () => {
  it('identifies members by the client ports in their server lines', async () => {
    const found = await discover(
      here,
      three((sid) => `;0.0.0.0:218${sid}`),
      () => null,
    );
    expect(found).toMatchObject({ sids: [3, 1, 2], reason: null });
    expect(found.members.get(2)).toMatchObject({ electionPort: 3882, quorumPort: 2882 });
  });

  it('identifies members by their own `conf` answer where it is allowed', async () => {
    const conf = (port: number): string => `serverId=${port - 2180}\nmembership: \n${three(() => '')}`;
    expect(await discover(here, null, conf)).toMatchObject({ sids: [3, 1, 2], reason: null });
  });

  it('identifies members by their host if no two share one', async () => {
    const config = ['zk1', 'zk2']
      .map((host, n) => `server.${n + 1}=${host}:2888:3888:participant`)
      .join('\n');
    expect(await discover([at('ZK2'), at('zk1')], config, () => null)).toMatchObject({
      sids: [2, 1],
      reason: null,
    });
  });

  it('does not give the last free server line to an address that has not shown its id', async () => {
    const conf = (port: number): string | null => (port === 2183 ? null : `serverId=${port - 2180}`);
    expect(
      await discover(
        here,
        three(() => ''),
        conf,
      ),
    ).toMatchObject({ sids: [null, 1, 2] });
  });

  it('explains what would help if members cannot be identified', async () => {
    const { sids, reason } = await discover(
      here,
      three(() => ''),
      () => null,
    );
    expect(sids).toEqual([null, null, null]);
    expect(reason?.code).toBe('unknownServerIds');
    expect((await discover(here, null, () => null)).reason).toEqual({ code: 'noConfiguration' });
  });
});

describe('members that listen on every address, or have names of another network', () => {
  const member = (sid: number, host: string) =>
    [sid, { sid, host, quorumPort: 2888, electionPort: 3888, role: 'participant', client: null }] as const;
  const members = new Map([
    member(1, '0.0.0.0'),
    member(2, 'zk-2.zk.svc'),
    member(3, 'zk3'),
    member(4, '0.0.0.0'),
  ]);

  it('are reached at the address that the user gave, never at 0.0.0.0', async () => {
    const targets = ['10.0.0.1', '10.0.0.2', '10.0.0.3'].map((host) => ({ host, port: 2181 }));
    const reachable = await reachableMembers(
      { members, sids: [1, 2, 3] },
      targets,
      async (host) => host === 'zk3',
    );
    expect([...reachable].map(([sid, { host }]) => [sid, host])).toEqual([
      [1, '10.0.0.1'],
      [2, '10.0.0.2'],
      [3, 'zk3'],
    ]);
  });
});
