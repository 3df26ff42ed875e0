import type { en } from './en.ts';

export const zh: typeof en = {
  everyMember: '每个成员',
  stop: (names) => `停止 ${names}，并关闭自动重启。`,
  start: (name) => `启动 ${name}。`,
  startInTurn: (names) => `按此顺序启动 ${names}。过半成员运行后，先等它们开始服务，再启动下一个。`,
  restart: (name) => `重启 ${name}。`,
  restartInTurn: (names) => `按此顺序重启 ${names}。每个成员恢复服务后，再重启下一个。`,
  wait: (names) => `在 ${names} 上运行此命令，输出了模式才能继续。`,
  serves: '“zkServer.sh status”会输出模式。',
  started:
    '“zkServer.sh status”会输出模式。否则请加上 --server-log 运行“vivarium doctor”，保留已有的备份，恢复服务后再完成其余步骤。',
  stopClients: '停止所有会写入的应用，让备份包含全部写入。先不要重启任何服务器。',
  startClients: '重新启动各应用。',
  before: '运行“vivarium doctor”。如果它提示不要重启某个要保留的成员，请先处理该问题。',
  again: '再次运行“vivarium doctor”。得到新的结果之前，不要执行其他步骤。',
  stageEnd: (stage, stages) => `再次运行“vivarium doctor”。第 ${stage} 阶段到此结束，共 ${stages} 个阶段。`,
  unchanged:
    '没有成员自行开始或停止服务，此时继续下一阶段；你已停止的成员应保持停止，即使检查结果建议启动它们。否则请保留备份，改按新的检查结果处理。',
  files: {
    unopened:
      '未打开的成员可能有更新的数据，只有它的磁盘已丢失时才使用“vivarium repair”。请一起打开所有成员的数据目录，每个成员一个参数：',
    saveAny:
      '在新目录中对每个仍在服务的成员运行此命令，填入它的地址，并加上登录和 TLS 选项。如果有成员在事务日志被删后仍在运行却不提供服务，请不要继续，改为运行“vivarium doctor”。',
    compareAny: '如果保存过节点树，请列出其中被撤销的写入，并恢复需要的部分。',
    outage: '从文件看不出谁在服务，请在每个成员上运行此命令。',
    noMode:
      '都没有输出模式，也没有成员在事务日志被删后仍在运行。否则它的内存可能是唯一的副本：不要停止任何成员，请加上 --server-log 运行“vivarium doctor”。',
    others: (names) => `在 ${names} 以外的每个成员上运行此命令。下文的 HOST:PORT 是 leader 的地址。`,
    noneServes: (names) =>
      `如果 ${names} 中也有成员在服务，请不要继续，加上 --server-log 运行“vivarium doctor”。`,
    othersServe:
      '都输出了模式，且其中一个是 leader。否则不要继续，先恢复这些成员：用“vivarium open”只打开它们的数据目录。',
  },
  postponed: {
    split: '请等这些服务器合并为一个集群后再处理，不要为此重启任何一台。',
    missing: (names) =>
      `请等所有成员都恢复服务后再处理。先恢复 ${names}，不要停止其他成员。如果检查结果没有指出原因，请加上日志：`,
    unsafe: (names) => `请先处理 ${names} 的数据问题，不要为此重启任何成员。`,
    unseen: 'Vivarium 看不到全部成员，无法判断能否停止其中一个。请在能连接所有成员的机器上运行：',
    noSpare: '其余成员不过半，该成员无法从它们复制节点树。请让它继续运行，并查看它的树：',
  },
  openAll: (names) =>
    `最新的写入可能只在 ${names} 上。不要启动或停止成员，也不要删除文件。请把所有成员的数据目录复制到一台机器上一起打开，每个成员一个参数：`,
  hasLogs: (names) =>
    `在 ${names} 上确认事务日志还在：在 dataLogDir（未设置时为 dataDir）中运行此命令。只有已关机的机器可以跳过。`,
  logsListed:
    '每个成员上都列出了文件。否则不要启动或停止任何成员，因为丢失文件的成员可能让旧的树胜出：请用“vivarium open”一起打开所有成员的数据目录。',
  copyFiles: (names) =>
    `在 ${names} 上备份文件（如有）。COPY 是 dataDir 之外的新目录，所在磁盘要有足够空间。`,
  compare: {
    copies: (names, serving) =>
      `把 ${names} 的 COPY 与 ${serving} 当前的树进行比较，既无快照也无日志的 COPY 可以跳过。`,
    restored: (names, folder) =>
      `列出 ${names} 上会被这次恢复撤销的写入。RESTORED 是“${folder}”目录或其副本，既无快照也无日志的 COPY 可以跳过。`,
    undone:
      '没有列出 znode，或只有你打算撤销或稍后恢复的写入。否则不要移动任何文件，请保留备份，并用“vivarium open”一起打开所有成员的数据目录。',
    saved: (names, serving) => `把从 ${names} 保存的树与 ${serving} 当前的树进行比较。`,
    files: (names) => `检查 ${names} 的文件中是否有集群缺少的写入。请对该成员的数据目录或其副本运行此命令。`,
    exact: '没有缺失。否则列出的写入在备份中：请先按命令的提示恢复需要的部分，再继续。',
    onlySaved:
      '没有列出 znode，或只有客户端此后写过的“changed”项（不要恢复它们）。否则请先恢复需要的写入，再继续。请保留备份。',
    onlyInFiles:
      '没有列出 znode，或只有客户端此后写过的“changed”项（不要恢复它们）。其他写入可能只存在于这些文件中：请先恢复需要的部分，再继续。',
  },
  side: ({ name, znodes, zxid, clients }) =>
    `${name}：znode 数 ${znodes ?? '未知'}，zxid ${zxid ?? '未知'}，客户端连接数 ${clients ?? '未知'}。`,
  restore: (name) =>
    `${
      name === null
        ? '可能不止一方有数据，保留哪棵树由你决定。把 CHOSEN 换成它在“saved”下的目录，生成数据目录。'
        : `保留 ${name} 的树。用它的备份生成数据目录。`
    }所有会话都会结束，容器节点和 TTL 节点会变为持久节点。之后请继续本列表，不要执行该命令输出的步骤。`,
  installRestored: (names, folder) =>
    `把“${folder}”目录复制到 ${names}，然后在 dataDir 中运行此命令，RESTORED 是该副本的路径。`,
  configure: (names, lines, removed) =>
    `在 ${names} 的 zoo.cfg 中${[removed && `删除 ${removed} 所在的行（如有）`, lines > 0 && '设置以下内容']
      .filter(Boolean)
      .join('，并')}。`,
  addLines: (names) => `在 ${names} 的 zoo.cfg 中补上以下配置项，已有的保持不变。`,
  raiseMaxBuffer: (names) => `在 ${names} 的 conf/java.env 中加入此行。`,
  sameMaxBuffer: (names) => `在 ${names} 的 conf/java.env 中加入此行，并把 VALUE 换成所有成员中最大的值。`,
  raiseHeap: (names) =>
    `在 ${names} 的 conf/java.env 中加入此行；如果堆已经更大，则不要修改。机器或容器必须有这么多空闲内存。`,
  raiseOpenFiles: (names, files) =>
    `在 ${names} 的 systemd 单元中加入此行，再运行“systemctl daemon-reload”。不使用 systemd 时，在启动前运行“ulimit -n ${files}”。`,
  exportTree: (name) =>
    `保存 ${name} 上的树。请在一个新的空目录中操作，带 --connect 的命令都要加上登录和 TLS 所需的选项。`,
  exported: '备份显示为已验证。如果不完整，请换用能读取全部 znode 的账号重做。',
  install: (names, release) => `在 ${names} 上另行安装 ${release}，沿用现有配置，下次启动时使用新版本。`,
  aside: (names, folder) =>
    `在 ${names} 上把数据移到一旁：在 dataDir${folder === null ? ' ' : `（${folder}）`}中运行此命令。保留 myid。`,
  asideLogs: (folder) =>
    folder === null
      ? '如果 dataLogDir 是另一个目录，在那里也执行一次。'
      : `在 dataLogDir（${folder}）中也执行一次。`,
  whyStopped: (names) =>
    `${names} 的端口上没有进程监听。请在日志中查看停止的原因。如果进程仍在运行，请改为检查地址，不要继续。`,
  seeDamage: (names) => `如果想先查看损坏情况，可以打开 ${names} 的数据目录。`,
  upgradeNotes: (release) => `阅读截至 ${release} 的发行说明。`,
  intendedSettings: (name) => `确认其他成员的配置同样适用于 ${name}。`,
  higherSettings: (name, keys) =>
    `${name} 的 ${keys} 值更大，客户端可能依赖它，因此这里不调低：请查明哪个值才是想要的。`,
  leakedFiles: '在“会话”页面查看是否有某台主机占了大部分连接。如果是，调高上限只能争取时间。',
  growingHeap: '检查节点树或 watch 是否在持续增长。如果是，调大堆只能争取时间。',
  quietTime: '请选择业务低峰：选举期间写入需要等待。之后计数器从 0 开始。',
  othersRight: (name, sides) =>
    `${sides.join('')}请比较列出的 znode 并做出选择：确定放弃 ${name} 的树之后再继续。`,
  embedded: {
    restart: (name) => `${name} 由 Vivarium 运行，目前已停止。请启动它，数据会保留。`,
    resume: (name) => `${name} 由 Vivarium 运行，目前已暂停。请让它继续运行。`,
    heal: (links) => `有 ${links} 条链路被切断，请恢复。`,
  },
  membership: {
    unknownLines:
      'Vivarium 无法判断 zoo.cfg 中的哪一行对应哪个成员。请用各行中的主机名连接每个成员，或允许“conf”命令。',
    lastVoter: '这样就没有投票成员能把节点树传下去。请先添加一个成员。',
    gone: (name) => `在 ${name} 上运行此命令。如果它的机器和磁盘都已丢失，请跳过该成员上的所有步骤。`,
    noMode:
      '没有输出模式，该成员也没有在事务日志被删后仍在运行。否则不要停止任何成员，请在能连接它的机器上运行“vivarium doctor”。',
    prepare: (id) =>
      `把修改后的 zoo.cfg 复制到新服务器。为它设置 clientPort，把文件中的本机地址改成它自己的，并使用新的 dataDir，在其中的 myid 文件写入 ${id}。`,
    retire: (name) => `永久停止 ${name}，并保留它的文件。`,
  },
  lists: {
    intended: (leader, name) =>
      `确认 leader ${leader} 的服务器列表才是想要的。如果正在变更成员，而 ${name} 用的是新列表，请不要继续。`,
  },
  split: {
    intended: (sides) =>
      `${sides.join('')}确认这些服务器本应属于同一个集群。如果不是，请更正连接串，不要继续。`,
    compare:
      '比较所有成员的 server 行。各方合并时只有一棵树能保留，因此启动已停止的成员之前，请先复制它的数据目录。所有成员都在运行、允许“conf”且从列表能确定合并方式时，Vivarium 会给出后续步骤。',
    newList: '确认各服务器能通过下面配置中的主机和端口互相连接。',
    myid: (name) => `在 ${name} 的 dataDir 中运行此命令。`,
  },
  maxBuffer: {
    atLeast: (bytes) =>
      `在其他成员上运行此命令。每个成员下次启动前都需要至少 ${bytes}；没有输出表示默认值 1048575。`,
    ofOthers: (name) =>
      `其他成员在正常服务，不要改动它们。在 ${name} 上运行此命令查看其上限；没有输出表示默认值 1048575。`,
  },
  folders: {
    permanent: (name, folder) =>
      `确认 ${name} 上的 ${folder} 空间充足且不会被清除。在容器中，它必须是数据卷。`,
    copy: (name, key) => `在 ${name} 上复制 ${key} 中的文件，原文件保留。`,
    copied: '没有报错。否则请按原配置启动该成员，不要继续。',
  },
  purge: {
    unused: (names) =>
      `确认 ${names} 没有设置大于 0 的 purgeInterval，且旧文件已不再需要。清理后它们无法找回。`,
    intact: (names) =>
      `3.6 之前的版本清理时只保留最新的快照，即使它们已损坏。请检查 ${names} 的文件，如有损坏，不要继续。`,
    freeSpace: (name, isPurgeSafe) =>
      `在 ${name} 上扩容，或删除 version-2 之外的文件。不要手动删除快照或事务日志。${
        isPurgeSafe
          ? ''
          : '现在不要运行 zkCleanup.sh，也不要开启 autopurge：在 3.6 之前，它们可能删掉最后一个能加载的快照。'
      }`,
  },
  trustEmpty: {
    firstLog: (names) =>
      `在 ${names} 上确认日志从第一个事务开始：在 dataLogDir（未设置时为 dataDir）中运行此命令。`,
    complete: '输出“complete”。否则可能有快照丢失：不要继续，请对这些目录运行“vivarium open”。',
    written: (names) => `在 ${names} 的 dataDir 中确认快照已写出。`,
    listed: '列出了文件。在此之前请保留该配置。',
  },
};
