import {
  type Fault,
  type FaultCode,
  type FaultText,
  isOwnDeadline,
  type Limit,
  limitText,
} from '@vivarium/contract';
import { ZH_PRUNE_FAULTS } from './zh-prune-faults.ts';
import { ZH_SECRET_FAULTS } from './zh-secret-faults.ts';

/** Chinese texts for every API error code. The English texts are part of the error itself. */
export const zhFaults: Record<FaultCode, FaultText> = {
  NONODE: { meaning: '此路径的节点不存在。', next: '它可能刚被删除。查看父节点，或新建它。' },
  NODEEXISTS: { meaning: '此路径的节点已存在。', next: '打开它，或换一个名称。' },
  BADVERSION: {
    meaning: '你读取之后节点被修改了。没有写入任何内容。',
    next: '请将你的修改与当前数据比较，然后重新保存。',
  },
  NOTEMPTY: { meaning: '该节点仍有子节点，无法删除。', next: '打开它，先删除子节点。' },
  NOAUTH: {
    meaning: '此节点的 ACL 未授予 Vivarium 所需的权限。',
    next: '请在该节点的 ACL 标签页中以有权限的身份认证，或请其所有者授予权限。',
  },
  NOCHILDRENFOREPHEMERALS: { meaning: '父节点是临时节点，不能有子节点。', next: '请在持久节点下创建。' },
  INVALIDACL: {
    meaning: 'ACL 为空、缺少密码哈希，或包含服务器不接受的 scheme 或 ID。',
    next: '使用服务器支持的 scheme：world、auth、digest、ip。如果导出文件中是“user:x”，请由有权查看哈希的人重新导出。',
  },
  BADARGUMENTS: {
    meaning: '服务器认为路径或其他参数无效。',
    next: '路径以 / 开头且不以 / 结尾；不能有空的、“.”或“..”部分，也不能有控制字符。',
  },
  UNIMPLEMENTED: {
    meaning: '服务器不支持此操作。',
    next: '在 ZooKeeper 上，容器节点需要 3.5.1，TTL 节点需要 3.5.3 且 extendedTypesEnabled=true。在 ClickHouse Keeper 上，请启用 create_container 或 create_ttl 功能开关，并允许 ftfl 命令。',
  },
  QUOTAEXCEEDED: { meaning: '此次写入会超出硬配额。', next: '请调高配额，或删除该子树中的节点。' },
  NOTREADONLY: { meaning: '该成员暂时只读：它失去了多数派。', next: '等多数派恢复后再试。' },
  CONNECTIONLOSS: { meaning: '请求发出之前，与成员的连接已断开。', next: '正在重新连接；成员响应后再试。' },
  SESSIONEXPIRED: { meaning: 'Vivarium 的 ZooKeeper 会话已过期。', next: '正在建立新的会话；请稍后再试。' },
  OPERATIONTIMEOUT: { meaning: '成员没有及时响应。', next: '请检查该成员的状态，然后重试。' },
  AUTHFAILED: { meaning: '成员拒绝了 Vivarium 的凭据。', next: '检查 scheme 和所填的凭据。' },
  MARSHALLINGERROR: {
    meaning: '请求过大，或成员无法读取该请求。',
    next: '如果数据很大，请检查成员和客户端配置中的 jute.maxbuffer。',
  },
  SYSTEMERROR: { meaning: '成员报告内部错误。', next: '详情见其日志。' },
  NEWCONFIGNOQUORUM: {
    meaning: '新配置中与 leader 同步的投票成员太少。没有变更任何成员。',
    next: '等新服务器复制完数据后再试。',
  },
  RECONFIGINPROGRESS: { meaning: '另一个成员变更尚未完成。', next: '等所有成员都同步后再试。' },
  RECONFIGDISABLED: {
    meaning: 'leader 没有设置 reconfigEnabled=true，因此不能变更成员。',
    next: '在每个成员的 zoo.cfg 中设置它，下次启动时生效。',
  },
  RECREATED: {
    meaning: '你读取之后节点被删除并重新创建。没有写入任何内容。',
    next: '请将你的修改与当前数据比较，然后重新保存。',
  },
  UNKNOWN_OUTCOME: {
    meaning: '请求发出之后连接断开：可能已生效，也可能没有。',
    next: '没有自动重试。请先检查该节点，再重试。',
  },
  TOO_LARGE: {
    meaning: '值、路径、文件或请求超过了上限。',
    next: '把大数据存到别处，这里只留引用；大的树请按子树分几次导入。',
  },
  NO_SESSION: {
    meaning: '此浏览器尚未登录 Vivarium。',
    next: '打开 `vivarium up` 在终端或容器日志中打印的地址。地址只能使用一次；再次打开时，那里会显示新地址。',
  },
  SESSION_ENDED: { meaning: '尚未登录，或登录已失效。', next: '请重新登录。已打开标签页中的草稿会保留。' },
  BAD_TOKEN: { meaning: 'API 令牌不存在或已过期。', next: '请用 `vivarium token add` 创建新令牌。' },
  QUOTA_NESTED: {
    meaning: '该节点的上级或下级已有配额，而配额不能嵌套。',
    next: '请先移除另一个配额。',
  },
  BELOW_CHROOT: {
    meaning: 'ZooKeeper 把配额保存在 /zookeeper/quota，带 chroot 的连接无法访问。',
    next: '请不带 chroot 连接，再查看和设置配额。',
  },
  NO_RIGHT: { meaning: '你无权执行此操作。', next: '请向此 Vivarium 的管理员申请所缺的权限。' },
  BAD_HOST: { meaning: '此服务器不接受请求中的主机名。', next: '请使用 `vivarium up` 打印的地址。' },
  OTHER_HOST: {
    meaning: '此服务器的地址是 {about}，而请求中是另一个主机名。',
    next: '请打开该地址。如果前面有代理，它必须转发 Host 请求头：nginx 用 `proxy_set_header Host $http_host;`，Apache 用 `ProxyPreserveHost On`。',
  },
  OTHER_ORIGIN: {
    meaning: '配置的控制台地址是 {about}，而浏览器使用了另一种协议。',
    next: '请把浏览器地址栏中的地址写入 `server:` 下的 `publicUrl`，然后重新启动 Vivarium。',
  },
  BAD_ORIGIN: { meaning: '请求来自其他网站。', next: '请通过此服务器的地址打开控制台。' },
  BAD_REQUEST: {
    meaning: '请求无效。',
    next: '脚本请对照 /api/openapi.json 检查字段和 Content-Type；在控制台中请重新加载页面。',
  },
  TOO_MANY: {
    meaning: '同时打开的页面、命令行或发出的请求过多。',
    next: '请关闭控制台的其他标签页后重试。',
  },
  NOT_FOUND: { meaning: '此地址没有内容。', next: '返回节点树。' },
  NOT_EMBEDDED: {
    meaning: '这些成员不是由此 Vivarium 启动的，因此不能停止它们或切断其链路。',
    next: '请到它们所在的主机上操作。',
  },
  CANNOT_HAND_OVER: {
    meaning: '只有运行 Vivarium 自带 ZooKeeper 服务器的 leader 才能移交 leader 角色。',
    next: '请直接停止 leader。其他成员会选出新的 leader，它的客户端会重新连接。',
  },
  NOT_HANDED_OVER: {
    meaning: 'leader 没有改变，因为没有其他投票成员接手。',
    next: '请确认有其他投票成员正在运行并已同步，然后重试。',
  },
  NO_SUCH_MEMBER: { meaning: '集群中没有这个 ID 的成员。', next: '请重新加载页面以刷新成员列表。' },
  MEMBER_NOT_RUNNING: { meaning: '该成员没有运行，无法暂停或继续。', next: '请先重新启动它。' },
  MEMBER_CANNOT_START: { meaning: '无法重新启动该成员。', next: '原因见数据目录中的 vivarium.log。' },
  AUDIT_FAILED: { meaning: '无法写入审计记录，因此没有发送更改。', next: '检查数据目录所在磁盘，再试一次。' },
  DATA_FOLDER_MISSING: {
    meaning: 'Vivarium 的数据目录不存在，无法记录这次更改，因此没有发送。',
    next: '恢复该目录或新建一个空目录，然后重试；无须重启。',
  },
  DATA_FOLDER_READ_ONLY: {
    meaning: 'Vivarium 的数据目录是只读的，无法记录这次更改，因此没有发送。',
    next: '允许运行 Vivarium 的用户写入该目录，然后重试；无须重启。',
  },
  DISK_FULL: {
    meaning: '数据目录所在磁盘已满，无法记录这次更改，因此没有发送。',
    next: '释放一些空间，然后重试；无须重启。',
  },
  REVIEW_NEEDED: {
    meaning: '此连接处于“写前确认”模式：每次写入都须先确认再发送。',
    next: '请核对该操作，然后确认。',
  },
  LOCKED: { meaning: '此连接已锁定，不接受写入。', next: '输入连接名称解锁；15 分钟后会自动重新锁定。' },
  REASON_SHORT: {
    meaning: '解锁此集群须填写至少 10 个字符的原因。',
    next: '请说明要改什么、为什么改。内容会记入审计日志。',
  },
  REASON_NEEDED: {
    meaning: '对此集群的每次写入都须填写原因和工单。',
    next: '请填写这两项，内容会记入审计日志。',
  },
  APPROVAL_NEEDED: {
    meaning: '须由另一人在 30 分钟内批准。',
    next: '请有写入权限的人在顶栏的“任务”中打开此任务，点击“批准…”。紧急情况下，管理员可以使用“跳过审批…”。',
  },
  APPROVAL_LATE: {
    meaning: '30 分钟内无人批准，没有写入任何内容。',
    next: '请在有人可以批准时重新发起。',
  },
  AUTHOR_LOCKED: {
    meaning: '任务发起人的写入权限已锁定，此任务暂时无法执行。',
    next: '请让发起人先解锁，再重新批准。任务仍在等待。',
  },
  OWN_PLAN: {
    meaning: '你不能批准自己发起的任务。',
    next: '请找有写入权限的人。紧急情况下，管理员可以使用“跳过审批…”。',
  },
  PERSON_NEEDED: {
    meaning: '此集群的任务不能用 API 令牌批准。',
    next: '请有写入权限的人登录后，在顶栏的“任务”中打开此任务，点击“批准…”。',
  },
  OTHERS_LOGIN: {
    meaning: '此任务使用了他人在命令行中添加的凭据，因此不显示它的节点。',
    next: '请询问发起此任务的人。',
  },
  ROOT_UNDELETABLE: {
    meaning: '根节点不能删除。未写入任何内容。',
    next: '请指定它下面的节点。',
  },
  SHELL_ENDED: {
    meaning: '此操作需要某个命令行会话的凭据，但该会话已结束。',
    next: '请在“命令行”页重新执行 `addauth` 和这条命令。',
  },
  SUBTREE_BY_JOB: {
    meaning: '写入此集群的整个子树须由另一人批准，而脚本发出的命令无法等待批准。',
    next: '请使用“节点树”或“命令行”页：任务会在那里等待他人批准。',
  },
  IDENTITY_SHARED: {
    meaning: '所有用户共用控制台的连接，因此不能为它添加凭据。',
    next: '请在“命令行”页使用 `addauth`：那个会话只属于你。',
  },
  PROTECTED: { meaning: '该路径是受保护的前缀，或位于其下。', next: '请输入该前缀以确认写入。' },
  SET_AT_START: {
    meaning: '已设置 {about}，因此不能选择更宽松的安全模式。',
    next: '解锁此连接 15 分钟，或修改该设置。',
  },
  OTHER_ENSEMBLE: {
    meaning: '这属于另一个集群：{about}。没有写入任何内容。',
    next: '请用 Vivarium 连接那个集群后重试。',
  },
  FILE_DAMAGED: {
    meaning: 'Vivarium 数据目录中的文件 {about} 已损坏或无法读取，因此不会被使用。',
    next: '请从备份恢复该文件。其他处理办法见数据目录中的 vivarium.log。',
  },
  NEWER_FORMAT: {
    meaning: '这是由更新版本的 Vivarium 写入的，当前版本无法读取。没有更改任何内容。',
    next: '请使用更新版本的 Vivarium。',
  },
  FOUND_MEMBER: {
    meaning: '你填写的服务器已宕机，且未允许向其他成员发送凭据。凭据未被发送。',
    next: '请在其中一台恢复后重试；或者编辑连接、使用 --trust-found-members，允许发送给自动找到的成员。',
  },
  OTHER_TREE: {
    meaning: '这不是 Vivarium 之前连接的集群。没有写入任何内容。',
    next: '在页面顶部比较两者，再选择这是哪个集群。',
  },
  LOCKS_EVERYBODY: {
    meaning: '设置后再也没有人能修改此 ACL：它没有把 admin 权限授予任何可用的身份。',
    next: '请添加带 admin 权限的条目，或确认此 ACL 今后不再修改。digest 的 ID 格式为 user:hash。脚本通过 guard.lockOut 确认。',
  },
  LOCKS_DASHBOARD: {
    meaning: '设置后 Vivarium 可能无法再修改此 ACL，也无法撤销这次更改。',
    next: '请为 Vivarium 添加一个条目，或先以此 ACL 中的用户身份认证；也可以直接确认。脚本通过 guard.lockOut 确认。',
  },
  LIMIT_UNKNOWN: {
    meaning:
      '这次写入超过了 ZooKeeper 默认的大小上限，而 Vivarium 未能检查 {about} 的 jute.maxbuffer。上限较低的成员可能因此停止服务。',
    next: '请确认每个成员都在运行且已列入连接串，或自行核实其 jute.maxbuffer。脚本随后需在 guard.uncheckedMembers 中列出这些成员。',
  },
  ACL_NEEDED: {
    meaning: '新节点无法沿用父节点的 ACL：它无法完整查看，或沿用后将无法再修改该节点的 ACL。',
    next: '请为它指定 ACL，或以父节点管理员的身份认证。复制或移动时，请先创建目标的父节点。',
  },
  ...ZH_SECRET_FAULTS,
  HARMS_APPLICATION: {
    meaning: '未写入任何内容：这项更改可能损害 {about} 所属的应用。',
    next: '请改用该应用自带的工具；也可以直接确认。脚本通过 guard.harmful 确认。',
  },
  BREAKS_SYNTAX: {
    meaning: '此次导入会把合法的值替换为有语法错误的内容。',
    next: '请修正源文件。如果仍要导入，请发送 guard.allowBroken。',
  },
  ADDS_CONFLICT_MARKER: {
    meaning: '此次导入会把 Git 冲突标记写入值中。',
    next: '请先解决冲突。如果仍要导入，请发送 guard.allowBroken。',
  },
  IRREVERSIBLE: {
    meaning: '命令未执行：它对 {about} 的写入无法撤销。',
    next: '如果仍要执行，请发送 guard.irreversible。',
  },
  OVERWRITES_MASKED: {
    meaning: '{about} 的值已隐藏，未被替换。',
    next: '隐藏的值在显示之前读取为空。如果仍要替换，请发送 guard.overwriteMasked。',
  },
  JAVA_READ_LIMIT: {
    meaning: 'zkCli 等 Java 客户端默认无法读取超过 1,048,487 字节的值。',
    next: '请调大这些客户端的 jute.maxbuffer，至少比该值大 88 字节。',
  },
  KEEPER_DROPS_ACL: {
    meaning: 'ClickHouse Keeper 可能丢弃此 ACL 中的部分条目且不报错，从而改变实际的访问权限。',
    next: '请只使用 digest 和 auth 条目，或单独使用 world:anyone:cdrwa。从 25.7 起，Keeper 也会保留权限不全的 world 条目。',
  },
  KEEPER_SYSTEM_TREE: {
    meaning: '/keeper 是 ClickHouse Keeper 的系统节点，不接受写入。',
    next: '请选择其他路径。',
  },
  KEEPER_NO_QUOTAS: {
    meaning: 'ClickHouse Keeper 不支持配额。',
    next: '如需限制整棵树的大小，请在其配置中设置 max_memory_usage_soft_limit。',
  },
  WRONG_NAME: { meaning: '用于确认的名称缺失或不一致。', next: '请准确输入“{about}”。' },
  EPHEMERALS_INSIDE: {
    meaning: '子树中有临时节点，它们所属的会话仍然存活。',
    next: '请确认将它们一并删除。删除后无法恢复。',
  },
  MOVE_EPHEMERAL: {
    meaning: '临时节点 {about} 属于仍存活的会话，无法移动。',
    next: '请先停止其客户端或删除该节点，也可以改为复制子树。',
  },
  MOVE_LOSES: {
    meaning: '此次移动会丢失顺序计数器或配额。',
    next: '请在计划中查看具体内容，再确认接受。脚本需传入 guard.acceptLoss。',
  },
  MOVE_INCOMPLETE: {
    meaning: '未移动任何内容：部分节点无法复制。',
    next: '请预览这次移动，查看是哪些节点。排除原因，或不选择这些节点。',
  },
  EXPORT_TRUNCATED: {
    meaning: '导出文件不完整：缺少最后一行，可能少了一些节点。',
    next: '请重新下载或重新导出。如果是有意删减的，请在末尾加上一行 {"end":true}。',
  },
  SEARCH_TRUNCATED: {
    meaning: '搜索结果太多，无法全部列出，替换会漏掉一部分值。',
    next: '请搜索更小的子树，或只选中已列出且没有子节点的结果，分批替换。',
  },
  ...ZH_PRUNE_FAULTS,
  INSIDE_WORD: {
    meaning: '这段文本也出现在更长的数字或名称中。',
    next: '请传入 wholeWords：true 表示跳过这些位置，false 表示一并替换。',
  },
  SUBTREE_CHANGED: {
    meaning: '这些节点在预览之后发生了变化。没有写入任何内容。',
    next: '请重新核对后再继续。',
  },
  PAST_NOT_KEPT: { meaning: 'Vivarium 没有这一时刻的记录。', next: '请选择更晚的时刻，或返回实时视图。' },
  LISTING_GONE: { meaning: '子节点列表已过期。', next: '请重新选择子节点。' },
  ENSEMBLE_NEEDED: {
    meaning: '此服务器管理多个集群，而请求没有指定集群。没有做任何更改。',
    next: '请把 /api/ 换成 /api/c/NAME/，集群名称可通过 GET /api/server/ensembles 查询。',
  },
  START_FAILED: {
    meaning: '此集群的控制台未能启动。',
    next: '原因见 Vivarium 的输出。排除后请重新加载配置，或重新保存该集群的设置。',
  },
  STARTING: { meaning: 'Vivarium 正在启动此集群的控制台。', next: '请稍等几秒。' },
  PARTLY_DONE: { meaning: '任务只完成了一部分。', next: '结果中列出了每个未处理的节点及其原因。' },
  NOTHING_WRITTEN: { meaning: '任务的所有写入都未能完成。', next: '结果中列出了每个节点及其原因。' },
  CHILDREN_UNREADABLE: {
    meaning: '该节点的 ACL 不允许 Vivarium 列出其子节点，因此这些子节点未被处理。',
    next: '请在该节点可读之后再次运行任务。',
  },
  REPLACED_WHILE_WRITTEN: {
    meaning: '任务写入的同时，另一个客户端重建了该节点，因此新节点已被任务覆盖。',
    next: '请检查它的值和 ACL。',
  },
  PARENT_CHANGED: { meaning: '预览之后，父节点被创建、替换或修改了 ACL。', next: '请重新预览。' },
  PLAN_NOT_READY: { meaning: '计划不存在、尚未完成或没有成功。', next: '请重新生成计划。' },
  TOO_MANY_NODES: { meaning: '单个任务或上传的文件最多包含 2,000,000 个节点。', next: '请选择更小的子树。' },
  TARGET_INSIDE: { meaning: '目标就是该节点本身或在其内部。', next: '请选择子树之外的路径。' },
  NO_UNDO: {
    meaning: '未写入任何内容：此任务执行后无法撤销，而此前没有预览提示过这一点。',
    next: '请先预览，再从预览启动任务。脚本需通过 plan 传入预览的 ID。',
  },
  NOT_UNDOABLE: {
    meaning: '无法撤销：该更改已撤销、时间太久或数据量太大。',
    next: '如有导出文件或历史记录，可以从中恢复。',
  },
  JOB_ENDED: { meaning: '该任务已结束，或无法继续。', next: '查看它的结果。' },
  TOO_MANY_JOBS: { meaning: '同时运行的任务已达上限。', next: '等待其中一个结束，或取消一个。' },
  BAD_UPLOAD: {
    meaning: 'Vivarium 无法导入这种格式的文件。',
    next: '请使用 Vivarium、zkui、ZooNavigator、zk-shell 或 zoocreeper 的导出文件，JSON、YAML 格式的树，properties 文件，或每行一个 /path=value 的文件。',
  },
  BACKUP_ARCHIVED: {
    meaning: '备份 {about} 处于 S3 的归档存储类别，无法直接读取。',
    next: '请先在 S3 中取回它的对象（例如用 aws s3api restore-object），或改用其他备份。',
  },
  BACKUP_ENCRYPTED: {
    meaning: '备份 {about} 已加密，而没有提供与之匹配的私钥。',
    next: '请使用 vivarium open 或 vivarium restore，并加上 --identity FILE。',
  },
  BACKUP_DAMAGED: {
    meaning: '备份 {about} 已损坏：快照缺失、无法加载或已被改动。',
    next: '请改用其他备份，并检查存储。',
  },
  BACKUP_PINNED: { meaning: '已固定的备份不能删除。', next: '请先取消固定。' },
  BAD_RETENTION: {
    meaning: '按此保留期限，几乎所有备份都会被删除，因此定时备份未保存。',
    next: '请至少把其中一项设为一天或更长。',
  },
  BACKUP_STORE: { meaning: '无法读写备份：{about}。', next: '请检查备份所在的目录或存储桶及其权限。' },
  NO_SUCH_SESSION: { meaning: '该会话已不存在。', next: '请刷新会话列表。' },
  NOT_OUR_SESSION: {
    meaning: 'Vivarium 只能关闭由它启动的成员上的会话；ZooKeeper 没有提供这样的命令。',
    next: '请停止该客户端，或等待其会话超时。',
  },
  SLOW_DOWN: { meaning: '此页面的请求过于频繁。', next: '请稍等一秒再试。' },
  UNREACHABLE: {
    meaning: 'Vivarium 服务器没有响应。',
    next: '检查 Vivarium 是否仍在运行；页面会自动重连。正在进行的写入有可能已经生效。',
  },
  PROXY_NO_WEBSOCKET: {
    meaning:
      'Vivarium 有响应，但 WebSocket 无法建立，因此页面收不到更新，且处于只读状态。很可能是代理没有转发 WebSocket。',
    next: '在 nginx 中添加 `proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection $http_connection;`',
  },
  PROXY_BODY_LIMIT: {
    meaning: '请求过大，被 Vivarium 前面的代理拒绝。没有写入任何内容。',
    next: 'Vivarium 自己会限制大小，可以取消代理的限制。在 nginx 中设置 `client_max_body_size 0;`',
  },
  WRITE_CANCELED: { meaning: '已取消写入，没有做任何修改。', next: '准备好后可以重试。' },
  PROXY_TIMEOUT: {
    meaning: '代理等待 Vivarium 的响应超时。写入仍有可能已经生效。',
    next: '重试前请先确认结果。如果 Vivarium 仍在运行，请调高代理的超时时间。在 nginx 中设置 `proxy_read_timeout 1h;`',
  },
  INTERNAL: { meaning: 'Vivarium 服务器发生内部错误。', next: '详情见其输出。没有任何写入得到确认。' },
};

