import type { ApplicationMessages } from '../../application.ts';
import type { enTexts } from './en.ts';
import type { ElasticJobZnode } from './znodes.ts';

export const zhTexts: typeof enTexts = { disabled: '已在配置中禁用' };

const STOPS = '运行中的实例会终止该作业，直到应用重启。';

export const zh: ApplicationMessages<ElasticJobZnode> = {
  process: ['服务器'],
  unit: ['作业'],
  copy: ['服务器'],
  roles: {
    jobServer: {
      noun: '服务器',
      label: 'ElasticJob 服务器',
      impact: '它会暂停作业，直到建立新会话。其他实例会接管它的分片。',
    },
  },
  columns: { name: '作业', instances: '实例', cron: '调度', shards: '分片' },
  legend: '服务器上有该作业的实例，且未被设为 DISABLED，才会运行该作业。',
  advice: {
    gone: () => ({
      consequence: '该命名空间下的作业都不会运行。',
      fix: '请确认包含这些作业的应用正在运行。',
    }),
    unitsDown: ({ units }) => {
      const [{ name, path, copies }] = units;
      const disabled = copies.find(({ state }) => state === 'disabled')?.process;
      return {
        consequence: `${units.length > 1 ? '这些作业' : `${name} `}不会运行。`,
        fix:
          disabled === undefined
            ? `请确认包含 ${name} 的应用正在运行。作业的状态可在 ElasticJob 控制台中查看。`
            : `服务器 ${disabled} 已对 ${name} 禁用。如非有意，请在 ElasticJob 控制台中启用它，或把 ${path}/servers/${disabled} 的值改为 ENABLED。`,
      };
    },
  },
  znodes: {
    root: () => ({ is: '定时作业的命名空间。', ifDeleted: `所有作业的配置都会丢失。${STOPS}` }),
    job: ({ job }) => ({
      is: `作业 ${job}，值是它的类名。`,
      ifDeleted: `它的配置会丢失。${STOPS}`,
      ifChanged: '类名与该值不一致的实例会拒绝启动。',
    }),
    config: ({ job }) => ({
      is: `作业 ${job} 的配置。除非设置了 overwrite，否则它优先于代码中的配置。`,
      ifDeleted: '作业会一直失败，直到有实例重启并写入代码中的配置。在控制台中做的修改会丢失。',
      ifChanged: '运行中的实例会立即应用新配置。',
    }),
    instances: ({ job }) => ({ is: `${job} 运行中实例的注册信息。`, ifDeleted: STOPS }),
    server: ({ job, server }) => ({
      is: `${server} 是否可以运行作业 ${job}。`,
      ifDeleted: `${server} 上的实例在重启前不会再分到分片。如果那里没有实例，该 znode 只是残留。`,
      ifChanged: 'DISABLED 会收回该服务器的分片，ENABLED 则让它重新运行该作业。',
    }),
    leader: ({ job }) => ({ is: `负责为 ${job} 分配分片的实例。`, ifDeleted: '各实例会重新选举 leader。' }),
    sharding: ({ job }) => ({
      is: `${job} 各分片的归属和状态。`,
      ifDeleted: '没有归属的分片在重新分片之前不会运行。',
    }),
  },
};
