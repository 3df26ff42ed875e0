import type { Message } from '../i18n/message.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  'name.text': 'UTF-8 文本',
  'name.json': 'JSON',
  'name.yaml': 'YAML',
  'name.xml': 'XML',
  'name.properties': 'Java properties',
  'name.protobuf': 'Protobuf',
  'name.java': 'Java 对象',
  'name.hex': '十六进制',
  'name.gzip': 'gzip',
  'name.zlib': 'zlib',
  'name.base64': 'base64',
  'name.url': 'URL 编码',
  'name.hbase': 'HBase 头部',
  'name.gbk': 'GBK',
  'name.latin1': 'Latin-1',
  'name.utf16le': 'UTF-16 LE',
  'name.utf16be': 'UTF-16 BE',
  'diff.steps': ({ label, steps }) => `${label}（${steps}）`,
  'diff.same.content': '解码后的内容相同，只有存储的字节不同：',
  'diff.same.json': 'JSON 内容相同，只有空白不同：',
  'diff.number': ({ from, to }) => `按大端序整数：${from} → ${to}`,
};
