import type { en } from './en.ts';

export const zh: typeof en = {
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
  configure: (names, lines, removed) =>
    `在 ${names} 的 zoo.cfg 中${[removed && `删除 ${removed} 所在的行（如有）`, lines > 0 && '设置以下内容']
      .filter(Boolean)
      .join('，并')}。`,
  exportTree: (name) =>
    `保存 ${name} 上的树。请在一个新的空目录中操作，带 --connect 的命令都要加上认证和 TLS 所需的选项。`,
  exported: '备份显示为已验证。如果不完整，请换用能读取全部 znode 的凭据重新备份。',
  unknownLines:
    'Vivarium 无法判断 zoo.cfg 中的哪一行对应哪个成员。请用各行中的主机名连接每个成员，或允许“conf”命令。',
  lastVoter: '这样就没有投票成员能把节点树传下去。请先添加一个成员。',
  gone: (name) => `在 ${name} 上运行此命令。如果它的机器和磁盘都已丢失，请跳过该成员上的所有步骤。`,
  prepare: (id) =>
    `把修改后的 zoo.cfg 复制到新服务器。为它设置 clientPort，把文件中的本机地址改成它自己的，并使用新的 dataDir，在其中的 myid 文件写入 ${id}。`,
  retire: (name) => `永久停止 ${name}，并保留它的文件。`,
  noMode:
    '没有输出模式，该成员也没有在事务日志被删后仍在运行。否则不要停止任何成员，请在能连接它的机器上运行“vivarium doctor”。',
  compareSaved: (names, serving) => `把从 ${names} 保存的树与 ${serving} 当前的树进行比较。`,
  compareFiles: (names) =>
    `检查 ${names} 的文件中是否有集群缺少的写入。请对该成员的数据目录或其副本运行此命令。`,
  isEqual: '没有缺失。否则不要继续，并保留备份。',
  isExplained: '没有列出 znode，或只有客户端此后写过的“changed”项。否则不要继续，并保留备份和文件。',
  again: '再次运行“vivarium doctor”。',
  postponed: {
    split: '请等这些服务器合并为一个集群后再处理，不要为此重启任何一台。',
    missing: (names) =>
      `请等所有成员都恢复服务后再处理。先恢复 ${names}，不要停止其他成员。如果检查结果没有指出原因，请加上日志：`,
    unsafe: (names) => `请先处理 ${names} 的数据问题，不要为此重启任何成员。`,
    unseen: 'Vivarium 看不到全部成员，无法判断能否停止其中一个。请在能连接所有成员的机器上运行：',
  },
};
