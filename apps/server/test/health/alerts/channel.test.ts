import type { DestinationKind } from '@vivarium/config';
import type { AlertDelivery } from '@vivarium/contract';
import { HOUR_MS } from '@vivarium/timeline';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { AlertChannel } from '../../../src/health/alerts/channel.ts';
import { messageFor, testMessageFor } from '../../../src/health/alerts/message-forms.ts';
import { Receiver } from './receiver.ts';

const SENDER = { ensemble: 'prod', title: 'Payments <1> · PROD', pageUrl: 'http://127.0.0.1:8080' };
const SINCE = Date.UTC(2026, 11, 23, 3, 4, 5);
const PAGE = `http://127.0.0.1:8080/c/prod/metrics?from=${SINCE - 1_800_000}&to=${SINCE + 600_000}&cursor=${SINCE}`;
const SILENT = {
  rule: 'member-silent',
  about: 'zk-2',
  level: 'now',
  value: null,
  text: { en: 'zk-2 is not responding', zh: 'zk-2 无响应' },
  sinceMs: SINCE,
  endedMs: null,
} as const;

let receiver: Receiver;
const channels: AlertChannel[] = [];
beforeEach(async () => {
  receiver = await Receiver.start();
});
afterEach(async () => {
  for (const channel of channels.splice(0)) await channel.close();
  await receiver.close();
});

function channelTo(url: string, kind: DestinationKind = 'webhook', attempts = [0, 5, 5]): AlertChannel {
  const channel = new AlertChannel({ kind, url: { text: url }, place: 'alerts.to[0]' }, attempts);
  channels.push(channel);
  return channel;
}

/** Posts a message and resolves with its final state. */
function post(
  channel: AlertChannel,
  body: unknown,
  subject = 'no-leader',
): Promise<Pick<AlertDelivery, 'state' | 'reason'>> {
  return new Promise((resolve) =>
    channel.post(
      () => body,
      (result) => {
        if (result.state !== 'waiting') resolve(result);
      },
      subject,
    ),
  );
}

describe('a destination', () => {
  it('gets messages in order, and again after a failure', async () => {
    const channel = channelTo(`${receiver.url}/hook?key=1`);
    receiver.status = 503;
    const first = post(channel, 'one');
    const second = post(channel, 'two');
    await receiver.message(0);
    receiver.status = 204;
    expect(await first).toEqual({ state: 'sent', reason: null });
    await second;
    expect(receiver.received.map(({ body }) => body)).toEqual(['one', 'one', 'two']);
    expect(receiver.received[0]?.path).toBe('POST /hook?key=1');
    expect(channel.fault).toBeNull();
  });

  it('is given up after the last attempt, with the reason but not the address', async () => {
    const channel = channelTo(`${receiver.url}/secret`);
    receiver.status = 500;
    const reason = { code: 'rejected', status: 500 };
    expect(await post(channel, 'one')).toEqual({ state: 'failed', reason });
    expect(receiver.received).toHaveLength(3);
    expect([channel.fault, channel.host]).toEqual([reason, receiver.url.slice('http://'.length)]);
  });

  /** Posts the message 'one', lets its first attempt fail, and makes the receiver work again. */
  async function afterFailure(kind: DestinationKind = 'webhook') {
    const channel = channelTo(receiver.url, kind, [0, HOUR_MS]);
    receiver.status = 503;
    const first = post(channel, 'one');
    await expect.poll(() => channel.fault).not.toBeNull();
    receiver.status = 200;
    return { channel, first };
  }
  const bodies = () => receiver.received.map(({ body }) => body);

  it('gets a new alert at once while an earlier one waits, and then that one too', async () => {
    const { channel, first } = await afterFailure();
    await Promise.all([post(channel, 'two', 'fsync'), first]);
    expect(bodies()).toEqual(['one', 'two', 'one']);
  });

  it('gets the end of an alert at once, but after its waiting start', async () => {
    const { channel } = await afterFailure();
    await post(channel, 'end');
    expect(bodies()).toEqual(['one', 'one', 'end']);
  });

  it('gets the waiting messages after a renewal has arrived', async () => {
    const { channel, first } = await afterFailure('alertmanager');
    await channel.try('renewal');
    expect([(await first).state, bodies()]).toEqual(['sent', ['one', 'renewal', 'one']]);
  });

  it('that is still down does not use up the attempts of a message that was tried early', async () => {
    const { channel, first } = await afterFailure();
    receiver.status = 503;
    void post(channel, 'end');
    await receiver.message(1);
    receiver.status = 200;
    await post(channel, 'two', 'fsync');
    expect((await first).state).toBe('sent');
  });

  it('that rejects a message as invalid does not get it again', async () => {
    receiver.status = 400;
    expect((await post(channelTo(receiver.url), 'one')).state).toBe('failed');
    expect(bodies()).toEqual(['one']);
  });

  it('that answers with Retry-After gets nothing before that time', async () => {
    const channel = channelTo(receiver.url);
    [receiver.status, receiver.headers] = [429, { 'retry-after': '1' }];
    const sent = post(channel, 'one');
    const refused = await receiver.message(0);
    receiver.status = 200;
    await sent;
    expect((await receiver.message(1)).atMs - refused.atMs).toBeGreaterThanOrEqual(1_000);
  });

  it('does not follow redirects', async () => {
    receiver.status = 307;
    const channel = channelTo(receiver.url, 'webhook', [0]);
    expect((await post(channel, 'one')).reason).toEqual({ code: 'redirected', status: 307 });
    expect(receiver.received).toHaveLength(1);
  });

  it('gets user and password of its address as a header', async () => {
    const channel = channelTo(receiver.url.replace('//', '//ada:p%40ss@'));
    expect(await channel.try('one')).toBeNull();
    const login = Buffer.from('ada:p@ss').toString('base64');
    expect(receiver.received[0]?.headers.authorization).toBe(`Basic ${login}`);
  });

  it('that does not answer is reported, and does not delay the end of Vivarium', async () => {
    receiver.status = null;
    const channel = channelTo(receiver.url);
    void post(channel, 'one');
    await receiver.message(0);
    await channel.close();
    const closed = await Receiver.start();
    await closed.close();
    expect(await channelTo(closed.url).try('two')).toEqual({ code: 'quoted', text: 'ECONNREFUSED' });
  });
});

