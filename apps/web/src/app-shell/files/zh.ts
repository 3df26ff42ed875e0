import type { Message } from '../../shared/i18n/message.ts';
import { formatInteger } from '../../shared/i18n/plural.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  copies: ({ name, n }) => `${name}：共 ${formatInteger(n)} 个副本，可切换到其他副本`,
  readOnly: '只读',
  'readOnly.why': 'Vivarium 不会写入这些文件',
  region: '当前显示的状态',
  last: ({ name, time }) => `${name} 最后一个事务之后的状态，${time}`,
  'last.good': ({ name, time }) => `${name} 最后一个完好事务之后的状态，${time}`,
  'last.snapshot': ({ name, zxid }) => `${name} 快照中的状态，zxid ${zxid}`,
  damage: ({ file, byte }) =>
    `${file} 从第 ${formatInteger(byte)} 字节起无法读取，或与之前的历史不衔接。此后的事务不在这棵树中。`,
  skipped: ({ file }) => `${file} 更新，但无法加载，日志也没有覆盖到它。`,
  fuzzy:
    '这不是同一时刻的状态：生成快照期间树仍可能变化，且没有日志能将其补全。树中可能只包含部分之后的修改。',
  seeFiles: '查看诊断结论',
  goTo: '跳转到时间或 zxid',
  'goTo.wrong': '请输入 zxid（如 0x1a2）或时间（如 2025-03-01 14:05:00）',
  'reading.tree': ({ name }) => `正在读取 ${name} 的树…`,
  'reading.activity': ({ name }) => `正在读取 ${name} 的日志…`,
  bytes: ({ done, total }) => `已读 ${done}，共约 ${total}`,
  txns: ({ n }) => `${formatInteger(n)} 个事务`,
  failed: ({ name, why }) => `无法读取 ${name} 的文件：${why}。请检查磁盘后重新打开。`,
  noTree: ({ name }) => `${name} 无法还原出树`,
  'noTree.why': '没有可加载的快照，日志也不是从第一个事务开始的。能读取的事务可在“活动”页查看。',
  seeActivity: '打开活动页',
  'timeline.zxid': ({ name }) => `${name} 的最后 zxid`,
  'timeline.each': ({ span }) => `来自日志 · 每格 ${span}`,
  'timeline.none': '日志中没有可读取的事务',
  'timeline.last': '最后一条记录',
  'timeline.pick': '查看更早时刻的树',
};
