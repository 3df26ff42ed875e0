import { count } from '@vivarium/base';
import type { ApplicationMessages } from '../../application.ts';
import { neededNodes } from './commands.ts';
import type { enTexts } from './en.ts';
import type { SolrZnode } from './znodes.ts';

const listed = (names: readonly string[]): string =>
  names.length > 5 ? `${names.slice(0, 4).join('、')} 等 ${count(names.length)} 个` : names.join('、');

export const zhTexts: typeof enTexts = {
  split: (phase) => (phase === 'inactive' ? '拆分后已停用' : '正在构建'),
  empty: '这个 collection 没有副本',
  newest: (nodes) => `最新数据在 ${listed(nodes)}`,
  missingConfig: (config, collections) => ({
    text: `configset ${config} 不存在`,
    evidence: `${listed(collections)} 正在使用它，但 configs 下没有它。`,
    source: '各 collection 的 znode',
    consequence: '已加载的 core 仍可工作，但重启或 reload 后将无法加载。',
    fix: '在该 configset 恢复到 configs 节点下之前，不要重启节点，也不要 reload 这些 collection。',
  }),
};

const ANSWER_DELETED = 'REQUESTSTATUS 将查不到这个请求。Solr 自带的命令还会释放请求 ID，以便再次使用。';

export const zh: ApplicationMessages<SolrZnode> = {
  process: ['节点'],
  unit: ['分片'],
  copy: ['副本'],
  roles: {
    node: {
      noun: '节点',
      label: 'Solr',
      impact: '它会离开集群（从 live_nodes 中移除），以它为 leader 的分片会由其他副本接管。',
    },
  },
  leaders: { overseer: 'overseer' },
  columns: { name: 'Collection', part: '分片', config: 'Configset' },
  legend: '节点离线后，无论 state.json 怎么写，其上的副本都算作不可用。',
  advice: {
    gone: ({ model }) => {
      const nodes = (model.processes ?? []).map(({ name }) => name);
      return {
        consequence: 'Solr 无法查询，也无法写入。',
        fix: `请确认 ${nodes.length > 0 ? `${listed(nodes)} ` : 'Solr 节点'}正在运行。如果有节点没有启动，数据较旧的副本可能成为 leader。`,
      };
    },
    noLeader: () => ({
      consequence: '副本状态的变化无法记录，Collections API 的调用会超时。',
      fix: 'overseer_elect/election 下序号最小的节点是下一个接管者，请查看它的日志。列出候选节点：',
    }),
    leaderChanges: () => ({
      consequence: '每次切换期间，副本状态的变化和 Collections API 的调用都要等待。',
      fix: '请在节点日志中查找会话过期和长时间 GC，并加大堆内存或调高 zkClientTimeout。',
    }),
    unitsDown: (problem) => {
      const { nodes, areNewest } = neededNodes(problem);
      const awaited = areNewest
        ? `${listed(nodes)} 上有最新的数据，请确认节点正在运行。超过 leaderVoteWait（默认 3 分钟）后，数据较旧的副本可能成为 leader，它错过的更新就会丢失。FORCELEADER 同样可能丢失这些更新。`
        : `请确认 ${listed(nodes)} 正在运行。`;
      const search =
        '这些分片所在的节点都在运行。请在节点日志中查找加载或恢复失败的 core。没有任何副本的分片，其数据只可能在 Solr 的备份中。';
      return {
        consequence: '写入这些分片会返回 503。查询会失败，或从落后的副本得到旧结果。',
        fix: `${nodes.length > 0 ? awaited : search}查看这个 collection 的状态：`,
      };
    },
    copiesMissing: ({ gone }) => ({
      consequence: '这些分片仍可工作，但能接管和分担查询的副本变少了。',
      fix:
        gone.length > 0
          ? `请确认 ${listed(gone)} 正在运行。如果节点已下线不用，请用 ADDREPLICA 在其他节点添加副本。`
          : '正在恢复的副本只需等待。副本一直不可用时，请在所在节点的日志中查找原因。',
    }),
    backlog: () => ({
      consequence: '副本迟迟不能变为 active，Collections API 的调用会超时。',
      fix: '请在 overseer 的日志中查看它正在处理哪一项。不要删除队列中的条目。',
    }),
  },
  znodes: {
    liveNode: ({ node }) => ({
      is: `表示节点 ${node} 正在运行。`,
      ifDeleted: '该节点上的所有副本都会被视为不可用，不再收到请求，直到节点重启或建立新会话。',
    }),
    liveNodes: () => ({
      is: '运行中的节点列表。',
      ifDeleted: '所有副本都会被视为不可用，直到所在节点重启。',
    }),
    state: ({ collection }) => ({
      is: `collection ${collection} 的状态，包括分片和副本。`,
      ifDeleted:
        '这个 collection 会从 Solr 中消失，Solr 无法重建此 znode。节点下次启动时会卸载它的 core，还可能删除数据。',
      ifChanged: '所有节点和客户端会立即按新值路由请求。节点下次启动时，可能删除未列出的 core。',
    }),
    replicaState: ({ collection }) => ({
      is: `${collection} 的一个副本的状态，写在名称里：A 为 active，D 为 down，R 为恢复中，F 为恢复失败，L 表示 leader。`,
      ifDeleted: '这个副本将没有状态记录，直到所在节点再次发布状态（例如重启后）。',
    }),
    terms: ({ collection }) => ({
      is: `${collection} 的分片 term，记录哪些副本拥有全部更新。term 较小的副本错过了部分更新。`,
      ifDeleted: '错过更新的副本可能成为 leader，这些更新随之丢失。',
      ifChanged: 'term 被调高的副本可能成为 leader，它错过的更新随之丢失。',
    }),
    shardLeader: ({ collection, shard }) => ({
      is: `${collection} 的 ${shard} 的 leader 注册信息。`,
      ifDeleted: '不会触发选举。正在启动或恢复的副本将找不到 leader。',
    }),
    shardElection: ({ collection, shard }) => ({
      is: `${collection} 的 ${shard} 的 leader 候选者。排在第一位的副本要在 leaders 下注册后才是 leader。`,
      ifDeleted: '副本会退出选举，分片可能因此没有 leader。',
    }),
    counter: ({ collection }) => ({
      is: `为 ${collection} 的副本编号的计数器。`,
      ifDeleted: '以前用过的副本编号可能被再次分配。',
    }),
    collection: ({ collection }) => ({
      is: `collection ${collection}。`,
      ifDeleted:
        '这个 collection 会从 Solr 中消失。节点下次启动时会卸载它的 core，还可能删除数据。Solr 自带的命令会连同全部文档一起删除它。',
    }),
    collections: () => ({
      is: '所有 collection。',
      ifDeleted: '所有 collection 都会从 Solr 中消失。节点下次启动时会卸载 core，还可能删除数据。',
    }),
    sharedState: () => ({
      is: '所有没有 state.json 的 collection 的状态。Solr 9 不使用它。',
      ifDeleted: '其中列出的 collection 会从 Solr 中消失，节点还可能删除它们的 core。',
    }),
    config: ({ config }) => ({
      is: `configset ${config}。`,
      ifDeleted:
        '使用它的 collection 在重启或 reload 后将无法加载。Solr 自带的命令会拒绝删除使用中的 configset。',
    }),
    configFile: ({ config }) => ({
      is: `configset ${config} 的一部分。`,
      ifDeleted: '需要这个文件的 collection 在重启或 reload 后将无法加载。',
      ifChanged: '修改在 collection reload 后生效。如果内容有误，core 将无法加载。',
    }),
    aliases: () => ({ is: 'collection 的别名。', ifDeleted: '使用别名的请求可能失败。' }),
    security: () => ({
      is: '认证和授权配置。',
      ifDeleted: '最迟在重启之后，Solr 将不再进行认证和授权。',
      ifChanged: '所有节点会立即应用修改。一旦写错，可能谁都无法访问，也可能谁都能访问。',
    }),
    properties: () => ({
      is: '整个集群的设置，例如 urlScheme。',
      ifDeleted: '设置会回到默认值，使用 TLS 的节点之间可能无法互通。',
    }),
    overseer: () => ({
      is: 'overseer（负责协调集群的节点）的选举。',
      ifDeleted: 'overseer 可能退位。在其他节点接管之前，集群的变更都要等待。',
    }),
    answer: () => ({ is: '一个已完成的异步请求的结果。', ifDeleted: ANSWER_DELETED }),
    failure: () => ({ is: '一个失败的异步请求的结果。', ifDeleted: ANSWER_DELETED }),
    queue: () => ({
      is: '等待 overseer 处理的任务。',
      ifDeleted: '其中的变更和请求不会再执行，副本可能停留在错误的状态。',
    }),
  },
  oldTree:
    '旧的树里没有此后的 collection、分片拆分和副本，Solr 可能删除树中未列出的 core。请先停止所有 Solr 节点，并保留 core 的副本。',
};
