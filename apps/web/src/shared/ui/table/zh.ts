import type { Message } from '../../i18n/message.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  loading: '正在加载…',
  empty: '暂无内容。',
  noMatch: '没有符合筛选条件的内容。',
  name: '名称',
  value: '数值',
  time: '时间',
  event: '事件',
  back: '关闭详情（Esc）',
  actions: '操作',
  waiting: ({ n }) => `显示新增的 ${n} 行`,
};
