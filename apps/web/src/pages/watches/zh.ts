import type { Message } from '../../shared/i18n/message.ts';
import { formatInteger } from '../../shared/i18n/plural.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  title: 'Watch',
  heading: ({ n, watches }) =>
    n === 0
      ? '各成员均未报告数据 watch。'
      : `${formatInteger(n)} 个会话共注册了 ${formatInteger(watches)} 个 watch。`,
  reading: '正在查询各成员…',
  readAt: ({ age }) => `${age}读取`,
  again: '刷新',
  'total.watches': 'watch 数',
  'total.paths': '被 watch 的路径',
  'total.sessions': '注册了 watch 的会话',
  fromWchs: '来自 wchs 命令；ZooKeeper 的统计不含一次性的子节点 watch',
  noTotals: '没有成员提供 watch 数量。',
  unlisted: '成员不提供 watch 的明细。',
  none: '没有列出任何 watch。',
  unasked: 'watch 需手动列出，请选择列出方式：',
  costly: '此操作会让每个成员列出其全部 watch（wchc）。watch 极多时，成员可能停顿片刻。',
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
  'most.sessions.caption': 'watch 随会话结束而失效',
  'most.paths': '被 watch 最多的路径',
  'most.paths.caption': '按注册了 watch 的会话数排序',
  empty: '这里没有列出 watch，但仍可能存在子节点 watch 或上级节点的递归 watch。',
  'more.path': ({ shown, n }) =>
    `共 ${formatInteger(n)} 个路径，仅显示 watch 最多的 ${formatInteger(shown)} 个。`,
  'more.session': ({ shown, n }) =>
    `共 ${formatInteger(n)} 个会话，仅显示 watch 最多的 ${formatInteger(shown)} 个。`,
  host: '主机',
  filter: '筛选已列出的 watch',
  and: ({ n }) => `另有 ${n} 个`,
  thunderingHerd: ({ n, path }) => `惊群：${path} 的一次变化会同时唤醒 ${n} 个会话。`,
  thunderingHerdAdvice: '在锁或选主中，请让每个客户端只对排在自己前一位的节点设置 watch。',
};
