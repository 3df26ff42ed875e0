import { count } from '@vivarium/base';
import type { en } from './en.ts';

export const zh: typeof en = {
  'no-leader': () => '连接不到 leader',
  'two-leaders': ({ value }) => `${value} 个成员都自称 leader`,
  'member-silent': ({ about }) => `${about} 无响应`,
  'leader-changes': ({ value }) => `10 分钟内发生了 ${value} 次选举`,
  outstanding: ({ about, value }) => `${about} 有 ${count(value)} 个请求在排队`,
  fsync: ({ about, value }) => `${about} 将事务日志写入磁盘需要 ${count(value)} 毫秒`,
  'open-files': ({ about, value }) => `${about} 已使用 ${value}% 的文件描述符`,
  lag: ({ about, value }) => `${about} 落后 leader ${count(value)} 个事务`,
  znodes: ({ value }) => `znode 数一天内增长了 ${count(value)}%`,
  certificate: ({ about, value }) =>
    value < 0 ? `${about} 的证书已过期` : `${about} 的证书将在 ${value} 天后到期`,
  audit: () => '审计日志无法写入，因此 Vivarium 拒绝所有写入',
  overloaded: () => 'Vivarium 已过载，所有集群的检查都会延迟。请为它分配更多 CPU',
  'no-approval': ({ about }) => `未经另一人批准的写入：${about}`,
};
