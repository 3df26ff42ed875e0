import type { Message } from '../../../shared/i18n/message.ts';
import { count } from '../../../shared/i18n/plural.ts';
import { SPAN_ZH } from '../../../shared/i18n/span-text.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  ...SPAN_ZH,
  none: '最近 7 天没有记录到重要事件。',
  'none.since': ({ time }) => `自 ${time} Vivarium 开始观测以来，没有记录到重要事件。`,
  waiting: '正在读取事件…',
  list: '重要事件',
  times: ({ n, span }) => `${span}内 ${count(n)} 次`,
  elected: ({ name }) => `${name} 成为 leader`,
  'elected.unseen': '选出了新的 leader（未观测到是哪个成员）',
  'elected.epoch': ({ epoch }) => `epoch ${epoch}`,
  'elected.gap': ({ took }) => `写入中断约 ${took}`,
  quorumLost: '失去多数派',
  treeLost: '节点树已丢失或被替换',
  memberDown: ({ name }) => `${name} 停止应答`,
  memberUnreachable: ({ name }) => `从本机连接不到 ${name}`,
  memberBack: ({ name }) => `${name} 恢复应答`,
  'memberBack.away': ({ took }) => `无应答持续了 ${took}`,
  roleTaken: ({ name, path }) => `客户端 ${name} 在 ${path} 的选举中当选`,
  'roleTaken.masked': ({ path }) => `一个客户端（名称已隐藏）在 ${path} 的选举中当选`,
  'roleTaken.expired': '上一任当选者的会话已过期',
  'roleTaken.closed': '上一任当选者已关闭会话',
  'roleTaken.deleted': '上一任当选者的 znode 已被删除',
  joined: ({ name }) => `${name} 已在 ZooKeeper 中注册`,
  left: ({ name }) => `${name} 在 ZooKeeper 中的注册已消失`,
  'left.expired': '其会话已过期',
  'left.closed': '它关闭了会话',
  'left.deleted': '其 znode 已被删除',
  'left.silent': '心跳已停止，会话很可能已过期',
  configured: ({ name, version }) => `配置节点 ${name} 更新到版本 ${version}`,
  'configured.many': ({ n }) => `${count(n)} 个配置节点已更新`,
  subtreeDeleted: ({ path, n }) => `${path} 及其下至少 ${count(n)} 个 znode 已被删除`,
  viaVivarium: ({ action }) => `通过 Vivarium ${action}`,
};
