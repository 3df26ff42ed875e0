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
  undecided: (name) =>
    `${name} 要么调低了 preAllocSize，要么没有事务日志。如果在其 dataDir 中运行“ls version-2/log.*”列不出文件，不要重启它，并请立即备份。`,
  doubt: (name, size) => ({
    text: `暂时不要重启 ${name}：它的事务日志可能已被删除`,
    evidence: `其数据目录只有 ${bytes(size)}：比节点树还小，或者少了若干个完整的 64 MiB 日志。`,
    source: 'dirs、mntr',
    consequence: '没有日志时，重启会丢失上次快照之后、其他成员上也没有的写入。',
    fix: '在 dataDir 中运行此命令。如果没有列出文件，请立即用“vivarium backup”备份。如果有文件，可以静默此项。',
  }),
};
