import { describe, expect, it } from 'vitest';
import { checkPrunable } from '../../../src/writes/operations/prunable-upload.ts';
import type { UploadChoice } from '../../../src/writes/transfer/parsed-node.ts';
import { read, refusal } from './read-upload.ts';

const PASTED: UploadChoice = { name: 'pasted.txt', pasted: 'true' };

it.each<[UploadChoice, string]>([
  [{ name: '.env' }, 'x'],
  [{ name: 'PROD.ENV' }, 'x'],
  [{ name: '.env.production' }, 'x'],
  [{ name: 'a.env.gz' }, 'x'],
  [{ name: 'a.properties', format: 'env' }, 'x'],
  [{ name: 'a.properties' }, '"x" # y'],
  [{ name: '.env.properties' }, '"x" # y'],
  [{ name: '.env', format: 'properties' }, '"x" # y'],
])('selects the reader by the choice, or else by the name: %j', async (choice, value) => {
  const found = await read('A="x" # y\n', choice);
  expect([found.lines, found.otherFormat]).toEqual([[`/A = ${value}`], undefined]);
});

it('reads the word export in properties as Java does', async () => {
  expect((await read('export A=1 # y\n', { format: 'properties' })).lines).toEqual(['/export = A=1 # y']);
});

describe('text without a known name', () => {
  it.each([
    ['A=1\nB=2', 'properties', '/B = 2'],
    ['db.url=jdbc:mysql://db1/x?a=1&b=2', 'properties', '/db.url = jdbc:mysql://db1/x?a=1&b=2'],
    ['A=1\nexport B="x y"', 'env', '/B = x y'],
    ["RE='^\\d+$'", 'env', '/RE = ^\\d+$'],
    ['/a/dir=C:\\data', 'paths', '/a/dir = C:\\data'],
    ['export command: java mode=full', 'yaml', '/export command = java mode=full'],
    ['url: http://x/?a=b', 'yaml', '/url = http://x/?a=b'],
    ['run: |\n  export A=1 B=2\n', 'yaml', '/run = export A=1 B=2\n'],
  ])('is imported if the readers that accept it agree: %j', async (text, source, line) => {
    const found = await read(text, PASTED);
    expect([found.source, found.lines.at(-1), found.otherFormat]).toEqual([source, line, undefined]);
  });

  it.each([
    ['PW="s3cr3t"', 'properties', 'env'],
    ['PORT=8080 # http', 'properties', 'env'],
    ['A="one\nB=two"', 'properties', 'env'],
    ['msg=Error: C:\\dir', 'properties', 'yaml'],
    ['/a=x\\ny', 'paths', 'properties'],
    [`A=1\n# ${'x'.repeat(1_500_000)}\nPW="x"`, 'properties', 'env'],
  ])('names two formats if their readers disagree (%#)', async (text, source, otherFormat) => {
    expect(await read(text, PASTED)).toMatchObject({ source, otherFormat });
  });

  it.each([
    ['db.host: a\ndb.port: 1\ndb.user=x', 'SYNTAX 1 NO_EQUALS'],
    ['port: 1\ntitle=Error: none', 'SYNTAX 1 NO_EQUALS'],
    ['a=1\nmax size=5', 'SYNTAX 2 NO_EQUALS'],
    ['PASS=ab\\cd', 'SYNTAX 1 ENV_QUOTES'],
    ['HOME=/opt/java; export HOME', 'SYNTAX 1 ENV_QUOTES'],
    ['PW="x"\nURL=$HOST/a', 'SYNTAX 2 ENV_EXPANSION'],
    ['A=1\nSOLR_OPTS+=" -Dc=3"', 'SYNTAX 2 ENV_LINE'],
  ])('is imported as properties only by choice: %j', async (text, about) => {
    const meaning = expect.stringContaining('choose Properties');
    expect(await refusal(text, PASTED)).toMatchObject({ about, meaning });
    expect((await read(text, { ...PASTED, format: 'properties' })).nodes).toBe(text.split('\n').length);
  });

  it.each([
    ['<a>x=1</a>', 'a.txt', 'XML'],
    ['a,x=1\nb,y=2', 'a.csv', 'CSV'],
    ['[db]\nhost=a', 'a.properties', 'INI'],
  ])('is rejected if it is %j in %s, although Java would read it', async (text, name, cause) => {
    expect(await refusal(text, { name })).toMatchObject({ about: `SYNTAX 1 ${cause}` });
  });

  it('is rejected if INI follows the comments of a properties file', async () => {
    const text = '# settings\n\n; all\n[db]\nhost=a';
    expect(await refusal(text, { name: 'a.properties' })).toMatchObject({ about: 'SYNTAX 4 INI' });
  });
});

it.each([
  'host：db1',
  'host：db1:2181',
  'host＝db1?a=b',
  'db host=db1',
  'dir=C:\\logs\\\nhost=db1',
  'dir=logs\\\nhost=db1',
])('does not prune by a properties file in which %j may hide a key', async (line) => {
  const prune = async (text: string): Promise<void> =>
    checkPrunable(await read(text, { name: 'app.properties' }), '/app', undefined);
  await expect(prune(`port=1\n${line}\n`)).rejects.toMatchObject({ fault: { code: 'PRUNE_ERRORS' } });
  await expect(prune('port=1\nport=2\nhosts=a,\\\nb=c\n')).resolves.toBeUndefined();
});

it('imports YAML whose quotes and brackets continue without indentation, as Spring does', async () => {
  const text = `discounts: '[\n{{"sku": "A1"}}\n]'\nshop:\n  hosts: [\n  app1,\n  app2\n  ]\n  limit: 5\n`;
  expect((await read(text, { name: 'shop.yml' })).lines).toEqual([
    '/discounts = [ {{"sku": "A1"}} ]',
    '/shop',
    '/shop/hosts = ["app1","app2"]',
    '/shop/limit = 5',
  ]);
});

it('accepts a Spring profile that the file does not name if a condition is negated', async () => {
  const text = 'limit: 5\n---\nspring.config.activate.on-profile: "!dev"\ndebug: false\n';
  expect((await read(text, { profile: 'prod' })).lines).toEqual(['/limit = 5', '/debug = false']);
  expect((await read(text, { profile: 'dev' })).lines).toEqual(['/limit = 5']);
});

it.each(['The limit is ({{ size }}).', "'{{ name }}' is taken", '上限：{{ size }}'])(
  'imports the message %j from JSON with a note',
  async (message) => {
    expect(await read(JSON.stringify({ message }), { name: 'messages.json' })).toMatchObject({
      lines: [`/message = ${message}`],
      notes: [{ code: 'PLACEHOLDER' }],
    });
  },
);
