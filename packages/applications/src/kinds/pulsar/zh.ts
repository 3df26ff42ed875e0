import type { ApplicationMessages } from '../../application.ts';
import { zh as bookkeeper } from '../bookkeeper/zh.ts';
import type { PulsarZnode } from './znodes.ts';

const storage = bookkeeper.texts;

export const zh: ApplicationMessages<PulsarZnode> = {
  process: ['服务器'],
  roles: {
    broker: { noun: 'broker', label: 'broker', impact: '它会离开集群，其 topic 会转移到其他 broker。' },
    ...storage.roles,
  },
  leaders: { leader: 'leader broker', ...storage.leaders },
  columns: { url: '服务地址', version: '版本', ...storage.columns },
  advice: {
    ...storage.advice,
    gone: () => ({ consequence: '生产和消费都会失败。', fix: '请确认 bookie 和 broker 正在运行。' }),
    noLeader: (problem) => {
      const own = problem.leader.role === 'auditor' ? storage.advice.noLeader?.(problem) : undefined;
      if (own !== undefined) return own;
      return problem.model.facts.brokers === 0
        ? {
            text: '没有运行中的 broker',
            consequence: '生产和消费都会失败。',
            fix: '请确认 broker 正在运行。',
          }
        : {
            consequence: '负载不再均衡，没有 owner 的 topic 可能无法分配。',
            fix: '请在 broker 的日志中查找选举失败的原因。',
          };
    },
  },
  znodes: {
    root: () => ({
      is: '集群的元数据：租户、topic、订阅和 ledger。',
      ifDeleted: '所有 topic 及其消息都会丢失。',
    }),
    ...storage.znodes,
    broker: ({ broker }) => ({
      is: `broker ${broker} 的注册信息和负载。`,
      ifDeleted: '在重新注册之前，该 broker 不会再分到 topic。',
    }),
    leader: () => ({ is: '负责负载均衡的 leader broker。', ifDeleted: 'broker 会重新选举 leader。' }),
    load: () => ({
      is: '在线的 broker、其 leader，以及负载均衡所用的数据。',
      ifDeleted: '在 broker 重新写入之前，topic 可能分配不均或无法分配。',
    }),
    owner: () => ({
      is: '每个 topic bundle 归哪个 broker 所有。',
      ifDeleted: '其他 broker 可能接管原 owner 仍在服务的 topic，其客户端会中断。',
    }),
    subscription: ({ topic, subscription }) => ({
      is: `订阅 ${subscription} 在 topic ${topic} 中的位置。`,
      ifDeleted: '该订阅会丢失，只有它还没读过的消息可能被删除。',
    }),
    topic: ({ tenant, namespace, topic }) => ({
      is: `topic ${tenant}/${namespace}/${topic} 的 ledger 列表。`,
      ifDeleted: '其消息将无法读取，ledger 则残留在 bookie 上。请使用 pulsar-admin topics delete。',
    }),
    topics: () => ({
      is: '各 topic 的 ledger 和订阅。',
      ifDeleted: '其消息将无法读取，ledger 则残留在 bookie 上。',
    }),
    schemas: () => ({
      is: '各 topic 的 schema 的存放位置。',
      ifDeleted: '消费者无法获取已存消息的 schema。',
    }),
    cluster: ({ cluster }) => ({
      is: `集群 ${cluster} 的地址和访问凭据。`,
      ifDeleted: '依赖该集群的 lookup 和复制会失败。',
    }),
    policies: () => ({
      is: '租户、命名空间、分区 topic 及其策略。',
      ifDeleted: '相关的 topic 将无法访问，或丢失保留策略和权限。',
    }),
  },
  oldTree:
    '旧的树里没有此后创建的 topic 和 ledger，其中的消息将无法读取，订阅也可能指向已删除的 ledger。请先停止所有 broker 和 bookie。',
};
