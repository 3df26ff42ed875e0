import { createHmac } from 'node:crypto';
import type { TextLanguage } from '@vivarium/base';
import type { AlertDestinationKind } from '@vivarium/contract';
import type { SendLimit } from './send-rate.ts';

/** A message for a group chat, as plain text. */
export interface ChatText {
  readonly heading: string;
  readonly lines: readonly string[];
  readonly link: { readonly text: string; readonly url: string };
  readonly language: TextLanguage;
}

/** An HTTP request to a destination. */
export interface OutgoingRequest {
  readonly address: URL;
  readonly body: unknown;
}

/** The rules of a chat's group bots, from its documentation. Each answers a refusal with a code in a JSON body. */
export interface ChatService {
  /** Returns the JSON of a message, in a form that interprets no markup and mentions nobody. */
  body(text: ChatText): object;
  fits(text: ChatText): boolean;
  sign?(request: OutgoingRequest, secret: string, nowMs: number): OutgoingRequest;
  readonly rates: readonly SendLimit[];
  /** Codes for a wrong token, signature or message. After any other code, the message is repeated. */
  readonly final: readonly number[];
  /** The time to wait after a code that is known to mean throttling, ms. */
  readonly busy: Readonly<Record<string, number>>;
}

/** The windows are a little longer than documented, because the service counts a request when it arrives. */
const MINUTE_WINDOW_MS = 65_000;
const SECOND_WINDOW_MS = 1_500;
/** DingTalk and Feishu allow a request of 20,000 bytes. This leaves room for the signature. */
const BODY_BYTES_MAX = 19_800;

const joined = ({ heading, lines, link }: ChatText): string =>
  [heading, ...lines, `${link.text} ${link.url}`].join('\n');
const isSmall = (body: object): boolean => Buffer.byteLength(JSON.stringify(body)) <= BODY_BYTES_MAX;
const hmac = (key: string, data: string): string => createHmac('sha256', key).update(data).digest('base64');

/** DingTalk mentions only those whom the field `at` lists. It blocks a bot that sends too fast for 10 minutes. */
const dingtalk: ChatService = {
  body: (text) => ({ msgtype: 'text', text: { content: joined(text) } }),
  fits: (text) => isSmall(dingtalk.body(text)),
  sign({ address, body }, secret, nowMs) {
    const signed = new URL(address);
    signed.searchParams.set('timestamp', String(nowMs));
    signed.searchParams.set('sign', hmac(secret, `${nowMs}\n${secret}`));
    return { address: signed, body };
  },
  rates: [{ most: 20, perMs: MINUTE_WINDOW_MS }],
  final: [40035, 43004, 300001, 300005, 310000, 400101, 400105, 460101],
  busy: { 130101: 600_000, 410100: 600_000, 660026: MINUTE_WINDOW_MS },
};

/** Feishu's type `text` interprets `<at>`, while the text nodes of `post` are literal. Lark has the same interface. */
const feishu: ChatService = {
  body({ heading, lines, link, language }) {
    const content = [
      ...lines.map((text) => [{ tag: 'text', text }]),
      [
        URL.canParse(link.url)
          ? { tag: 'a', text: link.text, href: link.url }
          : { tag: 'text', text: link.text },
      ],
    ];
    const locale = language === 'zh' ? 'zh_cn' : 'en_us';
    return { msg_type: 'post', content: { post: { [locale]: { title: heading, content } } } };
  },
  fits: (text) => isSmall(feishu.body(text)),
  sign({ address, body }, secret, nowMs) {
    const timestamp = String(Math.floor(nowMs / 1_000));
    // Unlike at DingTalk, the time and the secret are the key, and the signed data are empty.
    return { address, body: { timestamp, sign: hmac(`${timestamp}\n${secret}`, ''), ...(body as object) } };
  },
  rates: [
    { most: 100, perMs: MINUTE_WINDOW_MS },
    { most: 5, perMs: SECOND_WINDOW_MS },
  ],
  final: [19001, 19002, 19021, 19022, 19024],
  busy: { 11232: 10_000 },
};

/** WeCom reads `<@user>` and `<a>` in a text and has no escape, so such a bracket becomes a full-width one. */
const wecomContent = (text: ChatText): string => joined(text).replace(/<(?=@|\/?a\b)/gi, '＜');

const wecom: ChatService = {
  body: (text) => ({ msgtype: 'text', text: { content: wecomContent(text) } }),
  fits: (text) => Buffer.byteLength(wecomContent(text)) <= 2_048,
  rates: [{ most: 20, perMs: MINUTE_WINDOW_MS }],
  final: [40008, 40058, 93000],
  busy: { 45009: MINUTE_WINDOW_MS },
};

export const CHAT_SERVICES: Readonly<Partial<Record<AlertDestinationKind, ChatService>>> = {
  dingtalk,
  feishu,
  lark: feishu,
  wecom,
};
