import type { ApplicationMessages } from '../../application.ts';
import type { DiscoveryZnode } from './discovery.ts';

const RETURNS = '实例在重启或重新连接 ZooKeeper 后会再次注册。';
const ENABLE = '把它的状态改为 UP（Spring Cloud 可通过 actuator 端点 serviceregistry 修改）';

export const zh: ApplicationMessages<DiscoveryZnode> = {
  process: ['实例'],
  unit: ['服务'],
  copy: ['实例'],
  roles: { instance: { noun: '实例', label: '服务实例', impact: '客户端将无法再发现它。' } },
  columns: { name: '服务', service: '服务' },
  legend: '实例的临时节点存在且状态为 UP，才算在提供服务。',
  advice: {
    gone: () => ({
      consequence: '客户端找不到任何服务的实例。',
      fix: '请确认这些服务正在运行。如果它们已在运行，请检查它们能否连接 ZooKeeper。',
    }),
    unitsDown: ({ units }) => {
      const [{ name, copies }] = units;
      const disabled = copies.find(({ state }) => state === 'disabled');
      return {
        consequence: `客户端找不到可调用的实例，发往${units.length > 1 ? '这些服务' : ` ${name} `}的请求会失败。`,
        fix:
          disabled === undefined
            ? `请确认 ${name} 至少有一个实例正在运行。如果该服务已停用，请在“应用”页面点击“忽略”，移除它的实例。`
            : `${name} 的实例 ${disabled.process} 已下线。如果并非有意如此，请${ENABLE}。`,
      };
    },
  },
  znodes: {
    root: () => ({ is: '各服务发布地址的注册中心。', ifDeleted: `客户端将找不到任何服务的实例。${RETURNS}` }),
    service: ({ service }) => ({
      is: `服务 ${service} 的实例列表。`,
      ifDeleted: `客户端将找不到 ${service} 的实例。${RETURNS}如果该 znode 没有子节点，删除它不会丢失任何内容。`,
    }),
    instance: ({ service }) => ({
      is: `${service} 的一个实例的地址和状态，由该实例写入。`,
      ifDeleted: `该实例仍在运行，但客户端不再调用它。${RETURNS}`,
      ifChanged: '在实例重新写入之前，客户端会使用修改后的地址和状态。',
    }),
  },
};
