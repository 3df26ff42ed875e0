import type { Message } from '../../shared/i18n/message.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  title: '搜索',
  caption: '在所有可读节点的名称和数据中查找',
  query: '要查找的文本',
  queryGlob: '带通配符的文本：* 匹配任意文本，? 匹配一个字符',
  under: '路径范围',
  names: '节点名称',
  data: '节点数据',
  as: '匹配方式',
  text: '纯文本',
  glob: '通配符',
  matchCase: '区分大小写',
  start: '搜索',
  measure: '统计大小',
  hits: '结果',
  sizes: '最大的节点与子树',
  hint: '结果会实时显示。停止搜索后，已找到的结果保留在“任务”中。',
  sizesHint: '列出某路径下数据最大的节点、最大的子树和子节点最多的节点。',
  none: '没有结果。',
  node: '数据最大的节点',
  subtree: '最大的子树',
  children: '子节点最多的节点',
  znodes: ({ n }) => `${n} 个节点`,
  tooLong: ({ max, n }) => `文本有 ${n} 个字符，最多可搜索 ${max} 个。`,
  atLeast: '请选择搜索内容：节点名称、节点数据或两者。',
};
