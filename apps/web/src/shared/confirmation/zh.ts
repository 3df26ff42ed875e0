import type { Message } from '../i18n/message.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  type: ({ name }) => `输入 ${name} 以确认`,
  confirm: '仍然写入',
};
