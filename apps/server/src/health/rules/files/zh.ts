import { bytes } from '@vivarium/base';
import type { en } from './en.ts';

export const zh: typeof en = {
  title: '数据目录未被清空',
  sizes: (name, dataBytes, logBytes) =>
    `${name} 报告 datadir_size 为 ${bytes(dataBytes)}，logdir_size 为 ${bytes(logBytes)}。`,
  found: (names, sizes) => ({
    text: `不要重启 ${names}：其节点树只存在于内存中`,
    evidence: `${sizes.join('')}这不足以容纳快照和事务日志，说明有文件被删除了。`,
    source: 'dirs、mntr',
    consequence: '一旦重启或崩溃，其他成员上没有的写入都会丢失。',
    fix: '请立即用“vivarium backup”备份，并查明是什么删除了这些文件。',
  }),
};
