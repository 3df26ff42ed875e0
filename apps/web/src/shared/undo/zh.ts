import type { Message } from '../i18n/message.ts';
import { formatInteger } from '../i18n/plural.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  title: '撤销此操作？',
  writes: ({ n }) => `撤销需要 ${formatInteger(n)} 次写入。`,
  writesAtMost: ({ n }) => `撤销最多需要 ${formatInteger(n)} 次写入，此后有变化的节点会被跳过。`,
  noWrites: '节点此后又有变化，没有可撤销的内容。',
  'step.skipped': '此后有变化，将跳过',
  transaction: ({ n }) =>
    `撤销会在一个事务中完成 ${formatInteger(n)} 次写入。只要其中有节点此后发生过变化，就不会撤销任何内容。`,
  more: ({ n }) => `仅列出前 ${formatInteger(n)} 项。`,
  showMore: '显示更多',
  steps: '撤销要执行的写入',
  'op.create': '创建',
  'op.delete': '删除',
  'op.setACL': '设置 ACL',
  'op.setQuota': '设置配额',
  wider: ({ n }) => `权限将放宽：${formatInteger(n)} 个节点恢复后的 ACL 比现在更宽松。`,
  'step.wider': 'ACL 更宽松',
  final: '此次撤销涉及的数据太大，执行后无法再撤销。',
  missingParents: '以下父节点已不存在，需先创建，其下的节点才能恢复：',
  restoredParents: '以下父节点已不存在，撤销时会一并恢复：',
  unchecked: '目前无法读取这些 znode，因此无法检查它们之后是否被修改过。撤销会在写入前再次检查。',
  lostParents: '撤销还会创建以下缺失的父节点，但不含数据。完成后请检查它们的 ACL：',
  'loss.containers': ({ n }) => `${formatInteger(n)} 个节点下有临时节点或顺序节点，可能是容器节点。`,
  'loss.kinds':
    '副本是持久节点，变空后 ZooKeeper 不会自动删除。开启 tap（见“设置”）后，容器节点和 TTL 节点的类型会保持不变。',
  'loss.kinds.undo':
    '撤销会将其恢复为持久节点，变空后 ZooKeeper 不会自动删除。开启 tap（见“设置”）后，容器节点和 TTL 节点的类型会保持不变。',
  'loss.counters.plan': ({ n, max }) =>
    `${formatInteger(n)} 个父节点的顺序计数器不会恢复。Vivarium 最多只能将计数器调高 ${formatInteger(max)}。`,
  'loss.counters.undo': ({ n, max }) =>
    `撤销不会恢复 ${formatInteger(n)} 个父节点的顺序计数器。Vivarium 最多只能将计数器调高 ${formatInteger(max)}。`,
  'loss.counters.result': ({ n, max }) =>
    `${formatInteger(n)} 个父节点的顺序计数器未恢复。Vivarium 最多只能将计数器调高 ${formatInteger(max)}。`,
  'loss.counters.effect':
    '在其下新建的顺序节点会重复使用旧序号：排在旧节点之前，或因 NodeExists 而失败。请在应用写入前确认它能接受这种情况。',
  'values.reading': '正在读取…',
  'values.before': '修改前',
  'values.after': '修改后',
  'values.written': '此次变更的结果',
  'values.undone': '撤销后',
  'values.notKept': '此次变更没有撤销记录，无法查看前后的值。',
  'values.noAfter': '此次写入的内容未保留。',
  'values.null': '此版本没有数据（null）。',
  'values.empty': '此版本的数据为空（0 字节）。',
  'values.deletedEmpty': '被删除的节点没有值。',
  'values.acl': '按现在或当时的 ACL，Vivarium 无权读取此值。',
  'values.masked': 'Vivarium 的配置隐藏了此值。每次查看都会记入审计日志。',
  'values.reveal': '显示',
  overtaken: ({ code }) =>
    `${code}：节点此后又被修改过，因此没有撤销。请先撤销之后的变更，或从历史中恢复这个值。`,
  openHistory: '查看历史',
  undo: '撤销',
};
