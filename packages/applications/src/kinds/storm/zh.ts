import { count } from '@vivarium/base';
import type { ApplicationMessages } from '../../application.ts';
import type { en } from './en.ts';
import type { StormZnode } from './znodes.ts';

const LACKS_CODE =
  '如果日志中出现“giving up leadership”，说明它缺少某个运行中拓扑的代码。只有 storm.local.dir 中存有该代码的 Nimbus 才能成为 leader。';

const lacking = (gone: readonly string[]): string =>
  `请确认 supervisor ${gone.slice(0, 3).join('、')} ${gone.length > 3 ? '等' : ''}正在运行，或其他 supervisor 有空闲的 slot。`;

const texts: ApplicationMessages<StormZnode> = {
  process: ['守护进程'],
  unit: ['拓扑'],
  copy: ['supervisor'],
  roles: {
    nimbus: {
      noun: 'Nimbus',
      label: 'Storm Nimbus',
      impact: '它在重新连接之前不会被列出。运行中的拓扑不受影响。',
    },
    supervisor: {
      noun: 'supervisor',
      label: 'Storm supervisor',
      impact: '它在重新连接之前不会分到新的 worker。',
    },
  },
  leaders: { nimbus: '主 Nimbus' },
  columns: {
    name: '拓扑',
    part: 'Id',
    host: '主机',
    version: '版本',
    workers: 'Worker 数',
    launched: '启动时间',
  },
  legend: '每个拓扑列出分配给它的 supervisor。ZooKeeper 中看不出其 worker 是否在运行。',
  advice: {
    gone: () => ({
      consequence: '仍在运行的 worker 故障后不会被重启或迁移。',
      fix: '请确认 Nimbus 和 supervisor 正在运行。',
    }),
    noLeader: () => ({
      consequence: '无法提交或终止拓扑，故障的 worker 也不会被迁移。',
      fix: `请确认有 Nimbus 正在运行。${LACKS_CODE}`,
    }),
    leaderChanges: () => ({
      consequence: '提交拓扑可能失败，故障的 worker 也不能及时迁移。',
      fix: `请查看各 Nimbus 的日志。${LACKS_CODE}`,
    }),
    unitsDown: ({ units, gone }) => ({
      text: `${count(units.length)} 个拓扑没有在线的 supervisor`,
      consequence:
        gone.length === 0
          ? '它们没有 worker，不处理任何数据。'
          : '其 worker 已停止，或仍在运行但故障后无人重启。',
      fix:
        gone.length === 0
          ? 'Nimbus 尚未调度它们。请增加有空闲 slot 的 supervisor，或在 Storm UI 中查看原因。'
          : lacking(gone),
    }),
    copiesMissing: ({ units, gone }) => ({
      text: `${count(units.length)} 个拓扑分配在已下线的 supervisor 上`,
      consequence: '其上的 worker 已停止，或仍在运行但故障后无人重启。',
      fix: lacking(gone),
    }),
  },
  znodes: {
    root: () => ({
      is: '运行中的拓扑、其分配和在线的守护进程。',
      ifDeleted: '所有拓扑都会停止，必须重新提交。',
    }),
    topology: ({ id }) => ({
      is: `拓扑 ${id} 的状态，由 Nimbus 写入。`,
      ifDeleted: 'Nimbus 会认为该拓扑已被移除，并删除它的代码。',
    }),
    assignment: ({ id }) => ({
      is: `拓扑 ${id} 运行在哪些 supervisor 和端口上，由 Nimbus 写入。`,
      ifDeleted: '其 worker 可能被停止并重新调度，最迟发生在另一个 Nimbus 接管时。',
    }),
    supervisor: ({ id }) => ({
      is: `supervisor ${id} 的心跳。`,
      ifDeleted: '该 supervisor 会在下次心跳时重新创建它。',
    }),
    nimbus: ({ host }) => ({
      is: `${host} 上的 Nimbus 的注册信息。`,
      ifDeleted: '该 Nimbus 在重新连接或重启之前不会被列出。',
    }),
    election: () => ({
      is: '主 Nimbus 的选举，序号最小者当选。',
      ifDeleted: 'leader 可能变更，短时间内可能同时有两个。',
    }),
    blobs: () => ({
      is: '哪个 Nimbus 持有各拓扑的代码和配置的哪个版本。',
      ifDeleted: 'Nimbus 可能认为自己的副本已过时而将其删除。缺少它时，任何 Nimbus 都无法成为 leader。',
    }),
    heartbeats: ({ id }) => ({
      is: `${id} 的 worker 的心跳。拓扑结束后由 Nimbus 清理。`,
      ifDeleted: 'Nimbus 可能认为运行中的 worker 已宕机，并迁移它们。',
    }),
    error: ({ id, component }) => ({
      is: `${id} 的组件 ${component} 的一条错误，供 Storm UI 显示。`,
      ifDeleted: '只会丢失这条消息。',
    }),
    credentials: ({ id }) => ({
      is: `拓扑 ${id} 的凭据，例如 Kerberos 票据。`,
      ifDeleted: '在重新上传凭据之前，新启动的 worker 无法通过其他服务的认证。',
    }),
    keys: () => ({
      is: '为 worker 的令牌签名的密钥。',
      ifDeleted: '在拿到新令牌之前，worker 无法通过 Nimbus 或其 supervisor 的认证。',
    }),
  },
  oldTree:
    '旧的树里没有此后提交的拓扑，Nimbus 会删除它们的代码。如果树中列有此后已终止的拓扑，任何 Nimbus 都无法成为 leader。请先停止 Nimbus，并保留其 storm.local.dir 的副本。',
};

export const zh: typeof en = {
  texts,
  resting: { inactive: '已停用', rebalancing: '正在再均衡', killed: '正在终止' },
};
