import type { Message } from '../i18n/message.ts';
import type { en } from './holder-en.ts';

export const zh: Record<keyof typeof en, Message> = {
  'holder.lock': ({ name }) => `${name} 正持有这把锁。`,
  'holder.election': ({ name }) => `${name} 是这个选举的 leader。`,
  'holder.session': ({ name, session }) => `${name}（会话 ${session}）`,
  'holder.next': ({ next }) => `${next} 将接替它。`,
  'holder.nobody': '目前没有等待者，下一个发起请求的客户端将接替它。',
  'holder.shared': '其他读者将继续持有这把锁。',
  'holder.risk': '当前客户端可能不会察觉，导致两个客户端同时工作。如果它仍在运行，请先停止它。',
  'delete.ephemeral': '这是临时节点。其客户端可能靠它持有锁或注册服务，且不一定会重新创建它。',
};
