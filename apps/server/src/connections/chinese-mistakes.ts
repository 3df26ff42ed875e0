/** Where a message starts with a place, such as `text line 3: `. */
const PLACE = /^text(?: line (\d+))?:? /;
const ADDRESSES = '文件中有 $1 个不同的 ZooKeeper 地址：$2。';

/** The messages of the parsers of connect strings and connection files, without their place. */
const TRANSLATIONS: readonly (readonly [english: RegExp, chinese: string])[] = [
  [/^credentials do not belong in the connect string.*/, '连接串中不能包含凭据，请在下方填写。'],
  [/^"(.*)" has two chroots.*/s, '“$1”含有两个 chroot，请只在最后一台服务器之后写一个。'],
  [/^"(.*)" lists no servers.*/s, '“$1”中没有服务器，请写成“主机:端口”。'],
  [/^the chroot "(.*)" is not a valid path.*/s, 'chroot“$1”不是有效的路径。'],
  [/^(.*) contains a quotation mark.*/s, '$1 含有引号，请只写“主机:端口”。'],
  [/^"(.*)" is a port without a host.*/s, '“$1”只有端口而没有主机，请写成“主机:端口”。'],
  [/^"(.*)" contains whitespace.*/s, '“$1”含有空白，请用逗号分隔服务器。'],
  [/^"(.*)" is not host:port$/s, '“$1”不是“主机:端口”。'],
  [/^"(.*)" has a port outside the range 1 to (\d+)$/s, '“$1”的端口不在 1 到 $2 之间。'],
  [/^"\|" separates multiple Dubbo registries.*/, '“|”分隔了多个 Dubbo 注册中心，请只保留一个。'],
  [/^unexpected text before the address.*/, '地址前有多余的文字，请只写“主机:端口”。'],
  [/^dns-srv:\/\/ works only.*/, '此处不支持 dns-srv://，请填写某个成员的“主机:端口”。'],
  [/^(\S+) is not a ZooKeeper address.*/, '$1 不是 ZooKeeper 地址，请写成“主机:端口”或“zk://主机:端口”。'],
  [/^the text lists more than (\d+) servers$/, '文本列出的服务器超过 $1 台。'],
  [/^the file has (\d+) different .*?: (.*); keep only.*/s, `${ADDRESSES}请只保留需要的一个。`],
  [
    /^the file has (\d+) different .*?: (.*); choose a profile.*/s,
    `${ADDRESSES}请用 spring.profiles.active 选择一个 profile。`,
  ],
  [
    /^the active profile (.*) has no ZooKeeper address.*/,
    '生效的 profile $1 没有 ZooKeeper 地址，请把 spring.profiles.active 改为有地址的 profile。',
  ],
  [/^this is an unfilled template.*/, '这是尚未渲染的模板，请使用部署工具根据它生成的文件。'],
  [/^is a list of records.*/, '这是记录列表，不是连接配置。请填写“主机:端口”。'],
  [/^is a shell script.*/, '这是 shell 脚本，且没有设置 ZK_HOST 等地址变量。请填写“主机:端口”。'],
  [
    /^contains neither a ClickHouse.*/,
    '其中既没有 ClickHouse 的 <zookeeper>，也没有 HBase 或 Hadoop 的 <property>。',
  ],
  [/^(\S+) is defined by (\S+) in (.*); use the file.*/, '$1 由 $3 中的 $2 定义，请改用含有 $2 的文件。'],
  [/^(.*) comes from a variable.*/, '$1 的值来自变量或其他文件，请直接填写该值。'],
  [/^<node> has no <host>$/, '<node> 缺少 <host>。'],
  [/^only some nodes are <secure>.*/, '只有部分节点设置了 <secure>，请全部启用或全部不启用 TLS。'],
  [/^<root> must start with \/$/, '<root> 必须以 / 开头。'],
  [/^(.*) must be true or false$/, '$1 必须是 true 或 false。'],
  [/^(.*) must be (user:password|host:port:port)$/, '$1 的格式必须是 $2。'],
  [/^(.*) has no client port.*/, '$1 没有客户端端口，请添加 clientPort。'],
  [/^text has no section "(.*)"; available sections: (.*)/, '没有“$1”段，现有的段是：$2。'],
  [/^text has no section "(.*)"$/, '没有“$1”段。'],
  [/^(.*) requires a username and password.*/, '$1 用于客户端时需要 username 和 password。'],
  [/^(.*) is not supported; use Digest.*/, '不支持 $1，请使用 DigestLoginModule 或 Krb5LoginModule。'],
  [/^useKeyTab=true requires.*/, 'useKeyTab=true 需要同时设置 keyTab="文件"。'],
  [/^has more than (\d+) documents$/, '文档超过 $1 个。'],
  [/^aliases are not supported.*/, '不支持别名，请直接填写各个值。'],
  [/^invalid (YAML|XML)$/, '$1 语法有误。'],
  [/^this XML is nested too deeply$/, 'XML 嵌套过深。'],
  [/^contains a \\u that.*/, '\\u 之后必须是四位十六进制数字。'],
  [/^(.*) is not closed$/, '$1 没有闭合。'],
  [/^(.*) is not allowed here$/, '此处不能出现 $1。'],
  [/^the name of a section is missing$/, '缺少段名。'],
  [/^a login module or \} is missing$/, '缺少登录模块或 }。'],
  [/^an option or ; is missing$/, '缺少选项或分号。'],
  [/^the value of (.*) is missing$/, '缺少 $1 的值。'],
  [/^(.*) is missing$/, '缺少 $1。'],
];

/** Translates why pasted text cannot be read. The parsers also serve the commands and the client, which use English. */
export function chineseMistake(english: string): string {
  const [place = '', line] = PLACE.exec(english) ?? [];
  const sentence = english.slice(place.length);
  const found = TRANSLATIONS.find(([pattern]) => pattern.test(sentence));
  if (found === undefined) return english;
  const chinese = sentence.replace(...found).replace(/\(text line (\d+)\)/g, '（第 $1 行）');
  return line === undefined ? chinese : `第 ${line} 行：${chinese}`;
}
