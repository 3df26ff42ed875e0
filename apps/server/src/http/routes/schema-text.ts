interface Schema {
  readonly type?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly unknown[];
  readonly items?: unknown;
  readonly properties?: Readonly<Record<string, unknown>>;
  readonly required?: readonly string[];
  readonly patternProperties?: Readonly<Record<string, unknown>>;
  readonly additionalProperties?: unknown;
  readonly pattern?: string;
  readonly $ref?: string;
}

/** Returns a JSON schema in the notation of TypeScript, which is shorter. */
export function schemaText(value: unknown, indent = ''): string {
  if (typeof value !== 'object' || value === null) return 'any';
  const schema: Schema = value;
  const { anyOf, items, properties, $ref } = schema;
  if ($ref !== undefined) return $ref.split('/').at(-1) ?? '';
  if (schema.const !== undefined) return JSON.stringify(schema.const);
  if (schema.enum !== undefined) return schema.enum.map((each) => JSON.stringify(each)).join(' | ');
  if (anyOf !== undefined) return anyOf.map((each) => schemaText(each, indent)).join(' | ');
  if (schema.type === 'array') return listOf(schemaText(items, indent));
  if (schema.type !== 'object') return schema.type ?? 'any';
  const inner = `${indent}  `;
  if (properties === undefined) {
    const [each] = Object.values(schema.patternProperties ?? {});
    const other = each ?? schema.additionalProperties;
    return typeof other === 'object' ? `{ [name]: ${schemaText(other, inner)} }` : '{}';
  }
  const lines = Object.entries(properties).map(
    ([name, each]) =>
      `${inner}${name}${schema.required?.includes(name) === true ? '' : '?'}: ${schemaText(each, inner)}`,
  );
  return lines.length === 0 ? '{}' : `{\n${lines.join('\n')}\n${indent}}`;
}

const listOf = (text: string): string => (/ \| /.test(text) ? `(${text})[]` : `${text}[]`);
