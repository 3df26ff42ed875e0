import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { MemberEnd, SocketStep } from '../../src/quorum/member-socket.ts';
import { socketSteps } from '../../src/quorum/member-socket.ts';
import { LinksFixture } from './links-fixture.ts';

const UNTIL = { timeout: 30_000, interval: 10 };
const opened: LinksFixture[] = [];

async function openLinks(...steps: SocketStep[]): Promise<LinksFixture> {
  const fixture = await LinksFixture.open(socketSteps(...steps));
  opened.push(fixture);
  return fixture;
}

afterEach(() => {
  for (const { links } of opened.splice(0)) links.close();
});

/** Creates a connection setup step that sends `word` and expects the peer to send the same text. */
function exchange(word: string, seen: MemberEnd[] = []): SocketStep {
  return async (stream: Duplex, end: MemberEnd) => {
    seen.push(end);
    stream.write(word);
    let got = Buffer.alloc(0);
    while (got.length < word.length) {
      if (stream.readableLength === 0) await once(stream, 'readable');
      const bytes: Buffer | null = stream.read();
      if (bytes !== null) got = Buffer.concat([got, bytes]);
    }
    if (got.length > word.length) stream.unshift(got.subarray(word.length));
    const theirs = got.subarray(0, word.length).toString();
    if (theirs !== word) throw new Error(`said ${theirs}`);
    return stream;
  };
}

describe('links between members', () => {
  it('open at once and carry bytes both ways if connections need no preparation', async () => {
    const [one, two] = [await openLinks(), await openLinks()];
    one.dial(-1, two);
    await vi.waitFor(() => expect(one.types()).toEqual(['linkOpened']), UNTIL);
    one.send(-1, 'hello');
    await vi.waitFor(() => expect(two.received(1)).toBe('hello'), UNTIL);
    two.send(1, 'welcome');
    await vi.waitFor(() => expect(one.received(-1)).toBe('welcome'), UNTIL);
    two.hangUp(1);
    await vi.waitFor(() => expect(one.types().at(-1)).toBe('linkClosed'), UNTIL);
  });

  it('carry messages after every step on both sides, even if the link is closed right after them', async () => {
    const ends: MemberEnd[] = [];
    const steps = [exchange('first', ends), exchange('second')];
    const [one, two] = [await openLinks(...steps), await openLinks(...steps)];
    one.dial(-1, two, 'localhost');
    await vi.waitFor(() => expect(one.types()).toEqual(['linkOpened']), UNTIL);
    one.send(-1, 'hello');
    one.hangUp(-1);
    await vi.waitFor(() => expect(two.types()).toEqual(['linkAccepted', 'linkBytes', 'linkClosed']), UNTIL);
    expect(two.received(1)).toBe('hello');
    expect(ends).toContainEqual({ side: 'dialled', port: 'election', host: 'localhost' });
    expect(ends).toContainEqual({
      side: 'accepted',
      port: 'election',
      host: expect.stringMatching(/127|::1/),
    });
  });

  it('stay closed if a step fails, with the reason in the log and for the member that dialled', async () => {
    const [one, two] = [await openLinks(exchange('sesame')), await openLinks(exchange('barley'))];
    one.dial(-1, two);
    await vi.waitFor(() => expect(one.types()).toEqual(['linkClosed']), UNTIL);
    expect(one.inputs[0]).toMatchObject({ reason: { code: 'quoted', text: 'said barley' }, refused: false });
    expect(one.log.join()).toContain(
      `cannot connect to 127.0.0.1:${two.port} (election port of a member): said barley`,
    );
    await vi.waitFor(
      () =>
        expect(two.log.join()).toContain(
          'refusing a connection from 127.0.0.1 (election port of a member): said sesame',
        ),
      UNTIL,
    );
    expect(two.inputs).toEqual([]);
  });
});
