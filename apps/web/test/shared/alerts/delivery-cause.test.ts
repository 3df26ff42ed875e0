import { expect, it } from 'vitest';
import { deliveryCauseText } from '../../../src/shared/alerts/delivery-cause.ts';
import { zh } from '../../../src/shared/alerts/zh.ts';
import { translate } from '../../../src/shared/i18n/message.ts';

it.each([
  [{ code: 'redirected', status: 307 }, 'HTTP 307：不跟随重定向'],
  [{ code: 'timedOut', seconds: 5 }, '5 秒内没有响应'],
  [{ code: 'queueFull' }, '排队的消息过多'],
  [
    { code: 'badAddress', place: 'alerts.to[0]', error: 'no such file' },
    '接收方的 URL 无法读取或无效，请检查 alerts.to[0]',
  ],
  [{ code: 'quoted', text: 'ECONNREFUSED' }, 'ECONNREFUSED'],
] as const)('shows the failed alert delivery %j on the Chinese page as "%s"', (reason, expected) => {
  const text = deliveryCauseText(reason, translate(zh));
  expect(text).toBe(expected);
});
