import { count } from '@vivarium/base';
import { quoted } from '../logs/zh.ts';
import type { en, Meanings } from './en.ts';

const MEANINGS: Meanings = {
  'read-only': [
    '磁盘是只读的',
    '请检查数据目录的挂载方式。磁盘出错后 Linux 也会把它改为只读，可用 dmesg 查看。',
  ],
  permission: [
    '没有文件或目录的访问权限',
    '请对比日志中路径的属主和运行 ZooKeeper 的用户。以 root 启动过一次，就会留下其他用户无法使用的文件。在 Kubernetes 中请检查 fsGroup。',
  ],
  'disk-error': ['磁盘报告错误', '在该成员再次写入之前，请先用 dmesg 检查设备。'],
  'open-files': [
    '文件描述符已用尽',
    '请对比它的连接数和 /proc/PID/limits 中的上限，并排查泄漏连接的客户端。',
  ],
  threads: [
    '无法再创建线程',
    '请检查进程数上限：ulimit -u、systemd 的 TasksMax 以及容器的 pids.max。增大堆内存没有帮助。',
  ],
  'folder-missing': [
    '数据目录不存在',
    '请检查数据卷是否已挂载，以及 dataDir 和 dataLogDir 是否正确。如果新建空目录，该成员启动后将没有原来的数据。',
  ],
  'folders-mixed': [
    '快照和事务日志放错了目录',
    '请检查 dataDir 和 dataLogDir 是否写反，或是否新增了其中一项。snapshot.* 应在 dataDir/version-2 中，log.* 应在 dataLogDir/version-2 中。不要删除任何文件。',
  ],
  myid: [
    'myid 文件缺失或内容不是数字',
    '请检查 dataDir 中的 myid 文件：其中只能有该成员 server.N 行的 N。如果文件消失了，请检查数据卷是否已挂载。',
  ],
  'not-listed': [
    'myid 中的 ID 没有对应的 server.N 行',
    '请对比 myid 与 zoo.cfg 及动态配置文件中的 server.N 行。该成员也可能已被 reconfig 移除。',
  ],
  'config-missing': ['配置文件不存在', '请检查日志中的路径，以及 zoo.cfg 中的 dynamicConfigFile。'],
  'setting-missing': ['zoo.cfg 缺少必需的配置项', '日志指出了缺少的配置项。请与正常运行的成员对比 zoo.cfg。'],
  'no-client-port': [
    '进程在运行，但没有监听客户端端口',
    '请在 zoo.cfg 中设置 clientPort，或在该成员自己的 server.N 行末尾加上 ;PORT。',
  ],
  'server-line': [
    'server.N 行无效',
    '请检查日志中的那一行，包括行尾的空格或注释。格式为 host:quorumPort:electionPort，3.5 起还可以加上 ;clientPort。',
  ],
  'dynamic-file': [
    'zoo.cfg 与动态配置文件不匹配',
    '如果 zoo.cfg 指定了 dynamicConfigFile，server、group 和 weight 行只能写在该文件中，且该文件不能有其他内容。',
  ],
  'own-name': [
    '无法解析自己的主机名',
    '请检查它自己的 server.N 行中的主机名能否在本机解析。在 Kubernetes 中请检查 headless service 的 publishNotReadyAddresses。',
  ],
  'java-version': [
    'Java 或某个库与该版本不兼容',
    '请对比 java -version 与该版本的要求，并检查 class path 中是否有同一个 jar 的两个版本。',
  ],
  'class-missing': [
    '缺少某个类或库',
    '请在 zoo.cfg 和 class path 中查找日志提到的名称。只有文件名带 -bin 的安装包才包含 jar。',
  ],
  'jvm-crash': ['JVM 崩溃', '请查看其工作目录中的 hs_err_pid*.log 文件。'],
  jmx: [
    'JMX 或 Java agent 无法启动',
    '请检查 JMXPORT 或 agent 的端口是否被其他进程占用，以及相关文件是否可读。',
  ],
  'jvm-start': [
    'JVM 无法启动',
    '请检查 JVMFLAGS 和 SERVER_JVMFLAGS 中是否有当前 Java 不支持的参数，并对比堆大小和机器内存。',
  ],
  'needs-netty': [
    'secureClientPort 需要 Netty',
    '请检查 zoo.cfg 中的 serverCnxnFactory：客户端 TLS 只能配合 NettyServerCnxnFactory 使用。',
  ],
  'key-store': [
    '无法使用 key store 或 trust store',
    '请检查 ssl.* 配置中各个 store 的路径、类型和密码，并确认 trust store 中有受信任的证书。',
  ],
  'quorum-login': [
    '成员之间的认证失败',
    '请对比所有成员的 quorum.auth.* 配置，以及 JAAS 文件中的 QuorumServer 和 QuorumLearner 部分。',
  ],
  jaas: [
    '无法初始化 SASL 认证',
    '请检查 java.security.auth.login.config 指定的 JAAS 文件。使用 Kerberos 时，还要检查 keytab、KDC 和时钟。',
  ],
  'quorum-tls': [
    '成员之间的 TLS 失败',
    '请对比所有成员的 sslQuorum。检查每张证书是否有效、是否被其他成员信任，以及是否包含该成员的主机名。',
  ],
  metrics: [
    'metrics provider 无法启动',
    '请检查 metricsProvider.* 配置，以及其端口（默认 7000）是否被其他进程占用。',
  ],
  'admin-server': [
    'AdminServer 无法启动',
    '请检查 admin.* 配置，以及其端口（默认 8080）是否被其他进程占用。',
  ],
  'not-a-number': [
    'zoo.cfg 中有一个值不是数字',
    '请查找日志提到的值。数字后面的注释或单位会被当作值的一部分。',
  ],
  config: ['配置无效', '日志指出了具体错误。请与正常运行的成员对比 zoo.cfg。'],
  'own-id': [
    '另一台服务器使用了它的 ID，或它连接到了自己',
    '请对比所有成员的 myid 文件，并确认只有成员自己的 server.N 行使用它的地址或 0.0.0.0。',
  ],
  'unknown-id': ['它收到了不在其服务器列表中的服务器的消息', '请对比所有成员的 server.N 行和 myid 文件。'],
  'listener-gone': ['它已放弃监听选举端口', '请查看此前的日志，并确认它自己的 server.N 行中的地址属于本机。'],
  'follower-ahead': [
    '有 follower 的数据比当选的 leader 更新',
    '请检查是否有成员被清空或从备份恢复过。改动任何数据目录之前，先用 vivarium open 对比各成员最后的 zxid。',
  ],
  'no-followers': [
    '它已当选，但 follower 没有在 initLimit 内加入',
    '请检查其他成员能否连接它的 quorum 端口，并在它们的日志中查看同步数据的耗时。',
  ],
  'out-of-order': [
    '它的事务与 leader 的不一致',
    '请用 vivarium open 对比它和 leader 最后的事务，并检查所有成员的版本是否相同。',
  ],
  'unknown-request': [
    '有客户端发送了该版本还不支持的请求',
    '该客户端会收到 Unimplemented 并被断开。请比较客户端库与服务端的版本；Curator 5 需要 ZooKeeper 3.5 或更高版本。',
  ],
  'login-failed': [
    '有客户端认证失败',
    '请比较客户端与成员的认证方式、用户名和密码；SASL 的配置在成员 JAAS 文件的 Server 段中。若使用 Kerberos，请检查 keytab 和时钟。',
  ],
  fips: [
    'FIPS 模式禁止使用 DIGEST-MD5 认证',
    '使用 SASL 密码的客户端无法通过认证。请改用 Kerberos 或 TLS；如果安全策略允许，也可以在成员和客户端上设置 zookeeper.fips-mode=false。',
  ],
  throttled: [
    '被限流的请求被提交给了多数派，这是 ZooKeeper 的缺陷',
    '请检查是否设置了 zookeeper.throttled_op_wait_time，并查看后续版本的发布说明。',
  ],
  'snapshot-failed': ['无法写入快照', '请检查 dataDir 的剩余空间、inode 和属主。'],
  'thread-died': [
    '有一个关键线程已终止',
    '原因是日志中的异常。如果是 SyncThread，请检查 dataLogDir 所在的磁盘。',
  ],
};
const OUT = '该成员无法为客户端提供服务，也不计入多数派。';
const SILENT = '新的客户端很可能无法连接。它可能仍在为已连接的客户端服务，也可能仍计入多数派。';
const UNKNOWN = 'Vivarium 无法识别这条日志。请查看日志中它前后的内容。';