/** Chinese texts for the limits that TOO_LARGE names. */
export const zhLimits: Record<Limit, FaultText> = {
  DATA_BYTES: {
    meaning:
      '数据过大：连同路径和 ACL 不能超过 jute.maxbuffer（默认 1,048,575 字节）。Vivarium 最多写入 32 MiB。',
    next: '把大数据存到别处，这里只留引用；或者调大所有成员和客户端的 jute.maxbuffer。',
  },
  TRANSACTION: {
    meaning: '这些修改要在一个事务中保存，但新值（或撤销所需的旧值）合计超过了 jute.maxbuffer。',
    next: '请分几次保存，每次少改几个值。',
  },
  PATH_DEPTH: { meaning: '路径或文件中的嵌套最多 512 层。', next: '请减少层级。' },
  PATH_BYTES: { meaning: '路径过长：所有名称合计最多 8,192 字节（UTF-8）。', next: '请使用更短的名称。' },
  ACL_ENTRIES: { meaning: 'ACL 最多 100 条。', next: '请删除部分条目，或把多个地址合并为网段。' },
  FIELD_LENGTH: { meaning: '“{1}”最多 {2} 个字符。', next: '请缩短后重试。' },
  FIELD_ITEMS: { meaning: '“{1}”最多 {2} 项。', next: '请删除一部分后重试。' },
  REQUEST: { meaning: '此请求最多 {1} 字节。', next: '请缩短输入的内容。' },
  ADDRESS: {
    meaning: '请求的地址和请求头合计最多 64 KiB。',
    next: '如果是路径过长，请使用 zkCli；否则请清除此站点的 Cookie。',
  },
  UPLOAD: { meaning: '文件在解压前后都不能超过 256 MiB。', next: '请按子树分几次导入。' },
  EXPANDED: {
    meaning: '文件中的路径和值合计最多 256 MiB；别名每引用一次，就重复计算一次。',
    next: '请按子树分几次导入，或减少别名。',
  },
  ARCHIVE_ENTRIES: {
    meaning: '目录或 ZIP 压缩包最多包含 50,000 个文件和目录。',
    next: '请按子目录分几次导入。',
  },
  ZIP_EXPORT: {
    meaning: 'ZIP 压缩包最多包含 50,000 个文件和目录，合计最多 256 MiB。',
    next: '请导出较小的子树，或改用 JSON 行格式。',
  },
  LINE: { meaning: '第 {1} 行过长：导出文件的一行最多 64 MiB。', next: '请删除该行。' },
  LIST: {
    meaning: '第 {1} 行的列表过大：列表会成为一个 znode 的数据，最多 1,048,575 字节。',
    next: '请删除该列表，或拆分到多个键下。',
  },
  YAML_BYTES: { meaning: 'YAML 文件最多 4 MiB。', next: '请拆分文件，或转换为 JSON。' },
  YAML_VALUES: {
    meaning: 'YAML 文件最多包含 200,000 个值；别名每引用一次，就重复计算一次。',
    next: '请拆分文件，或转换为 JSON。',
  },
  MEMORY: {
    meaning: '读取该文件所需的内存超过了 {1} MiB 的堆上限。',
    next: '请按子树分几次导入，或调大 NODE_OPTIONS 中的 `--max-old-space-size`。',
  },
  TIME: { meaning: '读取一个文件最多用时 10 分钟。', next: '请按子树分几次导入。' },
};

const zhOwnDeadline: FaultText = {
  meaning: 'Vivarium 未能在自身的时限内完成此请求。',
  next: '请重试。znode 树过大、网络缓慢或 Vivarium 服务器繁忙都可能导致超时。',
};

/** Translates an API error. An unknown code keeps the server's English text. */
export function zhFaultText(fault: Fault): FaultText {
  if (!Object.hasOwn(zhFaults, fault.code)) return fault;
  if (isOwnDeadline(fault)) return zhOwnDeadline;
  const { meaning, next } = limitText(zhLimits, fault) ?? zhFaults[fault.code as FaultCode];
  const filled = (text: string): string => text.replace('{about}', () => fault.about ?? '');
  return { meaning: filled(meaning), next: filled(next) };
}
