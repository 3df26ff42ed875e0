import { count, span } from '../../engine/texts.ts';
import type { en } from './en.ts';

export const zh: typeof en = {
  silentSession: {
    title: '客户端按时发送心跳',
    noExpiries: '没有成员报告会话的过期时间，只有 ZooKeeper 的 leader 会报告。',
    found: (v) => ({
      text: `${v.host === null ? '一个地址未知' : `位于 ${v.host} `}的客户端失去联系`,
      evidence: `会话 ${v.alias} 已有 ${span(v.silentMs, 'zh')}没有消息，其超时为 ${span(v.timeoutMs, 'zh')}。`,
      source: 'leader 的 dump',
      consequence:
        v.ephemerals === 0
          ? '若不恢复，其会话将过期。'
          : `会话过期时会删除 ${count(v.ephemerals)} 个临时节点。`,
      fix: '请检查客户端是否有长时间的垃圾回收、CPU 不足或网络故障。',
    }),
  },
  hostConnections: {
    title: '每台主机的连接数',
    found: (v) => ({
      text: `${v.host} 与 ${v.name} 有 ${count(v.connections)} 个连接`,
      evidence: `maxClientCnxns 允许每台主机 ${count(v.limit)} 个。`,
      source: 'cons 和 conf',
      consequence: `${v.connections >= v.limit ? '' : '达到上限后，'}该成员会拒绝这台主机上的新客户端。`,
      fix: '请查找该主机上只打开、不关闭客户端的程序。如果这些连接都有用，请调高 maxClientCnxns。',
    }),
  },
};
