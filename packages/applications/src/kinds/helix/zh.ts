import type { ApplicationMessages } from '../../application.ts';
import type { Unit } from '../../model/model.ts';
import { inError } from './commands.ts';
import type { en } from './en.ts';
import type { HelixZnode } from './znodes.ts';

function causeOf(units: readonly Unit[], gone: readonly string[]) {
  if (gone.length > 0)
    return { fix: `请确认 ${gone.slice(0, 5).join('、')} ${gone.length > 5 ? '等' : ''}正在运行。` };
  const failed = inError(units);
  if (failed === undefined)
    return { fix: '请确认 controller 在运行、participant 已启用，并查看它们的日志。' };
  return {
    fix: '有状态转换失败。请在 participant 的日志中查找原因，并列出各副本的状态：',
  };
}

const record = (what: string) => () => ({
  is: `${what}的记录，仅用于排查问题。`,
  ifDeleted: '只会丢失这条记录。',
});

const texts: ApplicationMessages<HelixZnode> = {
  process: ['进程'],
  unit: ['分区'],
  copy: ['副本'],
  roles: {
    participant: {
      noun: 'participant',
      label: 'Helix participant',
      impact: '它会离开集群，controller 会把它的角色交给其他副本。',
    },
    helixController: { noun: 'controller', label: 'Helix controller', impact: '它不再管理该集群。' },
  },
  leaders: { controller: 'controller' },
  columns: { name: '资源', part: '分区', version: '版本', states: '记录的状态' },
  legend: '状态取自 external view。没有 controller 更新它时，改为读取在线 participant 自己报告的状态。',
  advice: {
    gone: () => ({
      consequence: '所有分区都无法服务。',
      fix: '请确认 controller 和 participant 正在运行。',
    }),
    noLeader: () => ({
      consequence: '故障后没有副本接管。external view 不再更新，客户端可能被引向已下线的 participant。',
      fix: '请确认该集群有 controller 正在运行。如果已在运行，请查看其日志。',
    }),
    unitsDown: ({ units, gone, model }) => ({
      consequence: '对这些分区的请求会失败。',
      ...(model.leaders?.[0]?.holder.is === 'vacant'
        ? { fix: '请确认有 controller 正在运行，它会把这些分区交给在线的 participant。' }
        : causeOf(units, gone)),
    }),
    copiesMissing: ({ units, gone }) => ({
      consequence: '若再有 participant 故障，这些分区可能不可用。',
      ...causeOf(units, gone),
    }),
    backlog: () => ({
      consequence: '该 participant 上的分区无法进入预期的状态。',
      fix: '请在其日志中查找卡住的状态转换。',
    }),
    failoverOff: ({ model }) =>
      model.failoverOff?.endsWith('/PAUSE')
        ? {
            text: '集群已暂停',
            consequence: '故障后没有副本接管。',
            fix: '维护结束后请取消暂停。',
          }
        : {
            text: '集群处于维护模式',
            consequence: '丢失的副本不会补齐，新分区也不会分配。',
            fix: '该 znode 中写有原因。离线的 participant 过多时，controller 会自行进入此模式。它们重新运行后，可用 Helix REST 服务的 disableMaintenanceMode 退出。',
          },
  },
  znodes: {
    root: () => ({ is: '集群的全部状态。', ifDeleted: '所有资源和配置都会丢失，任何进程都无法加入该集群。' }),
    ideal: ({ resource }) => ({
      is: `${resource} 的各分区应在的位置。`,
      ifDeleted: 'controller 会 drop 它的所有分区，participant 可能删除其数据。',
      ifChanged: 'controller 会立即按新内容迁移或 drop 副本。',
    }),
    view: ({ resource }) => ({
      is: `${resource} 的各分区实际所在的位置，由 controller 写入。`,
      ifDeleted: '在 controller 重新写入之前，客户端找不到该资源的任何副本。',
    }),
    live: ({ instance }) => ({
      is: `participant ${instance} 的注册信息，随其会话存在。`,
      ifDeleted: 'controller 会把它的角色交给其他副本，而它自己可能仍在担任这些角色。',
    }),
    instance: ({ instance }) => ({
      is: `participant ${instance} 的状态和消息。`,
      ifDeleted: '该 participant 收不到新的指令，再次加入时也可能被拒绝。',
    }),
    current: ({ instance }) => ({
      is: `${instance} 上各副本的状态，按会话存放。旧会话的状态由它自行清理。`,
      ifDeleted: 'controller 会丢失这些副本的记录，可能再选出第二个 leader。',
    }),
    messages: ({ instance }) => ({
      is: `${instance} 尚待执行的 controller 指令。`,
      ifDeleted: '前一条指令仍在执行时，controller 可能再次发送它。',
    }),
    statusUpdates: record('历史状态转换'),
    errors: record('失败的状态转换'),
    leader: () => ({ is: '当前的主 controller。', ifDeleted: '各 controller 会重新选举 leader。' }),
    pause: () => ({ is: '暂停 controller 的开关。', ifDeleted: 'controller 会恢复工作，并立即迁移副本。' }),
    maintenance: () => ({
      is: '维护模式的开关及其原因。',
      ifDeleted: 'controller 会退出维护模式，并立即迁移副本。',
    }),
    configs: () => ({
      is: '集群、participant 和资源的配置。',
      ifDeleted: 'participant 可能被拒绝或失去分区，再均衡也可能停止。',
    }),
    stateModels: () => ({
      is: '副本可以有的状态和转换。',
      ifDeleted: 'controller 无法再管理使用它们的资源。',
    }),
    store: () => ({
      is: '使用 Helix 的应用自己的数据，例如 Pinot 的表、schema 和 segment。',
      ifDeleted: '该应用会丢失这些数据。',
    }),
    folder: () => ({
      is: '集群结构的一部分，即使为空也必须存在。',
      ifDeleted: '其内容会丢失，进程也可能因“Cluster structure is not set up”而无法加入。',
    }),
  },
};

export const zh: typeof en = { texts, disabled: '已禁用', starting: '尚无副本启动' };
