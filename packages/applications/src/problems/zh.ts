import { count } from '@vivarium/base';
import type { Noun } from '../application.ts';
import type { en } from './en.ts';

/** Puts spaces around a Latin word or a number, as Chinese typography wants. */
const spaced = (word: string): string => word.replace(/^(?=[!-~])|(?<=[!-~])$/g, ' ');
const joined = (...words: string[]): string =>
  words
    .map(spaced)
    .join('')
    .replace(/ +/g, ' ')
    .replace(/ ?([，。；：]) ?/g, '$1')
    .trim();
const counted = (n: number, [noun]: Noun): string => joined(count(n), '个', noun);
const named = (n: number, noun: Noun, name?: string): string =>
  name === undefined ? counted(n, noun) : joined(noun[0], name);

export const zh: typeof en = {
  unit: ['单元'],
  node: '节点',
  copy: ['副本'],
  title: ([noun]) => noun,
  heading: ([noun]) => noun,
  list: (names, more) => (more === null ? names.join('、') : `${names.join('、')} 和另外 ${more} 个`),
  sentences: (all) => all.join(''),
  about: (label, text) => `${label}：${text}`,
  source: (root) => `${root} 下的 znode`,

  summary: {
    unknown: ([noun]) => joined('无法读取它的', noun, '。'),
    none: ([noun]) => joined('没有在线的', noun, '。'),
    live: (n, noun) => joined(counted(n, noun), '在线。'),
    some: (n, of, noun) => joined(counted(of, noun), '中有', count(n), '个在线。'),
    atLeast: (n, noun) => joined('至少', counted(n, noun), '在线。'),
    held: (by, role) => joined(role, '是', by, '。'),
    vacant: (role) => joined('当前没有', role, '。'),
    masked: (role) => joined(role, '的名称已被隐藏。'),
    unread: (role) => joined(role, '未知。'),
  },
  leads: (role) => joined('它是', role, '，如果有备用进程，将由其接管。'),
  holds: (name, root) => `${root} 下有 ${name} 的元数据。`,
  unread: {
    parts: (read, of) => `${count(of)} 个子树中目前只读取了 ${count(read)} 个，其余的状态未知。`,
    stale: (seconds) => `正在重新读取它的 znode，最近 ${count(seconds)} 秒内的变更可能尚未显示。`,
    units: (n, noun) => joined(counted(n, noun), '的状态未知：相关 znode 被隐藏、不可读或格式未知。'),
    tooMany: (path, max) => `${path} 的子节点超过 ${count(max)} 个，因此未被读取，状态未知。`,
    znodes: '它的部分 znode 被隐藏、不可读或格式未知。',
    outdated: 'ZooKeeper 没有响应，这里显示的是最后已知的状态。',
  },
  status: {
    noCopy: ([copy]) => joined('没有可用的', copy),
    noLeader: '没有 leader',
    noProvider: ([copy]) => joined('没有', copy),
    some: (n, of) => `${count(n)}/${count(of)} 正常`,
    unknown: '未知',
    dropped: (from) => `原有 ${count(from)} 个`,
    ok: '可用',
    served: '可调用',
    noConsumer: '没有消费者',
    neither: '没有提供者和消费者',
    idle: '未使用',
    noted: (status, note) => `${status}；${note}`,
  },

  gone: {
    text: ([noun]) => joined('没有任何', noun, '在运行'),
    evidence: (names) =>
      names === null ? '它的 znode 还在，但没有进程持有对应的会话。' : `已离线：${names}。`,
    consequence: '应用已停止，或者连不上 ZooKeeper。',
    fix: '请确认该应用正在运行。如果已停止，请在其日志中查找原因。',
    retired: '如果它已经下线不用，请在“应用”页面点击“忽略”。',
  },
  unused: {
    text: ([noun]) => joined('从未有', noun, '在这棵树中注册过，原有数据可能已丢失或在别处'),
    evidence: (age) => `它的 znode 创建于 ${age}前，此后没有任何进程注册过。`,
    fix: '如果它以前运行过，请检查 ZooKeeper 是否以空的数据目录启动，或连接串及其 chroot 是否有变。',
  },
  noLeader: {
    text: (role) => joined('没有', role),
    evidence: (path) => `${path} 显示没有进程处于活动状态。`,
    consequence: '依赖它的工作都无法进行。',
    fix: '请确认至少有一个候选进程在运行，并查看它的日志。',
  },
  leaderChanges: {
    text: (role) => joined(role, '频繁切换'),
    evidence: (n, minutes) => `${minutes} 分钟内切换了 ${count(n)} 次。`,
    consequence: '每次切换都会中断应用。',
    fix: '请在候选进程的日志中查找原因，例如崩溃、长时间停顿或会话过期。',
  },
  unitsDown: {
    text: (n, unit, lacks) => joined(counted(n, unit), lacks),
    consequence: '它们无法处理请求。',
  },
  copiesMissing: {
    text: (n, unit, [copy]) => joined(counted(n, unit), '的可用', copy, '少于预期'),
    consequence: '再发生一次故障，它们就可能不可用。',
  },
  noProvider: {
    text: (n, unit, [copy]) => joined(counted(n, unit), '有消费者，却没有', copy),
    consequence: '对它们的调用会失败。',
  },
  instancesLost: {
    measured: (name, n, copy, from, time) =>
      joined(name, '现有', counted(n, copy), '，', `${time} UTC`, '时为', count(from), '个'),
    text: (measured, more) => (more === 0 ? measured : `${measured}（另有 ${count(more)} 个服务）`),
    evidence: ([copy], others, more) =>
      [
        `它的${copy}在 2 分钟内减少了一半以上。`,
        ...others.map((each) => `${each}。`),
        ...(more === 0 ? [] : [`另有 ${count(more)} 个服务也减少了一半以上。`]),
      ].join(''),
    consequence: ([copy]) => `能处理调用的${copy}变少了。`,
    fix: ([copy]) => `如果不是有意缩容，请检查缺失的${copy}是否在运行，以及能否连上 ZooKeeper。`,
  },
  units: {
    evidence: (names, gone) => `受影响：${names}。${gone === null ? '' : `已离线：${gone}。`}`,
    fix: (gone) => (gone === null ? '请查看负责它们的进程的日志。' : `请确认 ${gone} 正在运行。`),
  },
  backlog: {
    text: {
      stopped: (name) => `${name} 无人处理`,
      old: (name) => `${name} 已停滞`,
      long: (name) => `${name} 严重积压`,
      growing: (name) => `${name} 持续增长`,
    },
    entries: (n) => `有 ${count(n)} 个条目在等待。`,
    bytes: (amount) => `落后 ${amount}。`,
    oldest: (age) => `最早的一个已等待 ${age}。`,
    stopped: (why) => `原因：${why}。`,
    others: (names) => `同样积压的还有：${names}。`,
    consequence: '工作被延迟，积压还会占用 ZooKeeper 的空间。',
    fix: '请确认处理该积压的进程正在运行，并查看该进程的日志。',
  },
  failoverOff: {
    text: '自动故障切换已关闭',
    evidence: (path) => `依据是 ${path}。`,
    consequence: '进程发生故障时，不会有其他进程接管。',
    fix: '维护结束后请重新开启自动故障切换。',
  },

  change: {
    left: (who) => joined(who, '离线'),
    joined: (who) => joined(who, '上线'),
    returned: (who) => joined(who, '重新上线'),
    leader: (who, role) => (who === null ? joined('产生了新的', role) : joined(who, '成为', role)),
    noLeader: (role) => joined(role, '已空缺'),
    unitsMoved: (n, unit, name) => joined(named(n, unit, name), '更换了 leader'),
    unitsDown: (n, unit, name) => joined(named(n, unit, name), '变为不可用'),
    unitsBack: (n, unit, name) => joined(named(n, unit, name), '恢复可用'),
  },
};
