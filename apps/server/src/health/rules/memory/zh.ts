import { bytes, count } from '@vivarium/base';
import type { en } from './en.ts';

export const zh: typeof en = {
  title: '节点树和 watch 的堆占用正常',
  found: (v) => ({
    text: v.isOfWatches
      ? `watch 占用了 ${v.name} 的大量堆内存${v.perSecond === null ? '' : '，且数量持续增长'}`
      : `节点树快要占满 ${v.name} 的堆内存`,
    evidence: `据估算，${count(v.watches)} 个 watch 占 ${bytes(v.watchBytes)}，${count(v.znodes)} 个 znode 占 ${bytes(v.treeBytes)}，合计为 ${bytes(v.heap)} 的 ${count(v.percent)}%。${
      v.perSecond === null
        ? ''
        : `每秒新增约 ${v.perSecond.toFixed(1)} 个 watch${v.host === null ? '' : `，可能来自 ${v.host} 上的客户端`}。`
    }`,
    source: 'mntr、envi',
    consequence: '堆内存将满时会先出现长时间停顿，随后成员内存耗尽，它的客户端会转到下一个成员。',
    fix: v.isOfWatches
      ? '请排查是否有客户端在 watch 永不变化或永不出现的路径：这类 watch 会一直保留到连接断开。wchc 命令可按会话列出 watch，但数量这么多时开销很大。'
      : '请查看最大的子树，以及是否有不再需要的 znode，并对比堆大小和机器内存。',
  }),
};
