import { count } from '@vivarium/base';
import type { ApplicationMessages, Names } from '../../application.ts';
import type { Unit } from '../../model/model.ts';
import type { enTexts } from './en.ts';
import type { FlinkZnode } from './znodes.ts';

export const zhTexts: typeof enTexts = {
  starting: '正在启动',
  checkpointsFail: (job, last, failed) => ({
    text: `作业 ${job} 的 checkpoint 一直无法完成`,
    evidence: `第 ${last} 个之后又发起了 ${count(failed)} 个 checkpoint，没有一个完成。`,
    source: '作业的 checkpoint 计数器',
    consequence: '一旦故障，作业要重做那个 checkpoint 之后的全部工作；事务型 sink 也不会提交数据。',
    fix: '请查看最近一次 checkpoint 失败的原因。常见原因是反压，或 checkpoint 存储无法访问。',
  }),
};

function ifUnrecoverable(units: readonly Unit[] = []): string {
  const [job] = units;
  if (job === undefined) return '';
  const file = typeof job.cells?.file === 'string' ? `（${job.name} 的文件是 ${job.cells.file}）` : '';
  return `如果它报“Could not recover job”后退出，说明该作业保存的文件不见了${file}，没有它作业就无法恢复。请保留该作业的 znode，其中记录着最近的 checkpoint。`;
}

const plan = ({ job }: Names) => ({
  is: `已提交的作业 ${job}，指向 JobManager 恢复作业时读取的文件。`,
  ifDeleted:
    '下次切换 leader 后，作业不会被恢复；JobManager 也可能立即停止它。Flink 自带的命令会取消作业，默认还会丢弃它的 checkpoint。',
});
const counter = ({ job }: Names) => ({
  is: `作业 ${job} 的下一个 checkpoint 的 ID。`,
  ifDeleted: 'checkpoint 会失败，或者 ID 从头开始，与已保存的冲突。',
});
const checkpoints = ({ job }: Names) => ({
  is: `指向作业 ${job} 已完成的 checkpoint。`,
  ifDeleted: '下次切换 leader 后，作业重启时用不上这些 checkpoint，其中的状态会丢失。',
});
const latch = () => ({
  is: 'JobManager 的 leader 选举。',
  ifDeleted: '其他 JobManager 可能接管，所有作业会从 checkpoint 重启。',
});

export const zh: ApplicationMessages<FlinkZnode> = {
  process: ['JobManager'],
  unit: ['作业'],
  copy: ['JobManager'],
  roles: {
    jobManager: {
      noun: 'JobManager',
      label: 'JobManager',
      impact: '它的作业会被挂起，由下一个 leader 从 checkpoint 重启。',
    },
    standbyJobManager: {
      noun: '备用 JobManager',
      label: '备用 JobManager',
      impact: '它将无法接管。运行中的作业不受影响。',
    },
  },
  leaders: { leader: 'leader' },
  columns: { name: '作业', checkpoint: '最近的 checkpoint', checkpointAt: '完成时间', file: '保存位置' },
  legend: '从 ZooKeeper 能看出作业由哪个 JobManager 负责，但看不出 task 是否在运行。TaskManager 没有 znode。',
  advice: {
    gone: ({ model: { units } }) => ({
      consequence: '所有作业都没有运行，也无法提交新作业。',
      fix: `请确认有 JobManager 正在运行。${ifUnrecoverable(units)}`,
    }),
    noLeader: ({ model: { units } }) => ({
      consequence: '所有作业都没有运行，也无法提交新作业。',
      fix: `有 JobManager 参加了选举，但没有发布自己的地址。请查看它的日志。${ifUnrecoverable(units)}`,
    }),
    leaderChanges: () => ({
      consequence: '每次切换都会让所有作业从最近的 checkpoint 重启。',
      fix: '请在 JobManager 的日志中查找致命错误和与 ZooKeeper 断开的记录。开启 high-availability.zookeeper.client.tolerate-suspended-connections 后，短暂断开不会导致失去 leader 身份。',
    }),
    unitsDown: ({ units }) => ({
      consequence: '这些作业已保存，但没有 JobManager 在运行它们。',
      fix: `请在 leader JobManager 的日志中查找 ${units[0].name}。它可能还在恢复作业，也可能在作业结束后清理失败。`,
    }),
  },
  znodes: {
    plan,
    graph: plan,
    counter,
    oldCounter: counter,
    checkpoints,
    oldCheckpoints: checkpoints,
    latch,
    oldLatch: latch,
    leader: () => ({
      is: 'leader JobManager 的地址，TaskManager 和客户端靠它找到 leader。',
      ifDeleted: '在 leader 重新写入地址之前，TaskManager 和客户端找不到它，作业可能重启。',
    }),
    root: () => ({
      is: '一个集群的作业、checkpoint 和 leader。',
      ifDeleted: '所有作业都无法恢复，只能从 savepoint 或保留的 checkpoint 重新提交。',
    }),
  },
  oldTree:
    '旧的树可能指向已删除的 checkpoint，也可能让已结束的作业重新运行。请先停止 JobManager，再从 savepoint 启动作业。',
};
