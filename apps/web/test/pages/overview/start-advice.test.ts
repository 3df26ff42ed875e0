import { expect, it } from 'vitest';
import { en } from '../../../src/pages/overview/attention/en.ts';
import { startAdvice } from '../../../src/pages/overview/attention/start-advice.ts';
import { zh } from '../../../src/pages/overview/attention/zh.ts';
import { en as sharedEn } from '../../../src/shared/i18n/en.ts';
import { translate } from '../../../src/shared/i18n/message.ts';
import { zh as sharedZh } from '../../../src/shared/i18n/zh.ts';

const OBSERVER = 9;

it.each([
  [3, [2, 3], 'Start zk-2 or zk-3', '启动 zk-2 或 zk-3'],
  [2, [2], 'Start zk-2', '启动 zk-2'],
  [5, [3, 4, 5], 'Start zk-3, zk-4 or zk-5', '启动 zk-3、zk-4 或 zk-5'],
  [5, [2, 3, 4, 5], 'Start 2 of zk-2, zk-3, zk-4, zk-5', '启动 zk-2、zk-3、zk-4、zk-5 中的 2 个'],
])(
  'with %i voters, of which %j are down, and a stopped observer, advises: %s',
  (voters, down, english, chinese) => {
    const lost = {
      voters,
      needed: Math.floor(voters / 2) + 1,
      answering: voters - down.length,
      silent: [...down, OBSERVER].map((id) => ({ id, name: `zk-${id}` })),
    };
    expect(startAdvice(lost, [OBSERVER], translate(en), translate(sharedEn))?.title).toBe(english);
    expect(startAdvice(lost, [OBSERVER], translate(zh), translate(sharedZh))?.title).toBe(chinese);
  },
);
