import type { Message } from '../i18n/message.ts';
import type { en } from './en.ts';

const AS_PROPERTIES = '如果这是 Java properties 文件，请在“文件格式”中选择 Properties。';

export const zh: Record<keyof typeof en, Message> = {
  'export.title': ({ path }) => `导出 ${path}`,
  'export.selected': ({ path }) => `导出 ${path} 下选中的节点`,
  'export.note': '每个节点及其所有下级各写成一行 JSON，包括数据、ACL 和 stat。',
  'export.files':
    '保存为目录，与 Solr 的 zk downconfig 相同。文件无法保存 ACL、临时节点以及容器和 TTL 类型。单独设置了受限 ACL 的值会被略过，因为导入后其他人可能读到它们。',
  'export.dropAcls': '包含受限的值，但不保存其 ACL',
  'export.done': ({ n }) => `已导出 ${n} 个节点`,
  'export.format': '格式',
  'export.jsonl': 'JSON 行，含 ACL',
  'export.zip': 'ZIP 压缩包，每个节点一个文件',
  'export.start': '导出',
  'import.title': ({ path }) => `导入到 ${path}`,
  'import.prune': '删除来源中没有的多余节点',
  'import.confirmRoot': ({ root, target }) => `确认来源中的“${root}”对应 ${target}`,
  'import.startDeletes': ({ n, deletes }) => `导入（写入 ${n} 次，删除 ${deletes} 个）`,
  'import.note':
    '目录或 ZIP 压缩包会导入为一棵子树，每个文件一个节点。单个文件或粘贴的文本可以是 Vivarium、zkui、ZooNavigator、zk-shell 和 zoocreeper 的导出文件，JSON 或 YAML 格式的树，properties 或 .env 文件，两列的表格，或每行一个 /path=value 的文件。确认将要进行的更改后才会写入。',
  'import.text': '或粘贴文本',
  'import.preview': '预览',
  'import.overwriteText': '覆盖与文本内容不同的已有节点',
  'import.file': '文件',
  'import.choose': '选择文件…',
  'import.chooseFolder': '选择目录…',
  'import.noFile': '或拖放到此处',
  'import.folder': ({ name, n, size }) => `${name}/ · ${n} 个文件 · ${size}`,
  'import.noEmptyFolders': '浏览器会略过空的子目录。如需保留，请把目录拖放到此处。',
  'import.unreadable': '浏览器无法读取部分文件。请检查文件权限，然后重新选择。',
  'import.holdsFiles': ({ n }) => `共 ${n} 个文件待导入。`,
  'target.askFiles': '要把这些文件导入到哪里？请在目标路径后补上名称，或直接选择：',
  'target.ask': '此文件来自其他路径。要把其中的节点导入到哪里？',
  'target.into': ({ path }) => `导入到 ${path}`,
  'target.below': ({ path }) => `导入到子节点 ${path}`,
  'target.source': ({ path }) => `按文件中的路径，导回 ${path}`,
  'import.target': '目标路径',
  'import.sending': ({ percent }) => `正在上传，${percent}%`,
  'import.holds': ({ n, root, format }) => `${format} 文件，${root} 及其下共 ${n} 个节点。`,
  'import.holdsNames': ({ n, root, format }) => `${format} 文件，共 ${n} 个节点，将导入到 ${root} 之下。`,
  'read.format': '文件格式',
  'read.tsv': '表格（TSV）',
  'read.tsv-literal': '表格（保留引号）',
  'read.profile': 'Spring profile',
  'read.chooseProfile': '请选择 profile…',
  'read.twoReadings': ({ one, other }) =>
    `这段内容同时符合两种格式，导入结果可能不同。请选择它实际使用的一种：${one} 或 ${other}。`,
  'read.twoQuotings':
    '部分单元格以引号开头。如果引号是单元格内容的一部分（如从 Excel 或 Google 表格复制的文本），请选择“表格（保留引号）”；如果引号只用于包围单元格，请选择“表格（TSV）”。',
  'read.header': '跳过标题行',
  'read.choose': '请选择格式…',
  'read.twoForms': '文件内容同时符合两种格式，请选择它实际使用的一种。以 /app/dn=cn=admin 为例：',
  'read.zkui': 'zkui：节点 /app/dn/cn 的值为 admin',
  'read.other': ({ format }) => `${format}：节点 /app/dn 的值为 cn=admin`,
  'read.names': ({ encoding }) =>
    `压缩包中的文件名不是 UTF-8，已按 ${encoding} 读取。如果下面的文件名是乱码，请换一种编码：`,
  'read.encoding': '编码',
  'read.sample': ({ encoding }) =>
    `文件不是 UTF-8，已按 ${encoding} 读取。如果下面这段内容是乱码，请改选另一种编码：`,
  'finding.SYNTAX': ({ line }) => `第 ${line} 行：无法读取`,
  'finding.FIELD': ({ line, about }) => `第 ${line} 行：“${about}”缺失或有误`,
  'finding.PATH': ({ line }) => `第 ${line} 行：路径无效`,
  'finding.OUTSIDE_ROOT': ({ line }) => `第 ${line} 行：不在文件声明的根路径之下`,
  'finding.BASE64': ({ line }) => `第 ${line} 行：节点数据不是有效的 base64`,
  'finding.ACL': ({ line }) => `第 ${line} 行：ACL 无效`,
  'finding.REPEATED': ({ line }) => `第 ${line} 行：路径重复，以第一条为准`,
  'finding.HIDDEN_VALUE': ({ line }) => `第 ${line} 行：zkui 导出时隐藏了该值，请以 zkui 管理员身份重新导出`,
  'finding.PARENT': ({ line }) => `第 ${line} 行：上级节点被跳过，因此一并跳过`,
  'finding.QUOTES': ({ line }) => `第 ${line} 行：请给值加上引号，它的首字符在 YAML 中有特殊含义`,
  'finding.KEY': ({ line }) =>
    `第 ${line} 行：映射或列表不能用作名称；如果 {{ … }} 是模板变量，请填入实际的值或加上引号`,
  'finding.MERGE': ({ line }) => `第 ${line} 行：<< 的值必须是映射，或前文某个映射的别名`,
  'finding.DATA_BYTES': ({ line }) => `第 ${line} 行：值过大，超过了 jute.maxbuffer 或 32 MiB`,
  'finding.PATH_BYTES': ({ line }) => `第 ${line} 行：路径超过 8,192 字节`,
  'finding.NAME': ({ line, about }) =>
    `第 ${line} 行：${about === '/' ? '该键' : `键“${about}”`}不能用作节点名；节点名不能为空、“.”或“..”，也不能含控制字符或表情符号`,
  'finding.SPACE': ({ line }) =>
    `第 ${line} 行：键的首尾有特殊空格（常见于从网页复制的内容），请改用普通空格`,
  'finding.NOT_JSON':
    '内容不是有效的 JSON，已按 YAML 读取，None、True 等词会保留为文本。JSON 的键和文本必须用双引号，且不能有注释。',
  'finding.MERGED_KEYS': ({ line, about, times }) =>
    `第 ${line} 行的“${about}”不会成为单独的键${Number(times) > 1 ? `（共 ${times} 处）` : ''}。键后面要写半角冒号和一个空格，例如“${about}: 值”。`,
  'finding.OVERRIDDEN': ({ line, about, times }) =>
    `第 ${line} 行的键“${about}”重复${Number(times) > 1 ? `（共 ${times} 处重复）` : ''}，以最后一个值为准。`,
  'finding.PROFILE': ({ about }) => `文件含有多个 Spring profile，只导入对“${about}”生效的配置。`,
  'finding.LATER_DOCUMENT': ({ line, about, times }) =>
    `第 ${line} 行覆盖了前面文档中的“${about}”${Number(times) > 1 ? `（共 ${times} 处）` : ''}，以最后一个值为准。`,
  'finding.NO_SEPARATOR': ({ line, about, times }) =>
    `第 ${line} 行没有 = 或 :${Number(times) > 1 ? `（共 ${times} 行）` : ''}。与 Java 一致，第一个词“${about}”会成为键。如果这一行是标题，请在行首加 #。`,
  'finding.BLANK_IN_KEY': ({ line, about, times }) =>
    `第 ${line} 行的 = 前有多个词${Number(times) > 1 ? `（共 ${times} 行）` : ''}。与 Java 一致，只有“${about}”会成为键。`,
  'finding.INVISIBLE': ({ line }) =>
    `第 ${line} 行有不可见字符（例如拼接文件时带入的 BOM）。它会被当作普通文本，键可能因此被误读，请删除。`,
  'finding.BACKSLASH': ({ line, times }) =>
    `第 ${line} 行含有单个反斜杠${Number(times) > 1 ? `（共 ${times} 行）` : ''}。与 Java 一致，它表示转义，不会写入节点。如需保留，请写成 \\\\。`,
  'finding.GUANO':
    '名为 _znode 的文件会导入为子节点。如果它们保存的是所在目录的值（如 guano 的导出），请改名为 zknode.data。',
  'finding.PLACEHOLDER': ({ line }) =>
    `第 ${line} 行含有占位符，将原样写入。如果这是尚未渲染的模板，请改为导入生成的文件。`,
  'finding.REMARK': ({ line, times }) =>
    `第 ${line} 行：“#”及其后的文字会一并写入节点${Number(times) > 1 ? `（共 ${times} 个）` : ''}。注释请单独写一行。`,
  'finding.AS_WRITTEN': ({ line, times }) =>
    `第 ${line} 行：值带有引号，或名称、值以空格结尾${Number(times) > 1 ? `（共 ${times} 个）` : ''}，这些字符会一并写入节点。`,
  'finding.HIDDEN_FILES': ({ about, times }) =>
    `名称以点开头的文件和目录不会导入：${about}${Number(times) > 1 ? ` 等 ${times} 个` : ''}。`,
  'finding.SOLR_CONF': '这是 Solr 的 configset。与 zk upconfig 一样，只导入其中 conf 目录的内容。',
  'entry.PATH': '不能用作节点名：名称不能含控制字符或表情符号',
  'entry.REPEATED': '压缩包中此节点重复，以第一个文件为准',
  'entry.PARENT': '上级节点被跳过，因此也被跳过',
  'entry.DATA_BYTES': '文件过大：超过了 jute.maxbuffer 或 32 MiB',
  'entry.PATH_BYTES': '路径超过 8,192 字节',
  'item.DATA_BYTES': '值过大，超过了 jute.maxbuffer 或 32 MiB',
  'item.PATH_BYTES': '新路径将超过 8,192 字节',
  'item.PATH_DEPTH': '新路径将超过 512 层',
  'finding.UNKNOWN_FIELD': ({ line, about }) => `忽略未知字段“${about}”（首次出现在第 ${line} 行）。`,
  'finding.LIST': ({ line, about, times }) =>
    `第 ${line} 行：${about} 处的列表将作为 JSON 文本导入${Number(times) > 1 ? `（共 ${times} 个列表）` : ''}。`,
  'finding.DELETES': ({ line }) => `忽略用于删除节点的行（首次出现在第 ${line} 行）。`,
  'item.KEEPER_DROPS_ACL': 'ClickHouse Keeper 会丢弃其 ACL 中的部分条目。请在文件中改用 digest 条目。',
  'item.KEEPER_SYSTEM_TREE': 'ClickHouse Keeper 的系统节点',
  'finding.SYSTEM_NODES': ({ times }) => `/zookeeper 下的 ${times} 个系统节点不会导入。`,
  'finding.NOT_EXPORTED': ({ times }) => `文件中缺少 ${times} 个导出时无法读取的节点。`,
  'file.SYNTAX': ({ line }) => `格式无法识别，或文件在第 ${line} 行损坏。`,
  'file.FIELD': ({ line }) => `第 ${line} 行有字段缺失或有误。`,
  'file.REPEATED': ({ line }) => `第 ${line} 行的路径与前面的条目重复，请只保留一条。`,
  'file.LIST': ({ line }) =>
    `第 ${line} 行：文件的顶层是列表，或者含有多个 JSON 文档，无法导入。请改用一个由名称和值组成的对象，例如 {"db/host": "db1"}。`,
  'file.PROFILE': ({ name }) => `文件含有多个 Spring profile，但无法确定要导入哪一个。请选择：${name}。`,
  'file.UNKNOWN_PROFILE': ({ name }) => `文件中没有这个 Spring profile。请选择：${name}。`,
  'file.NO_PROFILES': '已选择 profile，但文件中没有 Spring profile。',
  'file.NOT_GBK': ({ line }) => `第 ${line} 行不是 GBK。请改选 Latin-1，或将文件另存为 UTF-8。`,
  'file.NOT_UTF16': ({ line }) => `第 ${line} 行不是有效的 UTF-16。请将文件另存为 UTF-8。`,
  'file.TAR': '这是 tar 归档文件。请解包后选择目录，或改用 ZIP 打包。',
  'file.BINARY': '这是二进制文件，或没有字节顺序标记的 UTF-16 文本。请将文本文件另存为 UTF-8。',
  'file.ALIAS_CYCLE': ({ line }) => `第 ${line} 行：别名包含了它自身，树会无限展开。`,
  'file.VERSION': '无法识别导出格式的版本，文件可能由更高版本的 Vivarium 生成。',
  'file.EMPTY': '文件中没有节点：文件为空，或只有注释。',
  'file.GZIP': 'gzip 压缩的文件已损坏。',
  'file.UNFILLED': ({ line, name }) =>
    `这似乎是尚未渲染的模板（第 ${line} 行）。请导入部署工具根据它生成的文件；如需原样保存占位符，请在“文件格式”中选择 ${name} 格式。`,
  'file.ZIP': 'ZIP 压缩包已损坏或不完整，请重新复制或打包。',
  'file.ZIP_PASSWORD': 'ZIP 压缩包已加密。请用密码解压，然后选择目录。',
  'file.ZIP_OUTSIDE': ({ name }) => `“${name}”指向压缩包之外。请用相对路径重新打包。`,
  'file.ZIP_RECORD': ({ name }) =>
    `“${name}”记录了导出时略过的节点，但该文件已损坏或来自更新的版本。请恢复该文件，或升级 Vivarium。`,
  'file.LFS': ({ name }) =>
    `${name === '' ? '该文件' : `“${name}”`}只是 Git LFS 指针，不是实际内容。请先运行 git lfs pull，再重新导入。`,
  'file.ZIP_LINK': ({ name }) => `“${name}”是链接。请打包文件本身。`,
  'file.ZIP_METHOD': ({ name }) => `“${name}”的压缩方式不是 Deflate。请先解压，然后选择目录。`,
  'file.ZIP_SIZE': ({ name }) => `“${name}”解压后比压缩包声明的更大。请重新打包。`,
  'file.ZIP_ENTRY': ({ name }) => `压缩包中的“${name}”已损坏，请重新复制或打包。`,
  'cause.TAB': ({ line }) => `第 ${line} 行用制表符缩进，YAML 只能用空格缩进。`,
  'cause.TAB_IN_TEXT': ({ line }) => `第 ${line} 行的引号内有制表符，在 JSON 中应写作 \\t。`,
  'cause.SPACE': ({ line }) => `第 ${line} 行有特殊空格（如全角空格或网页中的不换行空格），请改用普通空格。`,
  'cause.INI': ({ line }) =>
    `第 ${line} 行是 INI 或 TOML 文件的节名，这类文件无法导入。请改写成 YAML，或每行一个 /节/键=值。`,
  'cause.XML': '这是 XML 文件，无法作为树导入。要把它存为值，请选择它所在的目录。',
  'cause.INDENTED_EXPORT':
    '这个导出文件被 jq 等工具缩进过。每个 znode 必须占一行：请用 jq -c 转换，或使用原始文件。',
  'cause.COMMANDS': ({ line }) =>
    `第 ${line} 行是 zkCli 命令。请在“命令行”页面执行，或通过管道把文件传给 vivarium cli。`,
  'cause.ZKCLI_SCRIPT': ({ line }) =>
    `这是调用 zkCli 的 shell 脚本（第 ${line} 行）。请在终端中运行，或只把其中的命令（如 create /app）粘贴到“命令行”页面。`,
  'cause.SCRIPT': ({ line }) =>
    `这是 shell 脚本（第 ${line} 行）。要导入其中的变量，请只保留“名称=值”形式的行。`,
  'cause.ENV_LINE': ({ line }) =>
    `第 ${line} 行不符合 .env 文件的语法。请写成 NAME=value，“=”两侧不留空格，名称只用英文字母、数字和下划线。${AS_PROPERTIES}`,
  'cause.ENV_QUOTES': ({ line }) =>
    `Docker Compose 和 shell 对第 ${line} 行的解析结果不同。请用单引号把整个值括起来，每行只写一个变量。${AS_PROPERTIES}`,
  'cause.ENV_EXPANSION': ({ line }) =>
    `第 ${line} 行的“$”或反引号会被 Docker Compose 或 shell 展开。请填入实际的值；如需原样保存，请用单引号括起来。${AS_PROPERTIES}`,
  'cause.ENV_ESCAPE': ({ line }) =>
    `Docker Compose 和 shell 对第 ${line} 行反斜杠的解析结果不同。请使用双引号，把反斜杠写成 \\\\，并用真正的换行代替 \\n。${AS_PROPERTIES}`,
  'cause.ENV_UNCLOSED': ({ line }) => `第 ${line} 行的引号没有闭合。${AS_PROPERTIES}`,
  'cause.NO_EQUALS': ({ line }) =>
    `第 ${line} 行与其他行不同，不是“名称=值”的形式。请修改该行，或手动选择格式。${AS_PROPERTIES}`,
  'cause.TEMPLATE': ({ line }) => `这是尚未渲染的模板（第 ${line} 行）。请导入部署工具根据它生成的文件。`,
  'cause.BARE_PLACEHOLDER': ({ line }) =>
    `这是尚未渲染的模板（第 ${line} 行）。请导入部署工具根据它生成的文件；如需原样保存，请给该值加上引号。`,
  'cause.MARKDOWN': '这是 Markdown 表格。请从渲染后的页面复制这两列，或改写成 name=value 行。',
  'cause.BLOCKS': ({ line }) =>
    `第 ${line} 行是花括号块的开头（如 HOCON 或 nginx），无法导入为节点树。请转换为 YAML，或选择它所在的目录，将其作为节点的值保存。`,
  'cause.CSV':
    '这是逗号或分号分隔的文本，而表格的名称和值须用制表符分隔。请从电子表格中复制这两列，或另存为 .tsv 文件。',
  'cause.CONFLICT': ({ line }) => `第 ${line} 行是 Git 冲突标记。请先解决冲突，再重新导入。`,
  'cause.FENCE': ({ line }) =>
    `第 ${line} 行是 Markdown 代码块标记（常见于从网页或聊天中复制的内容），请删除首尾的标记。`,
  'cause.COMMENT': ({ line }) => `第 ${line} 行有注释，JSON 不支持注释，请删除。`,
  'cause.NOT_A_NUMBER': ({ line }) => `第 ${line} 行有 NaN 或 Infinity，JSON 不支持这类值，请加上双引号。`,
  'cause.CURLY_QUOTES': ({ line }) => `第 ${line} 行有弯引号，请改用半角的 "。`,
  'cause.JSON_QUOTES': ({ line }) => `第 ${line} 行的键或文本没有用双引号，JSON 要求使用双引号。`,
  'cause.WIDE_COLON': ({ line }) => `第 ${line} 行有全角冒号，请改用半角冒号，并在后面加一个空格。`,
  'cause.WIDE_SIGN': ({ line }) => `第 ${line} 行有全角冒号或逗号，请改用半角符号。`,
  'cause.ESCAPE': ({ line }) => `第 ${line} 行的反斜杠不是有效的转义，反斜杠本身应写作 \\\\。`,
  'cause.COMMA': ({ line }) => `第 ${line} 行或之前缺少逗号，或括号不匹配。`,
  'cause.UNCLOSED': ({ line }) => `第 ${line} 行或之前有未闭合的括号或引号，文件可能不完整。`,
  'cause.AFTER_END': ({ line }) => `JSON 已经结束，但第 ${line} 行还有其他内容。`,
  'cause.INDENT': ({ line }) => `第 ${line} 行的缩进与上面各行不一致。`,
  'cause.MISFIT': ({ line }) => `第 ${line} 行的结构有误，请检查缩进，以及括号和引号是否闭合。`,
  'cause.COLON': ({ line }) => `第 ${line} 行不是“键: 值”的形式。冒号后要有空格，标题前要加 #。`,
  'cause.NESTED': ({ line }) => `第 ${line} 行的值中又出现了键。含冒号的值请加引号，并检查下一行的缩进。`,
  'cause.NO_KEY': ({ line }) => `第 ${line} 行既不是“键: 值”，也不是“键=值”。`,
  'cause.ONE_COLUMN': ({ line }) => `第 ${line} 行只有一列，请用制表符分隔名称和值。`,
  'cause.TITLE': ({ line }) =>
    `其他行都以路径开头，第 ${line} 行看起来是标题。请删除此行，或把名称写成路径。`,
  'cause.THIRD_COLUMN': ({ line }) => `第 ${line} 行有第三列，请只保留名称和值两列。`,
  'import.overwrite': '覆盖与文件内容不同的已有节点',
  'import.acls': '使用文件中的 ACL，即使这会开放节点或替换其现有 ACL',
  'import.aclNeeded': '部分新节点无法沿用父节点的 ACL，请为它们指定 ACL。',
  'import.start': ({ n }) => `导入（写入 ${n} 次）`,
  'import.nothing': '无须写入：内容都已存在。',
  'import.done': ({ n }) => `已导入，写入 ${n} 个节点`,
};
