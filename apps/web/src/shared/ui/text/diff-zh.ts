import type { Message } from '../../i18n/message.ts';
import type { en } from './diff-en.ts';

export const zh: Record<keyof typeof en, Message> = {
  folded: ({ n }) => `显示未更改的 ${n} 行`,
  lineEnds: ({ from, to }) => `所有换行符将从 ${from} 变为 ${to}。`,
};
