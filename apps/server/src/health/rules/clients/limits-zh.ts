import { bytes, count, span } from '@vivarium/base';
import type { LimitText, limitsEn } from './limits-en.ts';
import type { RefusalCounterName } from './refusal-counters.ts';
import { truncatedNames } from './truncated-names.ts';

const MEANINGS: Record<RefusalCounterName, LimitText> = {
  ensemble_auth_fail: {
    text: '想连接其他集群的客户端被拒绝',
    consequence: '这些客户端无法使用 ZooKeeper。',
    fix: '请对照 zookeeper.ensembleAuthName 检查它们的连接串和集群名称。',
  },
  unsuccessful_handshake: {
    text: 'TLS 握手失败',
    consequence: '这些客户端无法连接。如果只是端口探测，则没有影响。',
    fix: '请检查双方的证书和信任库，以及是否有未启用 TLS 的客户端在使用 TLS 端口。',
  },
  tls_handshake_exceeded: {
    text: 'TLS 握手过多，连接被拒绝',
    consequence: '客户端需要多次尝试才能连上。',
    fix: '请查找反复重连的客户端，并检查 zookeeper.netty.server.outstandingHandshake.limit。',
  },
  large_requests_rejected: {
    text: '大请求被拒绝',
    consequence: '发送这些请求的客户端会断开连接。',
    fix: '请找出写入大数据的客户端，并检查 zookeeper.largeRequestThreshold 和 zookeeper.largeRequestMaxBytes。',
  },
  throttled_ops: {
    text: '请求因等待过久而被拒绝',
    consequence: '客户端会收到 ThrottledOp。',
    fix: '请在“负载”页面找出最繁忙的客户端，并检查 zookeeper.throttled_op_wait_time。',
  },
  stale_requests_dropped: {
    text: '客户端已放弃的请求被丢弃',
    consequence: '这些请求没有执行。',
    fix: '请检查该成员是否过载或磁盘缓慢。',
  },
  request_throttle_wait_count: {
    text: '请求因限流而等待',
    consequence: '该成员的所有客户端都会变慢。',
    fix: '请在“负载”页面找出最繁忙的客户端，并检查 zookeeper.request_throttle_max_requests。',
  },
  sessionless_connections_expired: {
    text: '有连接一直不请求会话',
    consequence: '在被成员关闭前，它们会占用 maxClientCnxns 的名额。',
    fix: '请查找端口扫描程序，或不关闭连接的健康检查。',
  },
  snapshot_rate_limited_count: {
    text: 'AdminServer 的快照请求被限流',
    consequence: '这些备份没有完成。',
    fix: '请对照 zookeeper.admin.rateLimiterIntervalInMS 检查备份计划。',
  },
  restore_rate_limited_count: {
    text: 'AdminServer 的恢复请求被限流',
    consequence: '这些恢复操作没有执行。',
    fix: '请查明是谁在调用 AdminServer 的 restore 命令。',
  },
  snapshot_error_count: {
    text: '通过 AdminServer 生成快照失败',
    consequence: '这次备份缺失或不完整。',
    fix: '请在成员日志中查看原因，并检查磁盘剩余空间。',
  },
  restore_error_count: {
    text: '通过 AdminServer 恢复失败',
    consequence: '该成员的节点树可能不是预期的那一份。',
    fix: '请在成员日志中查看原因。',
  },
  unrecoverable_error_count: {
    text: '关键线程发生故障',
    consequence: '该成员已停止服务，或已重启。',
    fix: '请在成员日志中查找“Severe unrecoverable error”。',
  },
  quit_leading_due_to_disloyal_voter: {
    text: 'leader 因投票者改选他人而退位',
    consequence: '写入因再次选举而中断。',
    fix: '请检查成员之间的网络。',
  },
};

const UNKNOWN: LimitText = {
  text: '拒绝或错误的计数在增加',
  consequence: 'Vivarium 不认识这个计数器。可能有请求或客户端失败。',
  fix: '请在成员日志中查看当时的警告。',
};

