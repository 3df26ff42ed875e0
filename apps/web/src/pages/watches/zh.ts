import type { Message } from '../../shared/i18n/message.ts';
import { formatInteger } from '../../shared/i18n/plural.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  title: 'Watch',
  heading: ({ n, watches, paths }) =>
    n === 0
      ? '各成员均未报告数据 watch。'
      : `${formatInteger(watches)} 个 watch，来自 ${formatInteger(n)} 个会话${paths ? `，涉及 ${formatInteger(paths)} 个路径` : ''}`,
  reading: '正在查询各成员…',
  noTotals: '没有成员提供 watch 数量。',
  uncounted: '不含一次性的子节点 watch。',
  unlisted: '成员不提供 watch 的明细。',
  unasked: 'watch 需手动列出',
  costly: '请选择“按路径”或“按会话”。watch 极多时，成员可能停顿片刻。',
  list: '列出 watch',
  'by.path': '按路径',
  'by.session': '按会话',
  path: '路径',
  onlyPath: '仅此路径',
  ask: '查询',
  sessions: '会话',
  session: '会话',
  count: 'watch 数',
  'most.sessions': 'watch 最多的会话',
  empty: '这里没有列出 watch，但仍可能存在子节点 watch 或上级节点的递归 watch。',
  'more.path': ({ shown, n }) =>
    `共 ${formatInteger(n)} 个路径，仅显示 watch 最多的 ${formatInteger(shown)} 个。`,
  'more.session': ({ shown, n }) =>
    `共 ${formatInteger(n)} 个会话，仅显示 watch 最多的 ${formatInteger(shown)} 个。`,
  host: '主机',
  and: ({ n }) => `另有 ${n} 个`,
  thunderingHerd: ({ n, path }) => `惊群：${path} 的一次变化会同时唤醒 ${n} 个会话。`,
  thunderingHerdAdvice: '在锁或选主中，请让每个客户端只对排在自己前一位的节点设置 watch。',
};
