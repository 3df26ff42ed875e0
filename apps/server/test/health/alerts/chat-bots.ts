import { createHmac } from 'node:crypto';
import { HOUR_MS } from '@vivarium/timeline';
import type { Received } from './receiver.ts';

// Group bots as the services document them: "Custom robots send group messages" and "Customize robot security
// settings" of DingTalk, "Custom bot usage guide" of Feishu, and "Group bot configuration" of WeCom. They import
// nothing from the product, and answer every refusal with the status 200.

export const TOKEN = '693a91f6-7b4c-4bc4-97a0-0ec2sifa5aaa';
export const SECRET = 'SEC0123456789abcdef';

export interface Bot {
  readonly path: string;
  /** The texts that the group has got. */
  readonly shown: string[];
  answer(request: Received): string;
}

type Refusal = readonly [code: number, message: string];

function bot(
  path: string,
  names: readonly [code: string, message: string],
  accept: (request: Received, isTooFast: (most: number, perMs: number) => boolean) => string | Refusal,
): Bot {
  const shown: string[] = [];
  const times: number[] = [];
  return {
    path,
    shown,
    answer(request) {
      const result = accept(
        request,
        (most, perMs) => times.filter((ms) => request.atMs - ms < perMs).length >= most,
      );
      times.push(request.atMs);
      if (typeof result === 'string') shown.push(result);
      const [code, message] = typeof result === 'string' ? [0, 'ok'] : result;
      return JSON.stringify({ [names[0]]: code, [names[1]]: message });
    },
  };
}

const queryOf = ({ path }: Received) => new URLSearchParams(path.split('?')[1]);
const sizeOf = ({ headers }: Received) => Number(headers['content-length']);
const isJson = ({ headers }: Received) => headers['content-type']?.startsWith('application/json');

export const dingtalk = (): Bot =>
  bot(`/robot/send?access_token=${TOKEN}`, ['errcode', 'errmsg'], (request, isTooFast) => {
    const [query, { msgtype, text }] = [queryOf(request), request.body];
    const timestamp = query.get('timestamp');
    const sign = createHmac('sha256', SECRET).update(`${timestamp}\n${SECRET}`).digest('base64');
    if (!isJson(request)) return [43004, '无效的HTTP HEADER Content-Type'];
    if (query.get('access_token') !== TOKEN)
      return [400101, `access_token ${query.get('access_token')} 不存在`];
    if (!(Math.abs(Date.now() - Number(timestamp)) < HOUR_MS)) return [310000, 'invalid timestamp'];
    if (query.get('sign') !== sign) return [310000, 'sign not match'];
    if (isTooFast(20, 60_000)) return [410100, '发送速度太快而限流'];
    if (msgtype !== 'text' || !text?.content) return [400105, '不支持的消息类型'];
    if (sizeOf(request) > 20_000) return [460101, 'message too long, exceed 20000 bytes'];
    return text.content.includes('Vivarium') ? text.content : [310000, 'keywords not in content'];
  });

export const feishu = (): Bot =>
  bot(`/open-apis/bot/v2/hook/${TOKEN}`, ['code', 'msg'], (request, isTooFast) => {
    const { timestamp, sign, msg_type: type, content } = request.body;
    const token = request.path.split('/').at(-1);
    if (token !== TOKEN) return [19001, `param invalid: incoming webhook access token invalid ${token}`];
    if (type === undefined) return [19002, 'params error, msg_type need'];
    const isSigned = sign === createHmac('sha256', `${timestamp}\n${SECRET}`).digest('base64');
    if (!isSigned || !(Math.abs(Date.now() - Number(timestamp) * 1_000) < HOUR_MS))
      return [19021, 'sign match fail or timestamp is not within one hour from current time'];
    if (isTooFast(100, 60_000) || isTooFast(5, 1_000)) return [11232, 'frequency limited'];
    const post = content?.post?.zh_cn ?? content?.post?.en_us;
    if (type !== 'post' || post === undefined || !isJson(request) || sizeOf(request) > 20_000)
      return [9499, 'Bad Request'];
    const nodes: { tag: string; text: string }[] = post.content.flat();
    return [post.title, ...nodes.map(({ tag, text }) => (tag === 'at' ? 'MENTION' : text))].join('\n');
  });

export const wecom = (): Bot =>
  bot(`/cgi-bin/webhook/send?key=${TOKEN}`, ['errcode', 'errmsg'], (request, isTooFast) => {
    const { msgtype, text } = request.body;
    if (queryOf(request).get('key') !== TOKEN) return [93000, `invalid webhook url, hint: ${request.path}`];
    if (isTooFast(20, 60_000)) return [45009, 'api freq out of limit'];
    if (msgtype !== 'text' || !text?.content) return [40008, 'invalid message type'];
    if (Buffer.byteLength(text.content) > 2_048) return [40058, 'text.content exceed max length 2048'];
    return text.content.replace(/<@[^>]+>/g, 'MENTION');
  });
