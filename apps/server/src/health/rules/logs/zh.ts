import { bytes, count, type FindingText, span } from '@vivarium/base';
import type { RecurrenceRate } from '../../../source/server-logs/recurrence.ts';
import { truncatedNames } from '../clients/truncated-names.ts';
import type { en, LogLocation, Warning } from './en.ts';

const out = ({ isOutage }: LogLocation): string =>
  isOutage
    ? '已知的成员都不提供服务，它们的客户端全部无法连接。'
    : '该成员不提供服务，集群可容忍的故障成员少了一个。';
const OPEN =
  '请保留所有文件，不要删除。用这条命令同时打开所有成员的数据目录，可以看到损坏的文件和最新的完好副本。';
const DAMAGES = {
  truncated: '文件不完整',
  checksum: '校验和不符',
  header: '文件头已损坏',
  oversized: '有一条记录过长',
  missing: '数据缺失',
  length: '有一条记录的长度已损坏',
};
const PEER_FIXES = {
  unresolved:
    '主机名无法解析。请检查 server.N 配置和 DNS；在 Kubernetes 中，请确认 headless service 设置了 publishNotReadyAddresses。',
  refused:
    '该地址上没有进程监听。请检查对应成员是否在运行；如果在运行，请查看它监听的地址：未设置 quorumListenOnAllIPs 时，该地址取自它自己的 server.N 配置。',
  timeout: '该地址无响应。请确认机器在运行，且防火墙和网络策略放行了 quorum 端口和选举端口。',
  'no-route':
    '连接被防火墙拒绝，或没有到该地址的路由。请确认防火墙放行了 quorum 端口和选举端口、机器在运行，且 server.N 中的地址仍属于它。',
};

const WARNINGS: Readonly<Record<Warning, readonly [string, string, string]>> = {
  'digest-mismatch': [
    '数据与 leader 不一致',
    '连到它的客户端可能读到错误的数据。',
    '请运行 vivarium doctor 或点击“立即检查”。它们会比较各成员的 znode，并指出不一致的成员。',
  ],
  'snapshot-skipped': [
    '有快照已损坏',
    '它需要更早的快照以及此后的全部事务日志。',
    '请检查磁盘；在该成员写出新快照之前不要清理任何文件。',
  ],
  'slow-fsync': [
    'fsync 缓慢',
    '多数派需要该成员时，写入就得等待；等待过久会使客户端断开。',
    '请检查 dataLogDir 是否与快照或其他程序共用磁盘。',
  ],
  pause: [
    '进程出现停顿',
    '请求会等待；停顿过长会导致会话过期或重新选举。',
    '请检查垃圾回收、swap 和 CPU 限额。',
  ],
  'too-many-connections': [
    '连接数超过上限',
    '后续连接会被拒绝。',
    '请排查从不关闭的客户端，以及是否有很多客户端共用一个地址。上限由 maxClientCnxns 决定，所有主机的总上限为 maxCnxns。',
  ],
  'session-expired': [
    '有会话过期',
    '它的临时节点已被删除，客户端因此失去了锁和角色。',
    '客户端崩溃后这是正常现象；否则请检查客户端的停顿和网络。',
  ],
  'tls-failed': [
    'TLS 握手失败',
    '该客户端或成员无法连接。',
    '请确认它在这个端口上使用 TLS，且双方互相信任对方的证书。',
  ],
  'wrong-protocol': [
    '收到了其他协议的连接',
    '连接已被关闭。日志中的长度并不是请求的大小。',
    '请找出发送方。TLS 客户端应连接 secureClientPort，HTTP 探针应访问 AdminServer。',
  ],
  'purge-off': [
    '未开启 autopurge',
    '若没有其他清理手段，快照和事务日志会占满磁盘。',
    '如果没有其他任务清理旧文件，zoo.cfg 中应设置 autopurge.purgeInterval=1。切勿手动删除事务日志。3.6 之前的清理可能删掉最后一个能加载的快照，请先用“vivarium open”检查文件。',
  ],
};

export const quoted = (
  { line, path }: LogLocation,
  rate?: RecurrenceRate,
): Pick<FindingText, 'evidence' | 'source'> => ({
  evidence: rate ? `${span(rate.spanMs, 'zh')}内记录了 ${count(rate.count)} 次：${line}` : line,
  source: path,
});

