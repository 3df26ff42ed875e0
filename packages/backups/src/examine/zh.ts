import { bytes, count } from '@vivarium/base';
import type { FileTexts } from './en.ts';
import { clock, countOf, hex, type MissingRange, opOf } from './finding-texts.ts';

const list = (names: readonly string[]): string => names.join('、');
const missing = (range: MissingRange): string => {
  const number = countOf(range);
  if (number === 1) return `事务 ${hex(range.upTo)}`;
  return `从 ${hex(range.after)} 之后到 ${hex(range.upTo)} 的${number === null ? '' : ` ${count(number)} 个`}事务`;
};

export const zh: FileTexts = {
  problems: {
    'log-empty': ['空文件', (file) => `${file} 是空文件`],
    'log-header': ['文件头不完整', (file) => `${file} 的文件头不完整`],
    'log-magic': ['文件头损坏', (file) => `${file} 的开头不是事务日志的文件头`],
    'log-torn': ['记录不完整', (file) => `${file} 中有一条记录不完整`],
    'log-hole': ['记录被清零', (file) => `${file} 中有一条记录变成了零`],
    'log-length': ['记录损坏', (file) => `${file} 中有一条记录的长度不合理`],
    'log-checksum': ['校验和错误', (file) => `${file} 中有一条记录的校验和错误`],
    'log-oversized': [
      '记录过大',
      (file, { length = 0 }) => `${file} 中有一个 ${bytes(length)} 的事务，超出 jute.maxbuffer 的限制`,
    ],
    'log-short': ['记录损坏', (file) => `${file} 中有一条记录只含事务的一部分`],
    'log-malformed': ['记录损坏', (file) => `${file} 中有一条记录无法解析为事务`],
    'log-path': ['记录损坏', (file) => `${file} 中有一个事务的路径无效`],
    'snapshot-unfinished': ['不完整', (file) => `${file} 不完整`],
    'snapshot-magic': ['文件头损坏', (file) => `${file} 的开头不是快照的文件头`],
    'snapshot-checksum': ['校验和错误', (file) => `${file} 的校验和错误`],
    'snapshot-malformed': ['已损坏', (file) => `${file} 已损坏`],
    'snapshot-oversized': [
      'znode 过大',
      (file, { length = 0 }) => `${file} 中有一个 ${bytes(length)} 的 znode，超出 jute.maxbuffer 的限制`,
    ],
    gap: ['之前有缺口', (file) => `${file} 之前缺少事务`],
    order: ['zxid 重复', (file) => `${file} 重复了更早的 zxid`],
    'no-snapshot': ['没有快照', (file) => `没有快照可供重放 ${file}`],
    'no-data': ['没有数据', (file) => `${file} 中既没有快照也没有日志`],
    'snapshot-ahead': ['比日志新', (file) => `${file} 含有日志中没有的修改`],
    'stray-file': ['非 ZooKeeper 所写', (file) => `ZooKeeper 会把 ${file} 当作自己的文件读取`],
    misplaced: ['目录不对', (file) => `${file} 在 dataDir 和 dataLogDir 之间放错了位置`],
    myid: ['不是数字', (file) => `${file} 的内容不是纯数字`],
    'epoch-text': ['不是数字', (file) => `${file} 的内容不是纯数字`],
    'epoch-behind': [
      'epoch 过旧',
      (file, { found, needed }) => `${file} 为 ${found}，但最后的 zxid 属于 epoch ${needed}`,
    ],
    'accepted-behind': [
      'epoch 过旧',
      (file, { found, needed }) =>
        `${file} ${found === undefined ? '不存在' : `为 ${found}`}，但 currentEpoch 为 ${needed}`,
    ],
  },
  leads: {
    stopsLater: (copy) => `${copy} 无法在 ZooKeeper 3.9 上启动：`,
    stops: (copy) => `${copy} 无法启动：`,
    loses: (copy) => `${copy} 能启动，但会丢数据：`,
    drops: (copy) => `${copy} 会丢弃最后一条不完整的记录：`,
    skips: (copy) => `${copy} 会从较旧的快照启动：`,
    risks: (copy) => `${copy} 能启动，但树可能有误：`,
    none: (copy) => `${copy} 有不影响启动的损坏：`,
  },
  consequences: {
    stopsLater: 'ZooKeeper 3.9 会在启动时退出。3.4 能启动，但会丢掉缺失的部分，而且不报错。',
    stops: 'ZooKeeper 会在启动时退出。',
    loses: 'ZooKeeper 启动时不报错，但树中缺少这些事务。',
    drops: '崩溃后常见，这次写入未被确认。如果文件是事后被截断的，末尾的内容已丢失。',
    skips: '需要重放更多日志，启动会变慢，但不丢数据。',
    risks: 'ZooKeeper 能启动，但得到的可能是一棵从未存在过的树。',
    none: 'ZooKeeper 启动时用不到文件的这一部分。',
  },
  sentence: (lead, rest) => `${lead}${rest}`,
  stop: '。',
  emptyTree: 'ZooKeeper 启动时不报错，但树是空的。',
  standalone: '集群成员会在启动时退出。单机服务器不读取此文件。',
  heavy: {
    lead: (copy) => `${copy} 下次启动后会故障：`,
    rest: ({ ephemerals }) => `一个会话有 ${count(ephemerals)} 个临时节点，无法在一个事务中结束`,
    consequence: '该会话过期时，leader 会写入一个任何成员都无法读取的事务。',
    example: '其中一个 znode',
  },
  digest: {
    rest: (file) => `它与 ${file} 中的摘要不符`,
    consequence:
      '某个 epoch 末尾可能缺少事务，或者文件来自两个成员。ZooKeeper 只会记录摘要不符，这也可能是误报。',
  },
  differs: {
    lead: (copy, other) => `${copy} 与 ${other} 不一致：`,
    rest: (zxid) => `两者在 ${hex(zxid)} 处的树不同`,
    consequence: '客户端从不同成员得到不同的结果，同步也不会纠正。',
  },
  forked: {
    lead: (copy, other) => `${copy} 与 ${other} 的历史可能不同：`,
    rest: (copy, zxid) => `${copy} 在 ${hex(zxid)} 之后的事务在另一方中找不到`,
    consequence: '该成员加入集群时会丢弃这些事务。只有它们从未被确认（例如 leader 崩溃之后），才没有损失。',
  },
  refusal: {
    lead: (copy) => `Vivarium 的服务器拒绝用 ${copy} 启动：`,
    also: (names) => `与 Apache 不同，Vivarium 的服务器拒绝用 ${list(names)} 启动。`,
    consequence:
      'Apache 的服务器可以用这些文件启动。Vivarium 的服务器则需要其他成员的数据、备份，或“vivarium repair”生成的副本。',
  },
  setAside: {
    lead: (copy) => `${copy} 可能缺少启动时另存的事务：`,
    leadPassed: (copy) => `${copy} 启动时另存过事务，之后已追上集群：`,
    rest: (file, records) => `${file} 中有 ${count(records)} 个完整的事务`,
    consequence:
      '这些事务位于日志的损坏处之后。如果原因是断电，它们从未被确认；如果是磁盘故障，则可能已被确认。不再需要时可以删除该文件。',
    consequencePassed: '这些事务已由 leader 补发，可以删除该文件。',
  },
  rows: {
    file: '文件',
    place: '位置',
    byte: (byte) => `第 ${count(byte)} 字节处`,
    written: (written, length) => `：${count(length)} 字节中只写入了 ${count(written)} 字节`,
    size: '大小',
    sizes: (size, limit) => `${count(size)} 字节；ZooKeeper 最多读取 ${count(limit)} 字节`,
    content: '内容',
    record: '事务',
    previous: '最后一条完整记录',
    txn: (txn) => `${hex(txn.zxid)}，${opOf(txn)}，${clock(txn.timeMs)}`,
    missing: '缺少',
    range: missing,
    why: 'ZooKeeper 的报错',
  },
  labels: { newest: '最新副本', intact: '可以启动', lossy: '会丢数据', broken: '无法启动', log: '单个日志' },
  headline: {
    one: (copy) => `${copy} 可以启动。`,
    all: (copies) => `${copies} 个副本都可以启动。`,
    last: (zxid) => `最后的 zxid 是 ${hex(zxid)}。`,
    newest: (copy) => `${copy} 最新。`,
    equal: (zxid) => `它们都止于 ${hex(zxid)}。`,
    broken: (names) => `${list(names)} 无法启动：`,
    at: (copy, rest) => `在 ${copy} 上，${rest}`,
    log: (copy) => `${copy} 是单个日志。`,
    logRest: '成员无法仅凭日志启动。',
    logLead: (copy) => `${copy} 已损坏：`,
  },
  coverage: '已读取每一条记录',
  checks: {
    snapshots: '快照可加载',
    logs: '日志完整',
    checksums: '完整记录的校验和',
    gaps: 'zxid 缺口',
    sizes: '记录未超出 jute.maxbuffer',
    epochs: 'epoch 文件与最后的 zxid 相符',
    digest: '树与摘要相符',
    same: (copy) => `树与 ${copy} 相同`,
    of: (good, all) => `${count(good)} / ${count(all)}`,
    match: '正确',
    wrong: (number) => `${count(number)} 条错误`,
    none: '无',
    yes: '是',
    no: '否',
    epoch: (epoch) => `epoch ${epoch}`,
    noFiles: '没有此类文件',
    noDigest: '没有可核对的摘要',
    noTree: '没有树',
    noOverlap: '没有共同的 zxid',
    sameAt: (zxid) => `在 ${hex(zxid)} 处相同`,
    differsAt: (zxid) => `在 ${hex(zxid)} 处不同`,
  },
  loss: {
    none: '不丢失事务',
    acknowledged: '不丢失已确认的事务',
    compared: '比较后可知会丢失什么',
    session: '只删除一个会话的临时节点',
    after: (zxid) => `${hex(zxid)} 之后的事务会丢失`,
    unknown: '损失未知',
  },
  advice: {
    setAside: '请确认是否需要另存的事务。',
    setAsideWhy:
      'ZooKeeper 可以用这些文件启动，但不会读取另存的文件。集群成员只能取回 leader 也有的那些事务。',
    nothing: '无需修复。',
    nothingWhy:
      'ZooKeeper 能用这些文件启动。如果仍然失败，它的日志会给出其他原因，例如磁盘已满或目录权限不对。',
    doubt: '启动前先检查树。',
    doubtWhy: 'ZooKeeper 能用这些文件启动，但树可能与原来不同。优先使用其他成员的副本。',
    whole: '请打开整个数据目录。',
    wholeWhy: '成员能否启动还取决于快照和其他日志。',
    settings: (names) => `更正 ${list(names)} 的文件。`,
    settingsWhy: '数据本身完好。',
    limit: '调大 jute.maxbuffer。',
    limitWhy: '数据完好，只是超出了默认限制。如果服务器已经配置了更大的值，请用 --jute-maxbuffer 传入。',
    sync: (names) => `${list(names)} 需要一份其他成员的数据。`,
    syncWhy: (fit) => `${list(fit)} 完好，足以构成多数派。`,
    syncIfWhy: '只有其他成员仍在服务时才能这样做。它们的目录没有打开。',
    seed: (copy) => `所有成员都需要 ${copy} 的树。`,
    seedWhy: (copy) => `${copy} 完好且数据最新，但完好的成员不足以构成多数派。`,
    repair: (copy) => `需要一份 ${copy} 修复后的副本。`,
    repairWhy: (copy) => `没有哪个完好的副本包含 ${copy} 中仍可读取的全部数据。`,
    sessionWhy: (size) =>
      `修复会结束临时节点过多的那个会话，集群不会再次故障。如果不想改动文件，每个成员都需要长期设置 -Djute.maxbuffer=${size}。`,
    restore: '需要用到备份。',
    restoreWhy: '无法用这些文件重建树：没有可加载的快照，日志也没有从第一个事务开始。',
    choose: '确定哪棵树是正确的。',
    forkedWhy: '各副本的历史不一致，有些已确认的写入可能只存在于少数成员上。',
    chooseWhy: '各副本在同一 zxid 处不同，仅凭文件无法判断哪个有误。',
    lastResort: (copy) => `仅当其他副本都无法运行时：把 ${copy} 修复到副本。计划会列出丢失的内容。`,
    advised: '写入之前，计划会列出丢失的内容。',
  },
  steps: {
    unopened:
      '未打开的成员可能有更新的数据，只有它的磁盘已丢失时才使用“vivarium repair”。请一起打开所有成员的数据目录，每个成员一个参数：',
    history:
      '如果其间有其他成员丢过数据，不要用这些文件启动成员。一起打开所有成员的数据目录，可以看出各自的历史是否一致：',
    forked: (copy, zxid) =>
      `暂时不要启动 ${copy}：它在 ${hex(zxid)} 之后的事务在最新的副本中找不到。如果有其他成员丢过文件，这些可能是已确认的写入，启动后会被丢弃。`,
    twoTrees: (names) =>
      `不要用这些文件启动 ${list(names)}，并请保留它们。各副本不一致；如果多数成员丢过磁盘，错的就是多数一方。`,
    open: '打开此日志所在的目录。',
    stray: (copy, file) => `在 ${copy} 上，${file} 不应放在 version-2 中。`,
    look: '在“节点树”页面查看，并与应用预期的内容核对。',
    room: (names, size) => `在 ${list(names)} 上，确认 dataDir 所在磁盘还有 ${bytes(size)} 空间。`,
    repair: '此命令列出新的数据目录会缺少哪些事务。去掉 --dry-run 才会写出该目录。',
    salvage: (file) =>
      `此命令重建包含 ${file} 损坏处之后事务的树。去掉 --dry-run 会写出新目录，可以打开它并与线上的树比较。`,
    client: '让应用把临时节点分散到多个会话，或缩短路径，否则还会再次发生。',
    myid: (copy) => `在 ${copy} 上，myid 中应只有它在 zoo.cfg 中的编号。`,
    misplaced: (copy) =>
      `在 ${copy} 上，日志应放在 dataLogDir 的 version-2，快照应放在 dataDir 的 version-2。`,
    newest: (copy) => `一起打开所有成员的数据目录。如果有成员比 ${copy} 更新，请改用它的数据。`,
    sameEnsemble: '确认这些目录都属于同一个集群。',
    limit: (size) =>
      `每个成员都需要 -Djute.maxbuffer=${size} 或更大的值。如果已有成员设置了更高的上限，请用 --jute-maxbuffer 传入该值后重新打开。`,
    side: (copy, znodes, zxid) => `${copy}：znode 数 ${znodes}，zxid ${hex(zxid)}。`,
    choose: (sides) => `${sides.join('')}请在“节点树”页面比较，选出要保留的树。两棵树无法合并。`,
  },
  repair: {
    summary: (zxid, lost, isMore) =>
      `副本包含 ${hex(zxid)} 时的树。${
        lost > 0
          ? `丢失 ${count(lost)} 个可读取的事务${isMore ? '，另有一些无法读取的事务' : ''}。`
          : isMore
            ? '只丢失无法读取的事务。'
            : '不丢失事务。'
      }`,
    built: (snapshot) =>
      `副本只有一个快照，${snapshot === null ? '完全由日志' : `由 ${snapshot} 及其后的日志`}生成。更早的时刻仍在原文件中。`,
    epochs: (current, accepted) => `currentEpoch 为 ${current}，acceptedEpoch 为 ${accepted}。`,
    raised: (zxid) => `zxid 提高到 ${hex(zxid)}，以免客户端或成员把它当成原来的历史。`,
    ended: ({ ephemerals, path }) =>
      `结束一个会话，并删除它的 ${count(ephemerals)} 个临时节点（例如 ${path}）。否则它过期时集群会再次停止。`,
    folded: (zxid) => `过大的事务 ${hex(zxid)} 仍然生效，因为快照不需要这条记录。`,
    inexact: '树可能不精确：它含有已丢失事务的部分效果，或与摘要不符。',
    damaged: (file, byte) => `${file} 第 ${count(byte)} 字节处的记录无法读取。`,
    missing: (range) => `所有文件都缺少${missing(range)}。`,
    more: (number) => `另有 ${count(number)} 处无法读取。`,
    afterBreak: '位于损坏或缺失的事务之后',
    leftOut: '过大，已略去',
    setAside: '启动时已另存',
    failedTxn: '依赖缺失的事务',
    salvaged: (number) => `副本包含损坏处之后的 ${count(number)} 个事务，因此这棵树可能从未存在过。`,
    skipped: (log, records) =>
      `与 Apache 的服务器一样，副本跳过 ${log} 损坏的末尾，继续应用之后的日志。${records === 0 ? '' : `末尾的 ${count(records)} 个完整事务保存在副本的 set-aside-… 文件中。`}`,
    unconfirmed: '这棵树可能不准确：没有摘要能证明被跳过的事务从未生效。',
    orphan: (path) => `临时节点 ${path} 已略去，因为其会话的创建记录已丢失。`,
    salvageable: (file) => `要保留损坏处之后的事务，请给“vivarium repair”加上 --salvage ${file}。`,
    notSalvageable: (file, others) =>
      `${file} 既不是该成员的日志，也不是它另存的文件。${others.length === 0 ? '没有文件在损坏处之后还有事务。' : `可以找回：${list(others)}。`}`,
    noEarlierTree: (file) =>
      `已没有早于 ${file} 损坏处的快照。请放回更早的快照及其日志，或用“vivarium log print”列出这些事务。`,
    noTree:
      '无法用这些文件重建树：没有可加载的快照，日志也没有从第一个事务开始。请使用其他成员的文件或备份。',
    notOversized: (zxid, others) =>
      `${zxid} 不是过大的事务，略去其他事务可能破坏树。${others.length === 0 ? '这些文件中没有过大的事务。' : `过大的事务：${list(others)}。`}`,
    tooLarge: (path, size) =>
      `${path} 有 ${count(size)} 字节，ZooKeeper 无法加载。请用 --without 略去写入它的事务，或在服务器上调大限制并用 --jute-maxbuffer 传入。`,
    exists: (to) => `${to} 已存在，修复不会覆盖任何内容。请指定新目录。`,
    inside: (to) => `${to} 位于源文件的目录之中，这些文件不会被改动。请指定别处的目录。`,
    failed: (to, cause) => `未能写入 ${to}：${cause}。请腾出空间，或指定其他目录。`,
  },
  unreadable: (cause) => `无法读取文件：${cause}。如果该成员正在运行，请复制其目录，再打开副本。`,
};
