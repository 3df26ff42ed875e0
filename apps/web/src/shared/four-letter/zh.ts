import type { Message } from '../i18n/message.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  word: '命令',
  form: '显示方式',
  parsed: '解析后',
  raw: '原文',
  name: '名称',
  value: '值',
  again: '刷新',
  copy: '复制输出',
  copied: '已复制输出',
  asking: '正在查询…',
  readAt: ({ age }) => `${age}读取`,
  notParsed: '该响应是纯文本。',
  filter: '筛选名称',
  refused: ({ member, word }) => `${member} 禁用了 ${word}。`,
  byAdminServer: ({ word, url }) => `四字命令 ${word} 已被禁用，此响应来自 AdminServer：${url}`,
  silent: ({ member, word, cause }) => `${member} 未响应 ${word}：${cause}`,
  unasked: ({ member, word, cause }) => `未向 ${member} 查询 ${word}：${cause}`,
  possibleWatchers: ({ n }) => `${n} 个会话在上级节点设有 watch，若是递归 watch，也会收到通知：`,
  blind: '被禁用或没有响应的四字命令',
};
