import { count, span } from '@vivarium/base';
import { NOT_TEXT } from '../../storage/files/packed-text.ts';
import type { en } from './en.ts';

const FILE_FAULTS: Readonly<Record<string, string>> = {
  [NOT_TEXT.txnLog]: '这是事务日志，不是文本日志，请用 vivarium open 检查',
  [NOT_TEXT.snapshot]: '这是快照，不是文本日志，请用 vivarium open 检查',
  [NOT_TEXT.archive]: '文件不是用 gzip 压缩的，请先解压',
  [NOT_TEXT.damagedGzip]: 'gzip 文件已损坏或不完整',
};

export const zh: typeof en = {
  pending: (source) => `正在等待首次读取 ${source}。`,
  readFailed: (source, error) => `读取 ${source} 失败：${error}。`,
  noSession: 'Vivarium 没有会话，无法读取 znode。',
  planFailed: (error) => `无法生成修复步骤：${error}。这是 Vivarium 的缺陷。`,
  ruleFailed: (error) => `规则执行失败：${error}。这是 Vivarium 的缺陷。`,
  suspected: (text) => `${text}。若持续存在则会报告。`,
  fixCause: (cause) => `请先解决根因：${cause}。`,
  tooMany: (n) => `此规则另有 ${count(n)} 个问题未列出。`,
  blocked: (word, members) => `${members} 禁用了 ${word} 命令。`,
  unanswered: (word, members) => `${members} 没有应答 ${word}。`,
  notPolled: (members) => `Vivarium 没有轮询 ${members}。`,
  notReported: (what, members) => `${members} 不报告 ${what}。`,
  logUnreadable: (path, error) => `无法读取 ${path}：${FILE_FAULTS[error] ?? error}。`,
  logEmpty: (path) => `${path} 是空文件。`,
  logUnknown: (path) => `${path} 不是服务器日志：没有任何一行带有时间或 INFO 之类的级别。`,
  logOfStranger: (path, address) => `${path} 指定给了 ${address}，但它不是集群成员。`,
  logCoverage: ({ path, entries, ageMs }) =>
    `${path} 中的 ${count(entries)} 条日志${ageMs === null ? '' : `，最后一条在 ${span(ageMs, 'zh')}前`}`,
  noStatus: '尚未轮询任何成员。',
  noLeader: '没有观察到正在服务的 leader。',
  walked: (n, isWhole, budget) =>
    isWhole
      ? `全部 ${count(n)} 个可读的 znode`
      : `${count(n)} 个 znode，子节点少的优先，子节点过多时抽样（最多 ${count(budget)} 个）`,
  followed: (n, most) => `计数器最高或子节点最多的 ${count(n)} 个 znode（最多 ${count(most)} 个）`,
  dumped: (sessions, members) =>
    `${count(members)} 个成员的 dump 中的 ${count(sessions)} 个会话（每份最多 16 MiB）`,
  rootRefused: '/ 的 ACL 不允许 Vivarium 列出节点树，请为它配置登录凭据。',
  measuring: '计算速率还需要成员的更多回答。',
  compared: (n, isWhole) =>
    isWhole ? `各成员上的全部 ${count(n)} 个 znode` : `各成员上的 ${count(n)} 个 znode，从顶层开始`,
  scanned: (reads, isWhole) => (isWhole ? '上一轮已全部读完' : `每轮读取 ${count(reads)} 次，下一轮接着读`),
  backgroundOff: '后台读取已关闭，只有打开页面时才会检查节点树。',
  surveyed: '最多搜索 10,000 个 znode、12 层，每个 znode 最多 200 个子节点',
  scanning: (what) => `对 ${what} 的第一遍检查尚未完成。`,
  report: {
    title: (ensemble) => `${ensemble} 的健康状况`,
    levels: { now: '立即', soon: '尽快', advice: '建议' },
    now: (n) => `${count(n)} 个问题需要立即处理。`,
    soon: (n) => `${count(n)} 个问题需要尽快处理。`,
    healthy: '健康。',
    partial: (passed, all) => `${count(all)} 项检查中，已完成的 ${count(passed)} 项未发现问题。`,
    checking: '暂未发现问题，检查尚未完成。',
    unknown: '无法检查：没有成员应答。',
    counts: (passed, unchecked) => `${count(passed)} 项检查通过，${count(unchecked)} 项无法检查。`,
    rest: (unchecked) => `${count(unchecked)} 项无法检查。`,
    endedCount: (n) => `${count(n)} 个问题已在检查期间结束。`,
    over: '检查期间已结束的问题',
    times: '反复出现',
    timesSeen: (n) => `检查期间出现了 ${count(n)} 次`,
    symptom: '症状',
    part: '包括',
    fixStage: (stage, stages) => `解决办法的第 ${stage} 阶段（共 ${stages} 个）`,
    lossy: '此步骤可能丢失数据。',
    check: '验证',
    subject: '对象',
    evidence: '依据',
    source: '来源',
    consequence: '后果',
    due: '预计日期',
    ended: '最后出现',
    fix: '解决办法',
    muted: '已静音',
    passed: '已通过',
    unchecked: '无法检查',
    setting: '在 zoo.cfg 中写入以下配置并重启后，可以完成更多检查；请保留已列出的其他命令',
    flag: '为 Vivarium 加上以下参数，可以完成更多检查',
    coverage: '覆盖范围',
  },
};
