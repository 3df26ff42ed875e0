import type { Message } from '../i18n/message.ts';
import type { en } from './unobserved-en.ts';

export const zh: Record<keyof typeof en, Message> = {
  which: ({ names }) => `未观测：${names}。`,
  how: 'Vivarium 只轮询已指定的地址。要观测全部成员，请在 --connect、vivarium.yaml 的 connect 或添加集群时列出每个成员的客户端地址。',
  example: '根据配置，这些地址是：',
};
