import type { Message } from '../i18n/message.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  title: '部分成员未经检查，仍要写入吗？',
  confirm: '仍然写入',
};
