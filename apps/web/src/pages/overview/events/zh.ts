import type { Message } from '../../../shared/i18n/message.ts';
import { formatInteger } from '../../../shared/i18n/plural.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  busiest: '最繁忙',
  routine: '最近一分钟的节点变更',
  'routine.created': ({ created, deleted }) =>
    `创建 ${formatInteger(created)} 个，删除 ${formatInteger(deleted)} 个`,
  'routine.changed': ({ n }) => `${formatInteger(n)} 次变更`,
  'routine.atLeast': ({ n }) => `至少 ${formatInteger(n)}`,
  list: '重要事件',
};
