// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the samples contain placeholders
import { expect, it } from 'vitest';
import { describePasted } from '../../src/connections/pasted-text.ts';

const node = (inner: string): string => `<node><host>a</host>${inner}</node>`;
const jaas = (module: string): string => `Client {\n  org.apache.${module};\n};`;
const profile = (name: string): string => `---\nspring.profiles: ${name}\nzookeeper.connect: ${name}:1\n`;

it.each([
  ['ada:secret@zk:2181', '凭据'],
  ['a:1/x,b:1/y', '两个 chroot'],
  [',', '没有服务器'],
  ['a:1/x//y', 'chroot“/x//y”'],
  ['a":1', '引号'],
  ['127.0.0.1;13201', '“13201”只有端口'],
  ['a:1 b:1', '含有空白'],
  ['a:b', '“a:b”不是'],
  ['a:99999', '65535'],
  ['zookeeper://a:1|zookeeper://b:1', '2 个|多个'],
  ['see zk://a:1', '多余的文字'],
  ['dns-srv://a', '不支持 dns-srv'],
  ['nacos://a:1', 'nacos:// 不是'],
  [Array.from({ length: 17 }, (_, n) => `a${n}:1`).join(), '超过 16 台'],
  ['a.zk.address=a:1\nb.zk.address=b:1', 'b:1 .*只保留'],
  [profile('a') + profile('b'), '选择一个 profile'],
  [`spring.profiles.active: c\n${profile('a')}`, 'profile c 没有'],
  ['dataDir=a\nclientPort={{ port }}', '^第 2 行：.*模板'],
  ['[\n{"key": "a"}\n]', '记录列表'],
  ['#!/bin/sh\ncd /opt\nrun --zookeeper a:1', 'shell 脚本'],
  ['<beans></beans>', '既没有'],
  ['<yandex><zookeeper incl="servers"/></yandex>', '/etc/metrika.xml 中的 <servers>'],
  ['<zookeeper from_zk="/a"/>', '来自变量'],
  ['<zookeeper><node/></zookeeper>', '缺少 <host>'],
  [`<zookeeper>${node('')}${node('<secure>1</secure>')}</zookeeper>`, '部分节点'],
  [`<zookeeper>${node('')}<root>a</root></zookeeper>`, '以 / 开头'],
  [`<zookeeper>${node('')}<identity>a</identity></zookeeper>`, '必须是 user:password'],
  ['<zookeeper><node></zookeeper>', '没有闭合'],
  ['zookeeper.connect=a:1\nzookeeper.client.secure=maybe', '^第 2 行：.*true 或 false'],
  ['server.1=a:1:2\nserver.2=b:1:2', '没有客户端端口'],
  ['zookeeper.connect=\\uX\na=b', '十六进制'],
  ['spring:\n  a: [', 'YAML 语法'],
  [jaas('DigestLoginModule required'), '需要 username'],
  [jaas('OtherLoginModule required'), '不支持'],
  [jaas('Krb5LoginModule required useKeyTab=true'), '同时设置'],
  [jaas('DigestLoginModule required username'), '缺少'],
])('says in Chinese why %j cannot be read', async (servers, words) => {
  const { mistake, mistakeZh } = await describePasted({ servers, isTls: false });
  expect(mistakeZh, mistake ?? 'no mistake').toMatch(new RegExp(words));
});
