import type { Message } from '../../../../shared/i18n/message.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  none: 'Vivarium 没有此节点的撤销记录。',
  noTap: '开启 tap 后才会逐条列出其他客户端的写入。',
  'noTap@files': '这些文件中没有事务日志，无法得知更早的版本。',
  from: ({ zxid }) => `从 zxid ${zxid} 起记录了所有客户端的写入。`,
  others: ({ what }) =>
    `有人${what}：可能是其他客户端，也可能是 Vivarium 中没有撤销记录的操作（如超大任务）。`,
  'others.created': '创建了此节点',
  'others.deleted': '删除了此节点',
  'others.recreated': '删除并重建了此节点',
  'others.data': ({ n }) => `写入了 ${n} 次数据`,
  'others.acl': ({ n }) => `修改了 ${n} 次 ACL`,
  and: '，',
  session: ({ id }) => `会话 ${id}`,
  isUndo: '撤销操作',
  isUndone: '已撤销',
  isUnconfirmed: '结果未确认',
  restoreBefore: '恢复修改前的值…',
  backups: '备份中的值',
  'backups.unlisted': '无法列出备份，其中可能有更早的值。',
  'backups.more': ({ n }) => `显示更早的备份（${n}）`,
  backup: '备份中的值',
  'backup.loading': '正在加载备份…',
  'backup.missing': '此备份中没有这个节点。',
  'backup.masked': '此值已隐藏。如需查看或恢复，请打开此备份中的节点树。',
  'backup.then': ({ version }) => `备份中（v${version}）`,
  'backup.now': '当前',
  current: '节点当前就是这个值。',
};
