import type { Catalogue } from '../i18n/message.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  'name.text': 'UTF-8 text',
  'name.json': 'JSON',
  'name.yaml': 'YAML',
  'name.xml': 'XML',
  'name.properties': 'Java properties',
  'name.protobuf': 'Protobuf',
  'name.java': 'Java object',
  'name.hex': 'Hex',
  'name.gzip': 'gzip',
  'name.zlib': 'zlib',
  'name.base64': 'base64',
  'name.url': 'URL encoding',
  'name.hbase': 'HBase header',
  'name.gbk': 'GBK',
  'name.latin1': 'Latin-1',
  'name.utf16le': 'UTF-16 LE',
  'name.utf16be': 'UTF-16 BE',
  'diff.steps': ({ label, steps }) => `${label} (${steps})`,
  'diff.same.content': 'The decoded content is identical. Only the stored bytes differ:',
  'diff.same.json': 'The JSON is identical except for whitespace:',
  'diff.number': ({ from, to }) => `As a big-endian integer: ${from} → ${to}`,
} satisfies Catalogue;

export const useDataTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
