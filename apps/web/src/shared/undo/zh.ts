import type { Message } from '../i18n/message.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  title: '撤销此操作？',
  writes: ({ n }) => (Number(n) === 1 ? '撤销将发送 1 次写入：' : `撤销将通过后台任务发送 ${n} 次写入：`),
  more: ({ n }) => `另有 ${n} 次`,
  expects: ({ version }) => `，期望版本 ${version}`,
  cancel: '取消',
  undone: '已撤销',
  undoing: '已开始撤销，可在“任务”页查看进度。',
  undo: '撤销',
};
