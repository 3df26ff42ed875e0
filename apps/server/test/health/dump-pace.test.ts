import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import type { CollectorDeps } from '../../src/health/engine/collector.ts';
import { FactStore } from '../../src/health/engine/fact-store.ts';
import { dump } from '../../src/health/facts/commands.ts';
import { AdminServers } from '../../src/source/four-letter/admin-server.ts';
import { FourLetterClient } from '../../src/source/four-letter/ask-members.ts';
import { NamedHosts } from '../../src/source/four-letter/named-hosts.ts';
import { pauseAfter } from '../../src/source/sessions/dump-pause.ts';
import { SessionSources } from '../../src/source/sessions/session-sources.ts';
import { member } from './rule-bench.ts';

/** A dump is large from 1 MiB on. */
const LARGE = Buffer.alloc(1_100_000, 'x');

async function listening(server: Server): Promise<number> {
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

it.each([
  { kB: 1, times: 20 },
  { kB: 3_100, times: 1 },
  { kB: 17_000, times: 1 },
])('lets doctor fetch a dump of $kB kB $times times in a minute', async ({ kB, times }) => {
  const paths = Buffer.alloc(1_000 * kB, `${'\t/'.padEnd(999, 'x')}\n`);
  const answer = Buffer.concat([Buffer.from('Sessions with Ephemerals (1):\n0x1:\n'), paths]);
  let asked = 0;
  const server = createServer((socket) => {
    asked += 1;
    socket.on('error', () => socket.destroy()).once('data', () => socket.end(answer));
  });
  const port = await listening(server);
  const fourLetter = new FourLetterClient({ members: [{ id: 1, name: 'one', host: '127.0.0.1', port }] });
  const status = { viewModel: { view: () => ({ members: [member(1)] }) } };
  const deps = { source: { sessions: new SessionSources({ fourLetter }), status } };
  let nowMs = 0;
  const store = new FactStore([dump], deps as unknown as CollectorDeps, () => nowMs);
  for (; nowMs < 60_000; nowMs += 1_000) await store.readDue('hurried');
  expect(asked).toBe(times);
  nowMs += 3_600_000;
  await store.readDue('hurried');
  expect(asked).toBe(times + 1);
});

it.each([1, 2, 3, 4, 5])('fetches a large dump only from leader %i and one follower', async (leader) => {
  const ids = [1, 2, 3, 4, 5];
  let answer: Buffer | string = LARGE;
  const asked: number[] = [];
  const members = await Promise.all(
    ids.map(async (id) => {
      const server = createServer((socket) => {
        asked.push(id);
        socket.once('data', () => socket.end(answer));
      });
      return { id, name: `zk-${id}`, host: '127.0.0.1', port: await listening(server) };
    }),
  );
  const views = ids.map((id) => member(id, { mode: id === leader ? 'leader' : 'follower' }));
  // The modes are unknown until the first member is asked, as at the start of `doctor`.
  const sources = new SessionSources({
    fourLetter: new FourLetterClient({ members }),
    members: () => (asked.length === 0 ? [] : views),
  });
  for (const total of [2, 4]) {
    expect((await sources.dumps()).blind).toEqual([]);
    expect(asked).toHaveLength(total);
    expect(asked.slice(-2)).toContain(leader);
  }
  answer = 'Sessions with Ephemerals (0):\n';
  expect((await sources.dumps()).replies.map((each) => each.member)).toEqual(ids);
});

it.each([
  { when: 'a follower refuses it', refusing: [2], leaders: [1], told: [1, 3] },
  { when: 'three followers refuse it', refusing: [2, 3, 4], leaders: [1], told: [1, 5] },
  { when: 'two members lead', refusing: [5], leaders: [1, 4], told: [1, 2, 3, 4] },
])('fetches a large dump from further members if $when', async ({ refusing, leaders, told }) => {
  const ids = [1, 2, 3, 4, 5];
  const members = await Promise.all(
    ids.map(async (id) => {
      const answer = refusing.includes(id)
        ? 'dump is not executed because it is not in the whitelist.\n'
        : LARGE;
      const server = createServer((socket) => socket.once('data', () => socket.end(answer)));
      return { id, name: `zk-${id}`, host: '127.0.0.1', port: await listening(server) };
    }),
  );
  const views = ids.map((id) => member(id, { mode: leaders.includes(id) ? 'leader' : 'follower' }));
  const sources = new SessionSources({ fourLetter: new FourLetterClient({ members }), members: () => views });
  expect((await sources.dumps()).replies.map((each) => each.member)).toEqual(told);
});

it.each([
  { answer: 'too long', status: 200, sent: 17_000_000, length: 17_000_000, pauseMs: 600_000 },
  { answer: 'broken off', status: 200, sent: 1_000, length: 2_000, pauseMs: 600_000 },
  { answer: 'an error page', status: 404, sent: 1_000, length: 1_000, pauseMs: 0 },
])(
  'pauses $pauseMs ms if the dump of the AdminServer is $answer',
  async ({ status, sent, length, pauseMs }) => {
    const refusing = createServer((socket) =>
      socket.once('data', () => socket.end('dump is not executed because it is not in the whitelist.\n')),
    );
    const http = createHttpServer((_, response) =>
      response
        .writeHead(status, { 'content-length': length, connection: 'close' })
        .end(Buffer.alloc(sent, ' ')),
    );
    const members = [{ id: 1, name: 'one', host: '127.0.0.1', port: await listening(refusing) }];
    const admin = new AdminServers(
      new NamedHosts({ named: members, ownPorts: () => [] }),
      await listening(http),
    );
    const { replies, costs } = await new SessionSources({
      fourLetter: new FourLetterClient({ members, admin }),
    }).dumps();
    expect([replies, pauseAfter(costs)]).toEqual([[], pauseMs]);
  },
);

it('pauses by the size of all answers, by the time of the slowest, and long after one was cut off', () => {
  const cost = { bytes: 1_000_000, tookMs: 100, isCutOff: false };
  expect(pauseAfter([cost, cost, cost])).toBe(60_000);
  expect(pauseAfter([cost, { ...cost, tookMs: 4_000 }])).toBe(80_000);
  expect(pauseAfter([{ bytes: 40_000, tookMs: 5_000, isCutOff: true }])).toBe(600_000);
});
