import type { ApplicationMessages } from '../../application.ts';
import type { en } from './en.ts';
import type { DruidZnode } from './znodes.ts';

const NOT_FOUND = '客户端将无法发现它。';

const election = (role: string) => () => ({
  is: `主 ${role} 的选举，序号最小者当选。`,
  ifDeleted: `leader 可能变更，短时间内可能同时有两个主 ${role}。`,
});

const texts: ApplicationMessages<DruidZnode> = {
  process: ['服务器'],
  roles: {
    broker: { noun: 'broker', label: 'broker', impact: '它会离开 Druid，router 会把查询发给其他 broker。' },
    coordinator: { noun: 'coordinator', label: 'Druid coordinator', impact: '它会离开 Druid。' },
    overlord: { noun: 'overlord', label: 'Druid overlord', impact: '它会离开 Druid。' },
    historical: {
      noun: 'Historical 服务器',
      label: 'Druid Historical 服务器',
      impact: '它会离开 Druid，其 segment 由其他服务器加载。',
    },
    middleManager: { noun: 'MiddleManager', label: 'MiddleManager', impact: '它不再接收新任务。' },
    router: { noun: 'router', label: 'Druid router', impact: NOT_FOUND },
    server: { noun: '服务器', label: 'Druid 服务器', impact: NOT_FOUND },
  },
  leaders: { coordinator: '主 coordinator', overlord: '主 overlord' },
  advice: {
    gone: () => ({
      consequence: '查询和数据摄入都会失败。',
      fix: '请确认 Druid 的各项服务正在运行。如果它们仍在运行，请在日志中查找连不上 ZooKeeper 的原因。',
    }),
    noLeader: ({ leader: { role } }) => ({
      consequence:
        role === 'coordinator'
          ? '新的 segment 不会被加载，故障服务器上的 segment 也不会补齐。'
          : '无法提交或启动摄入任务。',
      fix: `请确认有 ${role} 正在运行。如果已在运行，请查看其日志，并确认它能连上元数据库。`,
    }),
    backlog: () => ({
      consequence: '这些 segment 暂时还不能在该服务器上查询。',
      fix: '请查看该 Historical 服务器的日志，并检查其 segment 缓存和深度存储。',
    }),
  },
  znodes: {
    root: () => ({
      is: '在线的服务器和选举。持久的状态保存在元数据库中。',
      ifDeleted: '查询和任务可能失败，直到所有服务重启。',
    }),
    server: ({ role, server }) => ({
      is: `${server} 作为 ${role} 的注册信息。`,
      ifDeleted: '在它重新注册之前，其他服务会认为它已下线。',
    }),
    coordinators: election('coordinator'),
    overlords: election('overlord'),
    announcements: () => ({
      is: '提供 segment 的服务器。',
      ifDeleted: '依赖该列表的 broker 不再查询这些服务器，结果可能不完整。',
    }),
    segments: () => ({
      is: '每台服务器提供的 segment。',
      ifDeleted: '依赖该列表的 broker 会漏掉这些 segment，结果可能不完整。',
    }),
    loadQueue: () => ({
      is: '加载和卸载 segment 的指令，由 coordinator 写入。',
      ifDeleted: 'coordinator 会认为这些指令已完成，直到下一轮发现 segment 缺失。',
    }),
    indexer: () => ({
      is: 'worker、其任务以及各任务的状态。',
      ifDeleted: 'overlord 可能把运行中的任务当作已失败。',
    }),
  },
};

const SOURCE = 'internal-discovery 的子节点';

export const zh: typeof en = {
  texts,
  none: {
    broker: {
      text: '没有运行中的 broker',
      evidence: '其他服务器已注册，但没有 broker。',
      source: SOURCE,
      consequence: '查询会失败。',
      fix: '请确认有 broker 正在运行。它加载完 segment 列表后才会注册。',
    },
    historical: {
      text: '没有运行中的 Historical 服务器',
      evidence: '其他服务器已注册，但没有 Historical 服务器。',
      source: SOURCE,
      consequence: '查询会漏掉所有已发布的 segment，摄入任务也无法移交 segment。',
      fix: '请确认有 Historical 服务器正在运行。它加载完缓存的 segment 后才会注册。',
    },
  },
};
