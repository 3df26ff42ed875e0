import { count, span } from '@vivarium/base';
import { NOT_TEXT } from '../../storage/files/packed-text.ts';
import type { en } from './en.ts';

const FILE_FAULTS: Readonly<Record<string, string>> = {
  [NOT_TEXT.txnLog]: '这是事务日志，不是文本日志，请用 vivarium open 检查',
  [NOT_TEXT.snapshot]: '这是快照，不是文本日志，请用 vivarium open 检查',
  [NOT_TEXT.archive]: '文件不是用 gzip 压缩的，请先解压',
  [NOT_TEXT.damagedGzip]: 'gzip 文件已损坏或不完整',
  [NOT_TEXT.zeroBytes]: '这是二进制文件，或没有字节顺序标记的 UTF-16 文本，请另存为 UTF-8',
};

const PROCEDURES = { restart: '逐个重启成员', replace: '替换一个成员的数据', restore: '恢复整个集群' };

export const zh: typeof en = {
  pending: (source) => `正在等待首次读取 ${source}。`,
  readFailed: (source, error) => `读取 ${source} 失败：${error}。`,
  behind: (source, ms) => `${source} 的读取已滞后 ${span(ms, 'zh')}。`,
  noSession: 'Vivarium 上次尝试读取 znode 时没有会话。',
  outage: '成员恢复服务后才能进行这些检查。',
  memberOut: (members) => `${members} 恢复响应后才能完成这些检查。`,
  ruleFailed: (error) => `规则执行失败：${error}。这是 Vivarium 的缺陷。`,
  suspected: (text) => `${text}。若持续存在则会报告。`,
  unconfirmed: (evidence) => `${evidence}这是最后已知的状态，目前无法再次检查。`,
  fixCause: (cause) => `请先解决根因：${cause}。`,
  tooMany: (n) => `此规则另有 ${count(n)} 个问题未列出。`,
  blocked: (words, members) => `${members} 禁用了 ${words.join('、')} 命令。`,
  onlySrvr: (members) => `在检查所用的命令中，${members} 只允许 srvr。`,
  slowAdmin: (members) => `${members} 的 AdminServer 响应缓慢，稍后会重试。`,
  unanswered: (word, members) => `${members} 未响应 ${word}。`,
  notPolled: (members) => `Vivarium 没有轮询 ${members}。`,
  notReported: (what, members) => `${members} 不报告 ${what}。`,
  logUnreadable: (path, error) => `无法读取 ${path}：${FILE_FAULTS[error] ?? error}。`,
  logEmpty: (path) => `${path} 是空文件。`,
  logUnknown: (path) => `${path} 不是服务端日志：没有任何一行带有时间或 INFO 之类的级别。`,
  logStale: (paths) => `${paths} 的最后一条日志较旧、没有时间或来自其他时区，只能判断到那一刻为止的情况。`,
  logOfStranger: (path, address) => `${path} 指定给了 ${address}，但它不是集群成员。`,
  logCoverage: ({ path, entries, ageMs }) =>
    `${path} 中的 ${count(entries)} 条日志${ageMs === null ? '' : `，最后一条在 ${span(ageMs, 'zh')}前`}`,
  noStatus: '尚未轮询任何成员。',
  connecting: 'Vivarium 正在建立会话。',
  noLeader: 'Vivarium 未发现正在服务的 leader。',
  walked: (n, isWhole, budget) =>
    isWhole
      ? `全部 ${count(n)} 个可读的 znode`
      : `${count(n)} 个 znode，子节点少的优先，子节点过多时抽样（最多 ${count(budget)} 个）`,
  followed: (n, most) => `计数器最高或子节点最多的 ${count(n)} 个 znode（最多 ${count(most)} 个）`,
  dumped: (sessions, members) =>
    `${count(members)} 个成员的 dump 中的 ${count(sessions)} 个会话（每份最多 16 MiB）`,
  rootRefused: '/ 的 ACL 不允许 Vivarium 列出节点树，请为它配置凭据。',
  measuring: '采样不足，暂时无法计算速率。',
  compared: (n, isWhole) =>
    isWhole ? `各成员上的全部 ${count(n)} 个 znode` : `各成员上的 ${count(n)} 个 znode，从顶层开始`,
  backgroundOff: '后台读取已关闭，只有打开控制台时才会检查节点树。',
  surveyed: '最多搜索 10,000 个 znode（查看“应用场景”时为 50,000 个）、12 层，每个 znode 最多 200 个子节点',
  report: {
    title: (ensemble) => `${ensemble} 的健康状况`,
    levels: { now: '严重', soon: '警告', advice: '建议' },
    now: (n) => `${count(n)} 个严重问题。`,
    soon: (n) => `${count(n)} 个警告。`,
    healthy: '健康。',
    partial: (passed, all) => `${count(all)} 项检查中，已完成的 ${count(passed)} 项未发现问题。`,
    checking: '暂未发现问题，检查尚未完成。',
    unknown: '无法检查：没有成员响应。',
    counts: (passed, unchecked) => `${count(passed)} 项检查通过，${count(unchecked)} 项无法检查。`,
    rest: (unchecked) => `${count(unchecked)} 项无法检查。`,
    endedCount: (n) => `${count(n)} 个问题已在检查期间结束。`,
    over: '检查期间已结束的问题',
    times: '反复出现',
    timesSeen: (n) => `检查期间出现了 ${count(n)} 次`,
    symptom: '症状',
    part: '包括',
    procedure: (name) => `改动成员之前，请先阅读手册“滚动重启与数据恢复”中的“${PROCEDURES[name]}”。`,
    subject: '对象',
    evidence: '依据',
    source: '来源',
    consequence: '影响',
    due: '预计日期',
    ended: '最后出现',
    fix: '处理方法',
    muted: '已静默',
    passed: '已通过',
    unchecked: '无法检查',
    setting: '在 zoo.cfg 中写入以下配置并重启后，可以完成更多检查；请保留已列出的其他命令',
    flag: '为 Vivarium 加上以下参数，可以完成更多检查',
    coverage: '覆盖范围',
    skipped: (n) => `未检查（${count(n)} 项）：`,
    also: '另外：',
    addFlag: (flag) => `请加上 ${flag}`,
    addSetting: (line) => `请在每个成员上设置：${line}`,
    more: (n) => `…另有 ${count(n)} 条`,
    verbose: '加上 --verbose 可查看每项检查和建议的详情。',
  },
};
