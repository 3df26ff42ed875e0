import type { Message } from '../i18n/message.ts';
import { formatInteger } from '../i18n/plural.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  open: ({ name }) => `打开 ${name}`,
  pending: '正在检查是否有应用在使用它…',
  failed: 'Vivarium 无法确定是否有应用在使用它。',
  'failed.why': '因此按正在使用处理。',
  below: ({ name, root }) => `其中包含位于 ${root} 的 ${name}。`,
  more: ({ n, names }) => `对应用还有 ${formatInteger(n)} 项影响${names ? `：${names}` : ''}。`,
  safe: '此操作是安全的。',
  ifDeleted: ({ effect }) => `如果删除：${effect}`,
  ifChanged: ({ effect }) => `如果修改：${effect}`,
  command: ({ name }) => `建议改用 ${name} 自己的命令：`,
};
