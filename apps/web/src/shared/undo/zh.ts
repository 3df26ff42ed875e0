import type { Message } from '../i18n/message.ts';
import { count } from '../i18n/plural.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  title: '撤销此操作？',
  writes: ({ n }) => (Number(n) === 1 ? '撤销将发送 1 次写入：' : `撤销将通过后台任务发送 ${n} 次写入：`),
  more: ({ n }) => `另有 ${n} 次`,
  expects: ({ version }) => `，期望版本 ${version}`,
  wider: ({ n }) => `权限将放宽：${count(n)} 个节点恢复后的 ACL 比现在更宽松。`,
  'step.wider': '（ACL 更宽松）',
  missingParents: '以下父节点此后已被删除，其下的节点无法恢复：',
  'loss.kinds':
    '其中的 TTL 节点和容器节点会变成持久节点，ZooKeeper 不会再自动删除它们。Vivarium 只有在使用 --tap 时才能识别这两类节点。',
  'loss.kinds.undo':
    '撤销后，原有的 TTL 节点和容器节点会恢复为持久节点。Vivarium 只有在使用 --tap 时才能识别这两类节点。',
  'loss.counters.plan': ({ n, max }) =>
    `${count(n)} 个父节点的顺序计数器不会恢复，因为需要增加的值超过 ${count(max)}。`,
  'loss.counters.undo': ({ n, max }) =>
    `撤销不会恢复 ${count(n)} 个父节点的顺序计数器，因为需要增加的值超过 ${count(max)}。`,
  'loss.counters.result': ({ n, max }) =>
    `${count(n)} 个父节点的顺序计数器未恢复，因为需要增加的值超过 ${count(max)}。`,
  'loss.counters.effect':
    '在其下新建的顺序节点会重复使用旧序号：排在旧节点之前，或因 NodeExists 而失败。请在应用写入前确认它能接受这种情况。',
  cancel: '取消',
  undone: '已撤销',
  close: '关闭',
  undo: '撤销',
};
