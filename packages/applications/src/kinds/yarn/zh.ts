import type { ApplicationMessages } from '../../application.ts';
import type { Advice, RuleInput } from '../../model/problem.ts';
import { contendersIn } from '../hadoop-elector.ts';
import type { YarnZnode } from './znodes.ts';

const WHY_NOT_ACTIVE =
  '日志中查找“Exception handling the winning of election”。队列配置有误，或已保存的应用无法恢复，都会使它无法变为 active。';

function nobodyActive({ model }: RuleInput): Advice {
  const { last } = contendersIn(model);
  return {
    text: '没有 active ResourceManager',
    ...(last === undefined ? {} : { evidence: `${last} 赢得了上一次选举，但没有持有锁。` }),
    consequence: '无法提交应用，运行中的应用也分配不到新的 container。',
    fix: `请确认 ResourceManager 正在运行${last === undefined ? '' : `，例如 ${last}`}。如果它已在运行，请在它的${WHY_NOT_ACTIVE}`,
  };
}

export const zh: ApplicationMessages<YarnZnode> = {
  process: ['ResourceManager'],
  roles: {
    resourceManager: {
      noun: 'ResourceManager',
      label: 'ResourceManager',
      impact: '它会退出选举。如果它是 active，备用 ResourceManager 可以接管。',
    },
  },
  leaders: { active: 'active ResourceManager' },
  summary: ({ facts: { active } }) => {
    if (active?.is === 'held') return `${active.by} 是 active ResourceManager。`;
    return active?.is === 'vacant' ? '没有 active ResourceManager。' : '无法确定 active ResourceManager。';
  },
  advice: {
    gone: nobodyActive,
    noLeader: nobodyActive,
    leaderChanges: () => ({
      consequence: '每次切换期间调度都会暂停。如果胜出者总是无法变为 active，YARN 就不可用。',
      fix: `请在每个 ResourceManager 的${WHY_NOT_ACTIVE}`,
    }),
  },
  znodes: {
    lock: () => ({
      is: 'active ResourceManager 持有的锁。',
      ifDeleted: '会开始一次选举。在胜出者加载完已保存的应用之前，调度会暂停。',
    }),
    breadcrumb: () => ({
      is: '赢得上一次选举的 ResourceManager 的名称。',
      ifDeleted: '下一个胜出者会重新写入。在此之前，从 ZooKeeper 看不出谁是 active。',
    }),
    root: () => ({
      is: '一个集群的 active ResourceManager 选举。',
      ifDeleted: '在某个 ResourceManager 重启并重建它之前，谁都无法赢得选举。',
    }),
    application: ({ application = '' }) => ({
      is: application === 'HIERARCHIES' ? '已保存的应用。' : `已保存的应用 ${application}。`,
      ifDeleted:
        '运行中的应用会在下次切换时丢失。YARN 自带的命令只应用于已结束的应用，并且要先停止 ResourceManager。',
    }),
    applications: () => ({
      is: '已保存的应用及其 attempt，其中含有 token。',
      ifDeleted: 'ResourceManager 下次切换或重启时，运行中的应用会丢失。',
    }),
    tokens: () => ({
      is: 'delegation token 及签发它们的密钥。',
      ifDeleted: '下次切换后，用这些 token 认证的客户端会被拒绝。',
    }),
    masterKeys: () => ({
      is: '为 ApplicationMaster 签发 token 的密钥。',
      ifDeleted: '下次切换后，运行中的 ApplicationMaster 将无法通过 ResourceManager 的认证。',
    }),
    proxyKey: () => ({
      is: 'Web 代理用来信任 ApplicationMaster 的证书和私钥。',
      ifDeleted: '下次切换后，代理将无法打开运行中应用的 HTTPS 页面。',
    }),
    epoch: () => ({
      is: 'ResourceManager 的启动计数，用来保证 container ID 不重复。',
      ifDeleted: '计数会从头开始，container ID 可能重复。',
    }),
    store: () => ({
      is: 'ResourceManager 变为 active 时加载的状态。它的 ACL 用来隔离其他 ResourceManager。',
      ifDeleted: 'active ResourceManager 将无法保存状态，运行中的应用会在切换时丢失。',
    }),
  },
};