export const zh: typeof en = {
  title: '故障成员的错误日志',
  noLog: (name) => `需要 ${name} 的日志。请查看其中最后一条 ERROR。`,
  killed: (name) =>
    `${name} 的日志中看不出原因。它的进程可能被停止或被杀掉（例如超出内存限制，可查看 dmesg 或 kubectl describe pod），也可能已卡住或网络不通。`,
  quiet: (name) => `${name} 的日志中暂时看不出原因。`,
  oldError: (name, line) => `${name} 之后可能已经重启，它的日志以这条错误结尾：${line}`,
  repeatedTitle: '没有反复出现的警告',
  repeated: (v, meaning, rate) => ({
    text: `${v.name} 反复记录同一条警告${meaning === null ? '' : `：${MEANINGS[meaning][0]}`}`,
    ...quoted(v, rate),
    consequence: '该成员仍在服务，但部分客户端或它自己的某些任务可能一直失败。',
    fix: meaning === null ? UNKNOWN : MEANINGS[meaning][1],
  }),
  writerOf: (path) => `某台服务器（日志 ${path}）`,
  fatal: (v) => ({
    text: `${v.name} ${v.meaning === null ? '因错误而停止' : `已停止：${MEANINGS[v.meaning][0]}`}`,
    evidence: `${v.line}${v.exitCode === null ? '' : `（退出码 ${v.exitCode}）`}${v.isRestarted ? ' 之后的启动尝试也尚未通过这一步。' : ''}`,
    source: v.path,
    consequence: OUT,
    fix: v.meaning === null ? UNKNOWN : MEANINGS[v.meaning][1],
  }),
  warning: (v) => ({
    text: `${v.name} ${v.isSilent ? '无响应' : '未提供服务'}${v.meaning === null ? '，并反复记录同一条警告' : `：${MEANINGS[v.meaning][0]}`}`,
    evidence: `共记录 ${count(v.times)} 次：${v.line}`,
    source: v.path,
    consequence:
      v.meaning === 'no-client-port' ? '客户端无法连接它，但它可能仍在参与投票。' : v.isSilent ? SILENT : OUT,
    fix: v.meaning === null ? UNKNOWN : MEANINGS[v.meaning][1],
  }),
};
