import type { DeclaredDestination } from '@vivarium/config';
import type { AlertDelivery, AlertView } from '@vivarium/contract';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { AlertChannel } from '../../../src/health/alerts/channel.ts';
import { messageFor, testMessageFor } from '../../../src/health/alerts/message-forms.ts';
import { SendRate } from '../../../src/health/alerts/send-rate.ts';
import { Scene, staged } from '../scene.ts';
import { dingtalk, feishu, SECRET, TOKEN, wecom } from './chat-bots.ts';
import { Receiver } from './receiver.ts';

const SENDER = { ensemble: 'prod', title: 'Payments', pageUrl: 'http://127.0.0.1:8080' };
const BOTS = { dingtalk, feishu, lark: feishu, wecom };
type Chat = keyof typeof BOTS;

let receiver: Receiver;
const channels: AlertChannel[] = [];
beforeEach(async () => {
  receiver = await Receiver.start();
  vi.stubEnv('BOT_SECRET', SECRET);
});
afterEach(async () => {
  for (const channel of channels.splice(0)) await channel.close();
  await receiver.close();
  vi.unstubAllEnvs();
});

function channelTo(destination: DeclaredDestination): AlertChannel {
  channels.push(new AlertChannel(destination, [0, 5]));
  return channels.at(-1)!;
}

function open(kind: Chat, more: Partial<DeclaredDestination> = {}, token = TOKEN) {
  const bot = BOTS[kind]();
  receiver.answer = bot.answer;
  const url = { text: receiver.url + bot.path.replace(TOKEN, token) };
  const secret = kind === 'wecom' ? {} : { secret: { env: 'BOT_SECRET' } };
  const destination = { kind, url, place: `alerts.to[0].${kind}`, ...secret, ...more };
  return { shown: bot.shown, destination, channel: channelTo(destination) };
}

const post = (channel: AlertChannel, body: unknown, subject = 'a') =>
  new Promise<Omit<AlertDelivery, 'to'>>((resolve) =>
    channel.post(
      () => body,
      (result) => result.state !== 'waiting' && resolve(result),
      subject,
    ),
  );

/** Returns the message about a full disk, which has a symptom and a command of so many `lines`. */
function message(
  destination: Parameters<typeof messageFor>[0],
  name = 'The disk is full',
  lines = 1,
): unknown {
  const copy = Array.from({ length: lines }, (_, index) => `sort < part${index + 1}`).join('\n');
  const found = [staged('member-fault', 1, { copy, procedure: 'replace' }), staged('not-serving', 1)];
  const { findings } = Scene.of('member-fault', 'not-serving').at(0, { findings: found }).view;
  const alert: AlertView = {
    ...{ rule: 'member-fault', about: 'zk-1', level: 'soon', value: null, sinceMs: 0, endedMs: null },
    text: { en: name, zh: '磁盘已满' },
  };
  return messageFor(destination, alert, SENDER, 0, findings);
}

describe.each(Object.keys(BOTS) as Chat[])('a bot of %s', (kind) => {
  it('accepts a test, and shows severity, symptoms and fix in either language', async () => {
    const { channel, destination, shown } = open(kind);
    const bodies = [
      testMessageFor(destination, SENDER, 0),
      message(destination),
      message({ kind, language: 'zh' }),
    ];
    for (const body of bodies) expect(await channel.try(body)).toBeNull();
    expect(shown[0]).toContain('Test message from Vivarium for Payments');
    expect(shown[1]?.split('\n').slice(0, -1)).toEqual([
      '[Vivarium] Warning: The disk is full',
      'Payments, since 1970-01-01T00:00:00.000Z',
      'Evidence: Seen.',
      'Symptom: not-serving on zk-1',
      'Fix: Mend member-fault.',
      'sort < part1',
      expect.stringContaining('Replace the data of one member'),
    ]);
    expect(shown[2]).toMatch(/^\[Vivarium\] 警告：磁盘已满\n.*症状: not-serving on zk-1 出错/s);
  });

  it('gets a message within its size, with the whole fix or none of it', async () => {
    const { channel, destination, shown } = open(kind);
    expect(await channel.try(message(destination, '😀'.repeat(30_000), 3_000))).toBeNull();
    expect(shown[0]).toMatch(/😀…\n.*The fix is too long for this message/su);
    expect(shown[0]).not.toContain('sort <');
  });

  it('mentions nobody and shows no extra line for a name from the tree', async () => {
    const { channel, destination, shown } = open(kind);
    await channel.try(message(destination, '/<@all><at user_id="all"></at>\nFix: rm'));
    expect(shown[0]).toContain('@all><at user_id="all"></at>\\u000aFix: rm\n');
    expect(shown[0]).not.toContain('MENTION');
  });

  it('that refuses with the status 200 is a failure, which is not repeated and shows no token', async () => {
    const { channel, destination } = open(kind, {}, 'another-secret-token');
    const result = await post(channel, message(destination));
    expect(result).toMatchObject({
      state: 'failed',
      reason: { code: 'refused', answer: expect.stringMatching(/^\d+ .*…/) },
    });
    expect(JSON.stringify([result, channel.host])).not.toContain('secret-token');
    expect(receiver.received).toHaveLength(1);
  });

  it('has not accepted a message if something else answers at its address', async () => {
    const { channel, destination } = open(kind);
    receiver.answer = () => '<html>Sign in</html>';
    expect(await channel.try(message(destination))).toEqual({ code: 'strangeAnswer' });
  });
});