describe('a message', () => {
  const ended = { ...SILENT, endedMs: SINCE + 300_000 };

  it('is plain JSON for a webhook', () => {
    expect(messageFor({ kind: 'webhook' }, SILENT, SENDER, SINCE + 60_000)).toEqual({
      version: 1,
      state: 'firing',
      rule: 'member-silent',
      level: 'now',
      severity: 'critical',
      ensemble: 'prod',
      title: 'Payments <1> · PROD',
      about: 'zk-2',
      value: null,
      text: 'zk-2 is not responding',
      since: '2026-12-23T03:04:05.000Z',
      ended: null,
      url: PAGE,
    });
    expect(messageFor({ kind: 'webhook' }, ended, SENDER, SINCE)).toMatchObject({
      state: 'resolved',
      ended: '2026-12-23T03:09:05.000Z',
    });
  });

  it('is one text for Slack, with its markup escaped', () => {
    const { text } = messageFor({ kind: 'slack' }, ended, SENDER, SINCE) as { readonly text: string };
    expect(text).toBe(
      ':white_check_mark: Resolved: zk-2 is not responding (Payments &lt;1&gt; · PROD, after 5 min). ' +
        `<${PAGE}|Open Vivarium>`,
    );
  });

  it('is a list of alerts for Alertmanager, with the same labels when it fires and resolves', () => {
    const [begin] = messageFor({ kind: 'alertmanager' }, SILENT, SENDER, SINCE) as Record<string, unknown>[];
    const [end] = messageFor({ kind: 'alertmanager' }, ended, SENDER, SINCE) as Record<string, unknown>[];
    const labels = {
      alertname: 'vivarium-member-silent',
      ensemble: 'prod',
      member: 'zk-2',
      severity: 'critical',
    };
    expect(begin).toMatchObject({ labels, startsAt: '2026-12-23T03:04:05.000Z' });
    expect(end).toMatchObject({ labels, endsAt: '2026-12-23T03:09:05.000Z' });
    expect(testMessageFor({ kind: 'alertmanager' }, SENDER, SINCE)).toHaveLength(1);
  });
});