export const zh: typeof en = {
  noLog: (names) => `需要 ${names} 的日志。`,
  restarts: {
    title: '成员持续运行',
    observed: (rate) => `${span(rate.spanMs, 'zh')}内至少宕机了 ${count(rate.count)} 次。`,
    found: (name, path, rate) => ({
      text: `${name} 反复重启`,
      evidence: `${span(rate.spanMs, 'zh')}内启动了 ${count(rate.count)} 次。`,
      source: path,
      consequence: '每次重启都会断开它的客户端；leader 重启时所有写入都会暂停。',
      fix: '如果不是计划内的重启，请查看每次启动之前的日志。如果其中没有错误，就说明进程是被杀掉的，例如超出内存限制或存活探针失败：请查看 dmesg 或 kubectl describe pod。',
    }),
  },
  repeatedElections: {
    title: '日志中无频繁选举',
    found: (name, path, rate) => ({
      text: 'leader 选举反复发生',
      evidence: `${name} 没有重启，却在 ${span(rate.spanMs, 'zh')}内经历了 ${count(rate.count)} 次选举。`,
      source: path,
      consequence: '每次 leader 变更都会中断所有写入，客户端需要重连。',
      fix: '如果不是计划内的操作，请查看每次选举之前的日志，并检查前几任 leader 是否有停顿、磁盘缓慢或丢包。',
    }),
  },
  cannotLoad: {
    title: '成员能加载自己的数据',
    noSnapshot: (v) => ({
      text: `${v.name} 无法启动：有事务日志，却没有快照`,
      ...quoted(v),
      consequence: `${out(v)}如果刚从 3.4 升级，数据并没有缺失，因为 3.4 没有快照也能运行。`,
      fix: `请检查日志是否从 log.1 或 log.100000001 开始。只有这样日志才包含全部数据，Apache 的 snapshot.trust.empty 正是为这种情况准备的。${OPEN}`,
    }),
    found: (v) => ({
      text: `${v.name} 无法加载${v.file === null ? (v.part === null ? '数据' : v.part === 'log' ? '事务日志' : '快照') : ` ${v.file}`}${v.damage === null ? '' : `：${DAMAGES[v.damage]}`}`,
      ...quoted(v),
      consequence: out(v),
      fix: OPEN,
    }),
  },
  epochFiles: {
    title: 'epoch 文件与数据一致',
    found: (v) => ({
      text: `${v.name} 无法启动：${v.epoch === null ? `${v.file} 文件中没有有效的 epoch` : `${v.file} 文件为 ${v.epoch}，而数据属于 epoch ${v.atLeast}`}`,
      ...quoted(v),
      consequence: out(v),
      fix: OPEN,
    }),
    ahead: (v) => ({
      text: `${v.name} 无法加入：它已接受 epoch ${v.epoch}，而 leader 处于 epoch ${v.leaderEpoch}`,
      ...quoted(v),
      consequence: out(v),
      fix: '其他成员可能丢失了数据，请保留该成员的文件。用这条命令同时打开所有成员的数据目录，比较各自的节点树。',
    }),
  },
  peerUnreachable: {
    title: '成员之间能互相连接',
    found: (v) => ({
      text: `${v.name} 连接不到其他成员：${v.addresses}`,
      ...quoted(v),
      consequence: '该成员无法选出或找到 leader，不能为客户端服务。',
      fix:
        v.cause === null
          ? '请确认这些成员在运行，且 server.N 中写的是它们实际监听的地址。'
          : PEER_FIXES[v.cause],
    }),
    inbound: (v) => ({
      text: `${v.name} 连接不到 ${v.target}（${v.address}）`,
      consequence: `${v.target} 无法得知谁是 leader，因此不能为客户端服务。两个成员之间的连接必须由 ID 较大的一方发起。`,
    }),
  },
  oversizedTransaction: {
    title: '成员能读取所有事务',
    found: (v) => ({
      text: `${v.name} 无法读取一个 ${bytes(v.size)} 的事务，它超过了 jute.maxbuffer`,
      ...quoted(v),
      consequence: '收到或重放该事务的成员都会脱离多数派，且可能无法再启动。',
      fix: '这条记录可能确实这么长（例如持有大量临时节点的会话结束了），也可能是长度已损坏。用这条命令同时打开所有成员的数据目录，可以分辨是哪种情况，以及各成员所需的 jute.maxbuffer。',
    }),
  },
  oversizedRequest: {
    title: '请求不超过 jute.maxbuffer',
    found: (v) => ({
      text: `${v.client === null ? `${v.name} 的一个客户端` : `${v.client} `}发送了 ${bytes(v.size)} 的请求，超过了 jute.maxbuffer`,
      evidence: `其连接已被关闭 ${count(v.times)} 次。${v.name} 的日志：${v.line}`,
      source: v.path,
      consequence: '该请求会因连接断开而失败，重试也一样。',
      fix: '请查明该客户端在一个请求中写了什么（较大的值、很长的 multi 或大量 watch），能否拆分。jute.maxbuffer 在所有成员和客户端上必须一致。',
    }),
  },
  laterZxid: {
    title: '没有客户端领先于成员',
    found: (v) => ({
      text:
        v.clients === 1
          ? `${v.client} 被拒绝连接：它见过的 zxid 比 ${v.name} 的更新`
          : `${count(v.clients)} 个地址上的客户端被拒绝连接：它们见过的 zxid 比成员的更新`,
      evidence: `${v.client} 见过 ${v.seen}，而 ${v.name} 当时只到 ${v.last}。`,
      source: v.path,
      consequence: '在该成员达到这个 zxid 之前，这样的客户端都连不上它。',
      fix: '请查明该成员是否丢失了数据、从备份恢复过，或取代了另一个集群。客户端重启后会忘记见过的 zxid，转而使用现在的节点树。',
    }),
  },
  logWarnings: {
    title: '成员日志中没有已知警告',
    found: (kind, v, rate) => {
      const [what, consequence, fix] = WARNINGS[kind];
      const length = v.ms === 0 ? '' : `，耗时 ${count(v.ms)} 毫秒`;
      return { text: `${v.name} 的日志显示：${what}${length}`, ...quoted(v, rate), consequence, fix };
    },
    tlsOnPlainPort: (v, rate) => ({
      text: `${v.name} 的明文端口不断收到${v.hosts.length === 0 ? '' : `来自 ${truncatedNames(v.hosts, 'zh')} 的`} TLS 连接`,
      ...quoted(v, rate),
      consequence: '该客户端始终无法连接。日志中的长度并不是请求的大小。',
      fix: '请在客户端的连接串中使用 secureClientPort。如果成员没有配置该端口，客户端就不能使用 TLS。',
    }),
  },
  memberFault: {
    title: '成员的磁盘、内存和端口可用',
    diskFull: (v) => ({
      text: `${v.name} 的磁盘空间曾耗尽`,
      ...quoted(v),
      consequence: '写不了事务日志的成员会停止，并可能留下损坏的文件。',
      fix: '请释放磁盘空间，但不要手动删除快照或事务日志：它们可能是唯一的一份数据，而最新的文件可能已损坏。3.6 之前的版本此时不要运行 zkCleanup.sh 或开启 autopurge：它们可能删掉最后一个能加载的快照。',
    }),
    outOfMemory: (v) => ({
      text: `${v.name} 的内存曾耗尽`,
      ...quoted(v),
      consequence: '该成员会停止，或在部分线程已退出的状态下继续运行。',
      fix: '请确认堆大小（-Xmx）至少是节点树的三倍，且不超过机器或容器的内存，并检查 znode 或 watch 是否在持续增长。',
    }),
    cannotListen: (v) => ({
      text: `${v.name} 无法监听端口${v.port === null ? '' : ` ${v.port}`}：${v.cause === 'in-use' ? '端口已被占用' : '所在机器没有该地址'}`,
      ...quoted(v),
      consequence: out(v),
      fix:
        v.cause === 'in-use'
          ? '请查看是哪个进程占用了该端口，也可能是这台服务器被启动了两次。未设置 admin.serverPort 时，AdminServer 使用 8080。'
          : '请把该成员自己的 server.N 配置和 clientPortAddress 与机器的地址作比较。如果该地址属于另一个成员，说明 myid 文件写成了那个成员的 ID。在 NAT 之后，请检查是否设置了 quorumListenOnAllIPs。',
    }),
  },
};
