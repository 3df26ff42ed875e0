export interface ChapterOutline {
  readonly en: string;
  readonly zh: string;
  /** The chapter's pages in order, each with a few words that say what it is for. */
  readonly topics: Readonly<Record<string, readonly [en: string, zh: string]>>;
}

/** The source of the manual's navigation and of the tables of contents in docs/README.md and docs/zh/README.md. */
export const CHAPTERS: readonly ChapterOutline[] = [
  {
    en: 'Get started',
    zh: '上手',
    topics: {
      'first-steps': ['Go from a fresh clone to your own ensemble', '从克隆仓库到连上自己的集群'],
      install: ['Install a package, an archive or an image', '安装包、压缩包和镜像'],
      running: ['Start and stop the dashboard, and find your way around', '启动、停止和基本操作'],
      terminal: ['Do everyday tasks without a browser', '不开浏览器完成日常操作'],
    },
  },
  {
    en: 'Connect',
    zh: '连接',
    topics: {
      connecting: ['Use addresses, credentials, TLS and tunnels', '地址、凭据、TLS 和隧道'],
      kerberos: ['Authenticate with a ticket or a keytab', '用票据或 keytab 认证'],
      tap: ['See election phases and every transaction', '查看选举阶段和每个事务'],
      load: ['Learn what monitoring costs, and reduce it', '监控的开销，以及如何降低'],
      compatibility: [
        'Look up the tested servers, applications and browsers',
        '测试过的服务器、应用和浏览器',
      ],
    },
  },
  {
    en: 'Work with znodes',
    zh: '操作 znode',
    topics: {
      tree: ['Search, create, copy, compare and delete', '搜索、创建、复制、对比和删除'],
      values: ['Decode and edit data, and resolve conflicts', '解码、编辑和解决冲突'],
      'bulk-writes': ['Read a plan before a job writes a subtree', '任务写入子树之前核对计划'],
      import: ['Move data between znodes and files', '在节点和文件之间搬运数据'],
      'safe-mode': ['Prevent, undo and trace mistakes', '防止、撤销和追查误操作'],
    },
  },
  {
    en: 'Watch the ensemble',
    zh: '观察集群',
    topics: {
      modes: ['See who leads, and which member is safe to stop', '谁是 leader，哪个成员可以停止'],
      failovers: [
        'Find out why the leader changed and how long writes stopped',
        'leader 为何更换，写入中断了多久',
      ],
      clients: [
        'Find sessions, watches and lock holders, and run zkCli.sh commands',
        '会话、watch、锁的持有者和 zkCli.sh 命令',
      ],
      history: ['See what changed, and browse earlier states', '发生过什么，此前是什么样子'],
    },
  },
  {
    en: 'Find and fix problems',
    zh: '发现并解决问题',
    topics: {
      health: ['Find what is wrong, with evidence and a fix', '找出问题、依据和处理方法'],
      applications: ['Diagnose Solr, Kafka, Dubbo and other applications', '诊断 Solr、Kafka、Dubbo 等应用'],
      alerts: ['Notify a chat, Alertmanager or a webhook', '通知群聊、Alertmanager 或 webhook'],
      maintenance: ['Mute alerts during planned work', '计划内的操作不触发告警'],
      troubleshooting: ['Look up an error message', '按错误信息查找原因'],
      recovery: ['Restart members or replace their data safely', '安全地重启成员或替换数据'],
      'data-folders': ['Find out why a member does not start', '查明成员为何无法启动'],
    },
  },
  {
    en: 'Protect your data',
    zh: '保护数据',
    topics: {
      backups: ['Schedule, encrypt and verify backups', '定时备份、加密和验证'],
      restore: ['Bring back a subtree or a whole ensemble', '恢复子树或整个集群'],
      migration: ['Choose and follow a migration method', '选择迁移方式并执行'],
    },
  },
  {
    en: 'Share the dashboard',
    zh: '团队共用',
    topics: {
      team: ['Start one dashboard for many people', '启动多人共用的控制台'],
      https: ['Let other machines reach the server', '让其他机器访问'],
      'sign-in': ['Add local accounts, OpenID or an authenticating proxy', '本地账号、OpenID 和认证代理'],
      roles: ['Decide who can read and write where', '决定谁能读写哪里'],
      approvals: ['Require a reason or a second person for writes', '写入须填写原因或经他人批准'],
      masks: ['Keep passwords out of pages and exports', '不让密码出现在页面和导出文件中'],
      monitoring: ['Set up health checks, and plan CPU and memory', '健康检查，以及 CPU 和内存用量'],
      kubernetes: [
        'Connect through kubectl, or install the Helm chart',
        '通过 kubectl 连接，或安装 Helm chart',
      ],
      prometheus: ['Scrape metrics, and add the rules and the dashboard', '抓取指标，添加规则和仪表盘'],
      security: ['Learn which ports are open and what is stored', '开放的端口和保存的内容'],
    },
  },
  {
    en: 'Automate',
    zh: '自动化',
    topics: {
      deploying: ['Make a subtree match the configuration in Git', '让子树与 Git 中的配置一致'],
      scripts: ['Start from a complete example', '完整的脚本示例'],
      'http-api': ['Look up routes, tokens and requests', '路由、令牌和请求格式'],
      'error-codes': ['Look up what a code means', '各错误码的含义'],
      'json-output': ['Parse the output of commands', '命令输出的字段'],
      metrics: ['Look up each metric and its labels', '各指标及其标签'],
      library: ['Use ZooKeeper from your own program and tests', '在自己的程序和测试中使用 ZooKeeper'],
    },
  },
  {
    en: 'Upgrade',
    zh: '升级',
    topics: {
      changelog: ['See what is new and how to upgrade', '新功能和升级步骤'],
      stability: ['Learn what your scripts can rely on', '脚本可以依赖哪些接口'],
    },
  },
  {
    en: 'Reference',
    zh: '查阅',
    topics: {
      glossary: ['Terms such as quorum and zxid', '多数派、zxid 等术语'],
      commands: ['The help of every command', '每条命令的帮助'],
      configuration: ['Every setting and its default', '所有配置项及默认值'],
      'team-reference': ['Permissions, events and environment variables', '权限、事件和环境变量'],
      'health-rules': ['When each rule reports a problem', '各规则何时报告问题'],
      findings: [
        'When findings begin and end, and the formats of alerts',
        '问题何时开始和结束，以及告警格式',
      ],
      'application-reference': ['How each application is detected', '各应用的识别方式'],
      'job-reference': [
        'Concurrent writes, file limits and the export format',
        '并发写入、文件限制和导出格式',
      ],
      'backup-reference': ['Sources, retention and corrupt files', '数据来源、保留期限和损坏的文件'],
      polling: ['What Vivarium reads, and how often', 'Vivarium 读取什么，多久读取一次'],
      'stored-formats': ['Every file in the data directory', '数据目录中的每个文件'],
      performance: ['Measured figures and their methods', '实测数据和测量方法'],
    },
  },
  {
    en: 'Vivarium’s ZooKeeper server',
    zh: 'Vivarium 的服务端',
    topics: {
      server: ['Start, secure and upgrade the included server', '启动、加固和升级自带的服务端'],
      zkserver: [
        'Follow a tutorial, copy files or replace a member by hand',
        '照着教程操作，手动备份或替换成员',
      ],
      'zoo-cfg': ['Every key that the server reads', '服务端读取的所有配置项'],
      'server-reference': ['Subcommands, JVM flags, logging and the image', '子命令、JVM 参数、日志和镜像'],
    },
  },
];

/** These pages keep their addresses in the product, but its navigation and search omit them. */
export const DEVELOPMENT: ChapterOutline = {
  en: 'Develop',
  zh: '参与开发',
  topics: {
    contributing: ['Make a first change, and run the checks', '完成第一次修改并运行检查'],
    architecture: ['Find your way around the code', '代码的结构'],
  },
};
