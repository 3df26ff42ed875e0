import { bytes, count } from '../../engine/texts.ts';
import type { en, Size } from './en.ts';

const limitOf = ({ size, limit, isAssumed }: Size): string =>
  `达到 jute.maxbuffer（${isAssumed ? '若未修改则为 ' : ''}${bytes(limit + 1)}）的 ${count((100 * size) / limit)} %。`;

export const zh: typeof en = {
  largeZnode: {
    title: '最大的值和子节点列表',
    data: (v) => ({
      text: `znode ${v.path} 的数据达到 ${bytes(v.size)}`,
      evidence: limitOf(v),
      source: 'Stat',
      consequence: '写入超过上限时，ZooKeeper 会断开该客户端的连接。',
      fix: '请减少单个 znode 的数据：压缩或拆分。',
    }),
    children: (v) => ({
      text: `${v.path} 的子节点名称合计 ${bytes(v.size)}`,
      evidence: limitOf(v),
      source: '子节点列表',
      consequence:
        v.size > v.limit
          ? '使用此上限的客户端每次列出子节点都会断开连接。'
          : '超过上限后，客户端无法列出子节点。',
      fix: '请删除部分子节点，或把它们分散到多个父节点下。',
    }),
  },
  znodes: {
    title: '大型节点树的日增长',
    tooEarly: '需要一天前的 znode 数。',
    found: (v) => ({
      text: `znode 数一天内增长了 ${count(v.percent)} %`,
      evidence: `从 ${count(v.dayAgo)} 个增加到 ${count(v.now)} 个。`,
      source: 'srvr，每小时一次',
      consequence: '成员需要更多内存，重启和快照也更慢。',
      fix: '请找出增长的子树，以及不删除 znode 的客户端。',
    }),
  },
};
