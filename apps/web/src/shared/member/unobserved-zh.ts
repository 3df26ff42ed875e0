import type { Message } from '../i18n/message.ts';
import type { en } from './unobserved-en.ts';

export const zh: Record<keyof typeof en, Message> = {
  which: ({ names }) => `未观测：${names}。`,
  inSync: ({ n, all }) => `leader 报告 ${all} 个 follower 中有 ${n} 个已同步。`,
};