const QUOTA_FIX = '请找出占用该子树的客户端，并确认配额是否仍然合适。';

export const limitsZh: typeof limitsEn = {
  serverRefusals: {
    title: '无新增的拒绝或错误',
    found(v) {
      const meaning = v.known === null ? UNKNOWN : MEANINGS[v.known];
      return {
        ...meaning,
        text: `${v.members}：${meaning.text}`,
        evidence: `${v.name} 在 ${span(v.spanMs, 'zh')}内增加了 ${count(v.by)}。`,
        source: `mntr：${v.name}`,
      };
    },
    logged: (v) => ({
      ...MEANINGS[v.known],
      text: `${v.name}：${MEANINGS[v.known].text}${v.hosts.length === 0 ? '' : `，涉及 ${truncatedNames(v.hosts, 'zh')}`}`,
      evidence: `日志中反复出现：${v.line}`,
      source: v.path,
    }),
  },
  quota: {
    title: '未超出配额',
    found(v) {
      const { usage } = v;
      const amount = (n: number): string => (usage?.unit === 'bytes' ? bytes(n) : `${count(n)} 个 znode`);
      return {
        text:
          v.refused > 0
            ? `${v.path} 下的写入因配额被拒绝`
            : `${v.path} 下的配额${usage !== null && usage.used >= usage.limit ? '已' : '即将'}用尽`,
        evidence: [
          v.refused > 0 ? `leader 刚拒绝了 ${count(v.refused)} 次写入。` : '',
          usage === null ? '' : `此处的配额合计 ${amount(usage.limit)}，已用 ${amount(usage.used)}。`,
        ].join(''),
        source: 'mntr：各顶层 znode 的配额',
        consequence:
          v.refused > 0
            ? '这些写入会因 QuotaExceeded 而失败。'
            : '设置了 enforceQuota=true 时，超过硬配额后写入会失败；超过软配额时 leader 只记录警告。',
        fix: `${QUOTA_FIX}/zookeeper/quota 列出了设有配额的路径。`,
      };
    },
  },
  timeoutCapped: {
    title: '客户端获得所请求的会话超时',
    granted(v) {
      const isMax = v.setting === 'maxSessionTimeout';
      return {
        text: `${v.setting} 不允许会话超时${isMax ? '长' : '短'}于 ${span(v.limitMs, 'zh')}`,
        evidence: `Vivarium 向 ${v.names} 请求了更${isMax ? '长' : '短'}的超时，得到的却是这个值。其他客户端请求的值未知。`,
        source: '协商后的会话超时',
        consequence: isMax
          ? '请求更长超时的客户端，会在比预期更短的停顿后失去会话。'
          : '请求更短超时的客户端崩溃后，其锁和角色会被占用更久。',
      };
    },
    found(v) {
      const isMax = v.setting === 'maxSessionTimeout';
      return {
        text: `${v.setting} 可能把客户端的超时${isMax ? '缩短' : '延长'}到了 ${span(v.limitMs, 'zh')}`,
        evidence: [
          v.hosts.length === 0
            ? ''
            : `${count(v.hosts.length)} 个会话的超时恰好是这个值，来自 ${truncatedNames(v.hosts, 'zh')}。`,
          v.expired === 0 ? '' : `${count(v.expired)} 个使用该超时的会话在连接未关闭时过期。`,
          `成员不会给予更${isMax ? '长' : '短'}的超时，也不报告客户端请求的值。`,
        ].join(''),
        source: 'cons 和 conf',
        consequence: isMax
          ? '导致会话过期的停顿，比客户端配置所显示的更短。'
          : '客户端崩溃后，其锁和角色被占用的时间比它的配置更长。',
        fix: `请在客户端日志中比较请求的超时与协商后的超时。如果两者不同，调整客户端没有用：限制来自每个成员的 ${v.setting}，默认为 tickTime 的 ${isMax ? 20 : 2} 倍。${v.expired === 0 ? '' : '另请检查会话过期的客户端是否有长时间的垃圾回收或 CPU 不足。'}`,
      };
    },
  },
};
