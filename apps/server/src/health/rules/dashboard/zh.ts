import { bytes } from '@vivarium/base';
import type { en } from './en.ts';

export const zh: typeof en = {
  title: 'Vivarium 数据目录空间充足',
  found: (freeBytes, isFull) => ({
    text: `Vivarium 数据目录所在的磁盘${isFull ? '已满' : '即将写满'}`,
    evidence: `剩余 ${bytes(freeBytes)}。`,
    source: 'Vivarium 的数据目录',
    consequence: '一旦无法保存审计记录或撤销记录，Vivarium 就会拒绝写入并停止任务。',
    fix: '请清理或扩容该磁盘，无需重启。请保留名为 undo 的目录：已删除数据的唯一副本可能就在其中。',
  }),
};
