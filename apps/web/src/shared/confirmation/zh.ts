import type { Message } from '../i18n/message.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  limitUnknown: '部分成员未经检查，仍要写入吗？',
  unmasks: '要让已隐藏的值变为可见吗？',
  harms: '要更改应用的节点吗？',
  confirm: '仍然写入',
};
