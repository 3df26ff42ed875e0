import type { Message } from '../i18n/message.ts';
import { count } from '../i18n/plural.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  region: '所显示的时刻',
  asOf: ({ time }) => `${time} 时的状态`,
  asOfZxid: ({ zxid }) => `zxid ${zxid} 之后的状态`,
  facts: ({ day, age }) => `${day}，${age}，只读`,
  'backup.title': ({ time }) => `${time} 的备份`,
  'backup.inexact': ({ day, age }) => `${day}，${age}，只读，不是同一时刻的状态`,
  'backup.comparing': ({ n }) => `为了比较，已读取 ${count(n)} 个当前的 znode`,
  'backup.gone': '此备份不存在，可能已被删除',
  'backup.failed': '无法打开此备份',
  readOnly: '只读',
  before: '上一次更改',
  after: '下一次更改',
  'before.none': '此路径及其下级没有更早的更改记录',
  'after.none': '此路径及其下级没有更晚的更改记录',
  'members.epoch': ({ epoch }) => `当时的 epoch 为 ${epoch}`,
  'members.unknown': '未知：Vivarium 没有当时由谁担任 leader 的记录。',
  'members.down': '无应答',
  live: '返回实时',
  reading: '正在读取历史状态…',
  'early.title': ({ day, time }) => `Vivarium 对此集群的记录始于 ${day} ${time}`,
  'early.none': 'Vivarium 还没有此集群的记录',
  'early.go': '显示最早的状态',
  'gap.title': '那一时刻 Vivarium 没有在记录',
  'gap.why': 'Vivarium 的历史中缺少当时的事务。',
  'noTap.title': '未记录历史状态',
  'noTap.why':
    '当前显示的是实时节点树。要记录历史状态，Vivarium 须以 ZooKeeper observer 身份连接（--tap）。通过 Vivarium 所做的更改见“审计”页。',
  'noTap.audit': '打开审计',
};
