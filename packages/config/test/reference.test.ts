import { expect, it } from 'vitest';
import { DURATION_PATTERN } from '../src/duration.ts';
import { TEAM_SCHEMA } from '../src/index.ts';

interface Schema {
  readonly type?: string;
  readonly description?: string;
  readonly const?: unknown;
  readonly default?: unknown;
  readonly enum?: readonly string[];
  readonly pattern?: string;
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
}

interface Key {
  readonly path: string;
  readonly schema: Schema;
  readonly isRequired: boolean;
}

const INTRO = `# Keys of vivarium.yaml

This page lists every key of the file that [\`vivarium serve\`](../guide/team.md) reads. It is generated from the schema.
A file for \`--connect-config\` takes the keys of one entry of \`ensembles\`, and a file for \`--alerts\` the section \`alerts\`.
\`vivarium check FILE\` finds mistakes, and \`vivarium schema\` prints the schema for your editor.

| Type | How to write it |
|---|---|
| duration | A number with \`ms\`, \`s\`, \`m\`, \`h\`, \`d\` or \`w\`, such as \`30s\`. |
| secret | \`{ file: PATH }\` or \`{ env: NAME }\`. The secret itself is refused in this file. |
| list | \`[a, b]\`, or one item without brackets. \`[]\` in a key below stands for each item. |
| mapping | The keys that follow it in the table. A required key is needed only if its mapping is present. |

Relative file names are resolved from the configuration file's directory.
`;
const NAMES: Readonly<Record<string, string>> = { string: 'text', integer: 'number', object: 'mapping' };
const HEAD = '| Key | Type | Default | Meaning |\n|---|---|---|---|\n';

const code = (value: unknown): string => `\`${value}\``;
const itemOf = (schema: Schema): Schema | undefined => schema.anyOf?.[0]?.items;
const isSecret = (schema: Schema): boolean => Object.keys(schema.properties ?? {}).join() === 'file,env';

function typeOf(schema: Schema): string {
  const item = itemOf(schema);
  if (item !== undefined) return `list of ${typeOf(item)}s`;
  if (schema.anyOf !== undefined) return schema.anyOf.map(typeOf).join(' or ');
  if (isSecret(schema)) return 'secret';
  if (schema.pattern === DURATION_PATTERN) return 'duration';
  if (schema.type !== undefined) return NAMES[schema.type] ?? schema.type;
  return (schema.enum ?? [schema.const]).map(code).join(', ');
}

function keysBelow(schema: Schema, path: string): Key[] {
  const item = itemOf(schema);
  if (item !== undefined) return keysBelow(item, `${path}[]`);
  if (schema.anyOf !== undefined) return schema.anyOf.flatMap((each) => keysBelow(each, path));
  if (isSecret(schema)) return [];
  return Object.entries(schema.properties ?? {}).flatMap(([name, each]) => {
    const below = path === '' ? name : `${path}.${name}`;
    const isRequired = schema.required?.includes(name) === true;
    return [{ path: below, schema: each, isRequired }, ...keysBelow(each, below)];
  });
}

function rowOf({ path, schema, isRequired }: Key): string {
  const [meaning, described] = (schema.description ?? '').split(' Default: ');
  const type = typeOf(schema);
  const unset = described?.replace(/\.$/, '') ?? (type === 'boolean' ? code(false) : 'none');
  const fallback = schema.default === undefined || schema.default === '' ? unset : code(schema.default);
  const item = itemOf(schema);
  const each = item?.type === 'string' ? ` Each item: ${item.description}` : '';
  return `| ${code(path)} | ${type} | ${isRequired ? 'required' : fallback} | ${meaning}${each} |\n`;
}

const keys = keysBelow(TEAM_SCHEMA as Schema, '');

it('describes every key of vivarium.yaml', () => {
  expect(keys.filter(({ schema }) => !schema.description).map(({ path }) => path)).toEqual([]);
});

it('lists the keys in docs/reference/configuration.md; renew it with --update', async () => {
  const sections = keys.map(
    (key) => (key.path.includes('.') ? '' : `\n## ${key.path}\n\n${HEAD}`) + rowOf(key),
  );
  await expect(INTRO + sections.join('')).toMatchFileSnapshot('../../../docs/reference/configuration.md');
});
