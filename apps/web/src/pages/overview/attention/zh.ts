import type { Message } from '../../../shared/i18n/message.ts';
import { formatInteger } from '../../../shared/i18n/plural.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  applications: ({ n }) => `${formatInteger(n)} 个应用需要处理。`,
  title: '需要处理',
  open: '打开健康页',
  all: ({ n }) => `在健康页查看全部 ${formatInteger(n)} 个`,
  todo: '处理方法',
  'outage.start': ({ names }) => `启动 ${names}`,
  'outage.start.some': ({ n, names }) => `启动 ${names} 中的 ${n} 个`,
  'outage.start.weighted': '选出 leader 需要在过半数的分组中各获得过半权重。',
  'outage.uncertain': '集群可能仍在为客户端服务。请先检查本机的网络、VPN 或隧道，再检查各成员。',
  'outage.start.one': ({ needed, voters }) =>
    `启动其中一个即可：选出 leader 需要 ${voters} 个投票成员中的 ${needed} 个。`,
  'outage.start.more': ({ n, needed, voters }) =>
    `请至少启动其中 ${n} 个：选出 leader 需要 ${voters} 个投票成员中的 ${needed} 个。`,
  'outage.files': '如果有成员丢失过数据文件或从备份恢复过，启动任何成员之前请先阅读手册，否则可能丢失写入。',
  'outage.none': '请检查服务器是否在运行，以及 Vivarium 能否连接到它们。',
  'outage.next': '打开集群页',
  'outage.or': ' 或 ',
  'outage.sessions': '在此之前会话不会过期，锁和临时节点都会保留。',
};
