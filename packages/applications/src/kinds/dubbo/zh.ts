import { count } from '@vivarium/base';
import type { ApplicationMessages, Names } from '../../application.ts';
import type { Adviser } from '../../model/problem.ts';
import { decoded } from '../../model/reading.ts';
import { causeOf } from './cause.ts';
import type { enTexts } from './en.ts';
import type { DubboZnode } from './znodes.ts';

export const zhTexts: typeof enTexts = {
  disabled: (n, of) => `${count(of)} 个中有 ${count(n)} 个已禁用`,
  unproven: '从持久注册无法判断提供者是否在运行。',
  persistent: (n, first) => ({
    text: `${count(n)} 个提供者是持久注册的，可能已经停止`,
    evidence: `${first} 的 znode 不是临时节点（例如设置了 dynamic=false），进程退出后仍会保留。`,
    source: '注册节点的 Stat',
    consequence: '这样的提供者停止后，消费者仍会调用它，调用会失败。',
    fix: `请确认 ${first} 能够连接。设置 dynamic=true 后，注册会随进程结束而消失。`,
  }),
};

const FAILS = '调用会失败，报错“No provider available”。';
const RETURNS = '提供者在重启或建立新会话后会重新注册。';
const UNMAPPED =
  '运行中的消费者不受影响，但之后启动的消费者找不到只做应用级注册的提供者。提供者重启时会重新写入映射。';

const noProvider: Adviser['noProvider'] = ({ units }) => {
  const [first] = units;
  const { service, wanted, askedBy, unmapped, disabled, offered, setting } = causeOf(first);
  const more = units.length > 1 ? `（另有 ${count(units.length - 1)} 个服务没有提供者）` : '';
  const consumers = askedBy === '' ? '消费者' : `消费者 ${askedBy} `;
  const text = `${service} 有 ${count(first.consumers ?? 0)} 个消费者，但没有提供者${more}`;
  if (unmapped !== '')
    return {
      text,
      evidence: `${first.name} 的映射缺失或不完整。正在运行但未注册该接口的应用：${unmapped}。`,
      consequence: `没有映射时启动的消费者找不到提供该服务的应用。${FAILS}`,
      fix: `请确认提供该服务的应用正在运行。如果它正在运行（${unmapped}），请在它的日志中查找未写入映射的原因。`,
    };
  if (disabled !== undefined)
    return {
      text,
      evidence: `${service} 的提供者全部被禁用，例如 ${disabled}。`,
      consequence: FAILS,
      fix: `调用至少需要一个已启用的提供者。请检查 Dubbo Admin 和 ${disabled} 的配置，查明它为何被禁用。`,
    };
  if (offered === null)
    return {
      text,
      evidence: `这里没有注册 ${first.name} 的任何提供者，而${consumers}正在引用它。`,
      consequence: `${FAILS}如果消费者还订阅了其他注册中心，它可能在那里找到提供者。`,
      fix: `请确认有 ${service} 的提供者正在运行。如果已在运行，请检查它的注册中心地址和分组。`,
    };
  const [asked, other] = [wanted, offered].map((key) => key || '无版本号的服务');
  return {
    text: `${first.name} 的消费者需要 ${asked}，但提供者只有 ${other}${more}`,
    evidence: `${consumers}的版本和分组与所有提供者都不匹配。`,
    consequence: FAILS,
    fix: `请确认有 ${asked} 的提供者正在运行。如果现有的提供者兼容，也可以把${consumers}的引用配置改为 ${setting}。`,
  };
};

const instance = ({ application }: Names) => ({
  is: `应用 ${application} 的一个运行中的实例，由该实例写入。`,
  ifDeleted: `使用应用级服务发现的消费者不再调用它。${RETURNS}`,
});
const rules = ({ service = '' }: Names) => ({
  is: `${decoded(service)} 的动态配置或路由规则。`,
  ifDeleted: '规则立即失效，已禁用的提供者可能重新收到调用。规则不会自动恢复。',
});

export const zh: ApplicationMessages<DubboZnode> = {
  process: ['进程'],
  unit: ['服务'],
  copy: ['提供者'],
  roles: {
    provider: { noun: '提供者', label: 'Dubbo 提供者', impact: '消费者将不再调用它。' },
    consumer: { noun: '消费者', label: 'Dubbo 消费者', impact: '它会被注销。提供者不受影响。' },
  },
  columns: { name: '服务', part: '版本', application: '应用', release: 'Dubbo 版本', consumers: '消费者' },
  summary: ({ facts: { providers, consumers, services, isPartial } }) => {
    if (providers == null || services == null) return undefined;
    const others = consumers == null ? '' : `和 ${count(consumers)} 个消费者`;
    return `${count(services)} 个服务${isPartial ? '至少' : '共'}注册了 ${count(providers)} 个提供者${others}。`;
  },
  legend: '提供者包括按接口注册的提供者，以及接口映射中各应用的实例。这里不考虑路由规则。',
  advice: {
    gone: () => ({
      consequence: '没有任何提供者或消费者注册，新启动的消费者找不到服务。',
      fix: '请确认提供者正在运行。如果它们已在运行，请检查它们能否连接 ZooKeeper。',
    }),
    noProvider,
  },
  znodes: {
    root: () => ({
      is: '提供者和消费者的注册中心，包括映射和规则。',
      ifDeleted: `消费者会失去提供者，所有规则都会丢失。${RETURNS}`,
    }),
    mappings: () => ({ is: '各接口由哪些应用提供。', ifDeleted: UNMAPPED }),
    mapping: ({ service }) => ({
      is: `提供 ${service} 的应用，由提供者在启动时写入。`,
      ifDeleted: UNMAPPED,
      ifChanged: '消费者会到值中列出的应用（以逗号分隔）里查找提供者。',
    }),
    metadata: () => ({
      is: '服务的元数据，在进程启动时写入，不代表该进程仍在运行。',
      ifDeleted:
        'Dubbo Admin 将看不到这些元数据。如果配置了 metadata-type=remote，之后启动的消费者要等提供者重启后才能调用它们。',
    }),
    config: () => ({
      is: '共享的配置和规则，通常由 Dubbo Admin 写入。',
      ifDeleted: '规则立即失效，之后启动的进程也读不到这些配置。它们不会自动恢复。',
    }),
    instance,
    groupInstance: instance,
    providers: ({ service = '' }) => ({
      is: `${decoded(service)} 的提供者列表。`,
      ifDeleted: `使用接口级服务发现的消费者会失去全部提供者。${RETURNS}`,
    }),
    provider: ({ service = '' }) => ({
      is: `${decoded(service)} 的一个提供者，名称就是它的 URL。`,
      ifDeleted: `使用接口级服务发现的消费者不再调用它。${RETURNS}`,
    }),
    consumers: ({ service = '' }) => ({
      is: `${decoded(service)} 的消费者记录。`,
      ifDeleted: '调用不受影响。消费者重启后会重新出现在列表中。',
    }),
    configurators: rules,
    routers: rules,
    service: ({ service = '' }) => ({
      is: `${decoded(service)} 的注册信息。`,
      ifDeleted: `消费者会失去其下的提供者，它的规则也会丢失。${RETURNS}`,
    }),
  },
};