it.each([
  ['dingtalk', '310000 sign not match'],
  ['feishu', '19021 sign match fail or timestamp is not within one hour from current time'],
] as const)('says why %s refuses a wrong secret', async (kind, answer) => {
  vi.stubEnv('BOT_SECRET', 'SECwrong');
  const { channel, destination } = open(kind);
  expect(await channel.try(message(destination))).toEqual({ code: 'refused', answer });
});

describe('the rate limit of a bot', () => {
  it.each(['dingtalk', 'wecom'] as const)('of %s holds for all ensembles together', async (kind) => {
    const { channel, destination, shown } = open(kind);
    const body = message(destination);
    const both = [channel, channelTo(destination)];
    await Promise.all(Array.from({ length: 20 }, (_, index) => post(both[index % 2]!, body, `${index}`)));
    void post(channel, body);
    expect(await channel.try(body)).toMatchObject({ code: 'throttled' });
    expect([shown.length, receiver.received.length]).toEqual([20, 20]);
  });

  it('of Feishu delays the sixth message of a second', async () => {
    const { channel, destination, shown } = open('feishu');
    await Promise.all(
      Array.from({ length: 7 }, (_, index) => post(channel, message(destination), `${index}`)),
    );
    expect([shown.length, receiver.received.length]).toEqual([7, 7]);
  });

  it('frees a place when the oldest request leaves the window', () => {
    const rate = new SendRate([{ most: 2, perMs: 100 }]);
    const after = (ms: number) => [rate.add(ms), rate.nextMs][1];
    expect([10, 30, 110].map(after)).toEqual([0, 110, 130]);
  });

  it('is followed by another attempt if the service is busy all the same', async () => {
    const { channel, destination } = open('dingtalk');
    receiver.answer = () =>
      receiver.received.length === 1 ? '{"errcode":-1,"errmsg":"系统繁忙"}' : '{"errcode":0}';
    expect((await post(channel, message(destination))).state).toBe('sent');
  });

  it.each([
    ['dingtalk', 660026, { code: 'busy', answer: '660026' }],
    ['feishu', 9499, { code: 'quoted', text: '9499' }],
    ['wecom', 45033, { code: 'quoted', text: '45033' }],
  ] as const)('of %s keeps the message after the code %i', async (kind, code, reason) => {
    const { channel, destination } = open(kind);
    receiver.answer = () => JSON.stringify({ code });
    const first = new Promise((resolve) => channel.post(() => message(destination), resolve, 'a'));
    expect(await first).toMatchObject({ state: 'waiting', reason });
  });

  it('of Slack holds for all ensembles together, and so does its Retry-After', async () => {
    const slack = { kind: 'slack', url: { text: receiver.url }, place: 'a' } as const;
    const startedMs = performance.now();
    await Promise.all([post(channelTo(slack), {}), post(channelTo(slack), {})]);
    expect(receiver.received[1]!.atMs - startedMs).toBeGreaterThanOrEqual(1_000);
    const webhook = { ...slack, kind: 'webhook' } as const;
    Object.assign(receiver, { status: 429, headers: { 'retry-after': '1' } });
    await channelTo(webhook).try({});
    receiver.status = 200;
    await post(channelTo(webhook), {});
    expect(receiver.received[3]!.atMs - receiver.received[2]!.atMs).toBeGreaterThanOrEqual(1_000);
  });
});

it.each([300001, 300005])('gives up at once if DingTalk does not know the token (%i)', async (errcode) => {
  const { channel, destination } = open('dingtalk');
  receiver.answer = () => JSON.stringify({ errcode, errmsg: 'token is not exist' });
  expect(await post(channel, message(destination))).toMatchObject({ reason: { code: 'refused' } });
  expect(receiver.received).toHaveLength(1);
});

it('names the subjects that a full queue has dropped, once it is empty', async () => {
  const channel = channelTo({ kind: 'webhook', url: { text: receiver.url }, place: 'a' });
  const dropped = new Promise((resolve) => {
    channel.onDropped = resolve;
  });
  for (let index = 0; index < 53; index += 1) void post(channel, {}, `${index}`);
  expect(await dropped).toEqual(['0', '1', '2']);
});

it.each([
  '{"ok":false,"error":"no such channel"}',
  '{"success":false}',
  '{"errcode":"40035"}',
  '{"code":1}',
  '{"code":200,"msg":"stored"}',
  'null',
])('counts a message as sent if a plain webhook answers 200 with %s', async (answer) => {
  receiver.answer = () => answer;
  const webhook = channelTo({ kind: 'webhook', url: { text: receiver.url }, place: 'a' });
  expect(await webhook.try({})).toBeNull();
});

it('gives a webhook, Alertmanager and Slack the severity and the fix', () => {
  expect(message({ kind: 'webhook' })).toMatchObject({
    level: 'soon',
    severity: 'warning',
    finding: { fix: 'Mend member-fault.\nsort < part1', procedure: 'replace' },
    symptoms: [{ rule: 'not-serving' }],
  });
  expect(message({ kind: 'alertmanager' })).toMatchObject([
    {
      labels: { severity: 'warning' },
      annotations: { description: expect.stringContaining('Mend member-fault.') },
    },
  ]);
  expect(message({ kind: 'slack' })).toEqual({
    text: expect.stringMatching(
      /^:large_orange_circle: Warning: The disk is full .*\n```sort &lt; part1```\n/s,
    ),
  });
});
