import { expect, it } from 'vitest';
import { read, refusal } from './read-upload.ts';

const CHOICES = [{}, { name: 'app.env' }, { name: 'profile.sh' }];

it.each([
  'HOST=db1\nPORT=5432\nexport HOST PORT\n',
  'HOST=db1\nexport HOST\nPORT=5432\nexport PORT;\n',
  'export PORT\r\nHOST=db1\r\n\texport  HOST # ours\r\nPORT=5432\r\n',
  'HOST=db1\nexport HOST # C:\\dir\\\nPORT=5432\n',
  'HOST=db1\nPORT=5432\nexport HOST\nexport PATH\nexport HOME\nexport LANG\n',
  '#!/bin/sh\nexport HOST=db1\nexport PATH\nexport PORT=5432\n',
])('makes no znode of a line that exports variables without assigning them: %j', async (content) => {
  for (const choice of [...CHOICES, { format: 'properties' } as const])
    expect(await read(content, choice)).toMatchObject({ lines: ['/HOST = db1', '/PORT = 5432'], notes: [] });
});

it('reads an export of millions of names', async () => {
  const content = `a=1\nexport${' a'.repeat(4_000_000)}\n`;
  expect((await read(content, { format: 'properties' })).lines).toEqual(['/a = 1']);
});

it.each([
  ['csv=true\nexport csv\n', 'a.properties', '/export = csv'],
  ['a=1\nexport true\n', 'a.txt', '/export = true'],
  ['a=1\nb=2\ncsv true\nexport csv\n', 'a.txt', '/export = csv'],
  ['a=1\nexport data for export\n', 'a.txt', '/export = data for export'],
  ['HOST=db1\nexport = HOST\n', 'a.txt', '/export = HOST'],
  ['HOST=db1\nHINT=run \\\n  export HOST\n', 'a.env', '/HINT = run export HOST'],
  ['run: |\n  export A=1 B=2\n  export A\n', 'a.txt', '/run = export A=1 B=2\nexport A\n'],
])('keeps the word export in %j, which is no command', async (content, name, line) => {
  expect((await read(content, { name })).lines.at(-1)).toBe(line);
});

it.each([
  'HOME=/opt/java; export HOME',
  'TZ="UTC" && export TZ',
  'export A=1 B=2',
  'export A="x y" B=2',
  'export A B=2',
  'export A=1; B=2',
  'export A=1;',
  'export A=1 \\\n  B=2',
  'export B \\\n  C',
])('refuses %j, which does more than set one variable', async (line) => {
  for (const choice of CHOICES.slice(0, 2))
    expect(await refusal(`export FIRST=1\n${line}\n`, choice)).toMatchObject({
      about: 'SYNTAX 2 STATEMENTS',
      meaning: expect.stringContaining('one name=value on each line'),
    });
});

it.each([
  'export KEY="-----BEGIN KEY-----\nMIIBabc\nZGVm==\n-----END KEY-----"',
  "export KEY='one\nb=two' # ours",
  'KEY="{\n  \\"a\\": 1\n}"',
  'KEY="\none\n"',
  'export KEY="MIIBabc\nZGVmZ2g="',
  'KEY = "one\ntwo"',
])('refuses the value in %j instead of making names of its lines', async (lines) => {
  for (const choice of CHOICES)
    expect(await refusal(`A=1\n${lines}\nB=2\nC=3\n`, choice)).toMatchObject({
      about: 'SYNTAX 2 OPEN_QUOTE',
      meaning: expect.stringContaining('continues on the next line'),
    });
});

it('reads name=value lines between quotes as one value only in a .env file', async () => {
  const content = 'A="one\nB=two"\n';
  expect(await refusal(content, { name: '.env.local' })).toMatchObject({ about: 'SYNTAX 1 OPEN_QUOTE' });
  expect((await read(content, { name: 'a.txt' })).lines).toEqual(['/A = "one', '/B = two"']);
});

it.each([
  ['export A="x B=2; export C"', '"x B=2; export C"'],
  ['export A=1 # or B=2; export B', '1'],
  ['export A=hello world', 'hello world'],
  ['export A=-Xmx1g -Dmode=live', '-Xmx1g -Dmode=live'],
  ['export A=Server=db1;User=sa;', 'Server=db1;User=sa;'],
  ['A=Server=db1; User=sa', 'Server=db1; User=sa'],
  [
    "export A=\"Login required \\\n  user='app' \\\n  password='x';\"",
    `"Login required user='app' password='x';"`,
  ],
  ['export A=$(kubectl get pod -l app=web)', '$(kubectl get pod -l app=web)'],
  ['export A=`env x=1 y=2`', '`env x=1 y=2`'],
  ['A=cd /app; export X=1; ./run.sh', 'cd /app; export X=1; ./run.sh'],
  ['A=http://x/#/a \\\n  export A', 'http://x/#/a export A'],
  ['A=1\nexport PATH\nexport HOME', '1'],
  ['A="\nB="\nC="x"', '"'],
  ['A="one \\\n  two"', '"one two"'],
])('reads one value in %j', async (lines, value) => {
  expect((await read(`${lines}\n`, { name: 'app.env' })).lines[0]).toBe(`/A = ${value}`);
});

it.each([
  ['csv.quote="\n\ncsv.escape = "\n', '/csv.quote = "'],
  ['csv.quote="\n# For example ";"\ncsv.sep=,\n', '/csv.quote = "'],
  ['export command: java mode=full\nb: 1\n', '/export command = java mode=full'],
])('does not take %j for shell code', async (content, line) => {
  expect((await read(content)).lines[0]).toBe(line);
});

it.each(['DIR=C:\\Users\\tom\\new', "PATTERN='^\\d+$'", 'OUT=D:\\out\\', 'export WIN="C:\\new\\temp"'])(
  'refuses a .env file in which %j would lose its backslashes, and reads them doubled',
  async (line) => {
    const name = '.env';
    expect(await refusal(`A=1\n${line}\nB=2\n`, { name })).toMatchObject({
      about: 'SYNTAX 2 BACKSLASH',
      meaning: expect.stringContaining('Double'),
    });
    const { lines } = await read(`A=1\n${line.replaceAll('\\', '\\\\')}\nB=2\n`, { name });
    expect(lines).toEqual(['/A = 1', `/${line.replace('export ', '').replace('=', ' = ')}`, '/B = 2']);
  },
);

it.each(['export OPTS+=" -Db=2"', 'SOLR_OPTS+=" -Dc=3"', 'declare -x FOO="bar"', 'readonly BAR=1'])(
  'refuses %j as a script',
  async (line) => {
    for (const choice of CHOICES)
      expect(await refusal(`A=1\n${line}\n`, choice)).toMatchObject({ about: 'SYNTAX 2 SCRIPT' });
  },
);

it.each([
  ['KEY="one\\ntwo"', '/KEY = "one\ntwo"'],
  ['export TITLE="say \\"hi\\"" # ours', '/TITLE = "say "hi""'],
])('points out the quotes that stay around the value of %j', async (line, stored) => {
  const { lines, notes } = await read(`${line}\n`, { name: '.env' });
  expect(lines).toEqual([stored]);
  expect(notes.map(({ code }) => code)).toContain('AS_WRITTEN');
});
