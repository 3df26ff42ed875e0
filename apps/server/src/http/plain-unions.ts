type Fields = Readonly<Record<string, Schema>>;

const SCALARS = ['string', 'number', 'integer', 'boolean'];

interface Schema {
  readonly type?: string | readonly string[];
  readonly nullable?: boolean;
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema | readonly Schema[];
  readonly properties?: Fields;
  readonly required?: readonly string[];
  readonly patternProperties?: Fields;
  readonly additionalProperties?: Schema | boolean;
}

/**
 * Returns a response's schema with single types in place of unions, where those write the same JSON. For a union, the
 * serializer compiles validators and runs them on every value, which is most of the time of a first answer.
 */
export function withPlainUnions(schema: Schema): Schema {
  const { anyOf, items, properties, patternProperties, additionalProperties: others } = schema;
  if (anyOf === undefined)
    return {
      ...schema,
      ...(properties && { properties: plainFields(properties) }),
      ...(patternProperties && { patternProperties: plainFields(patternProperties) }),
      ...(typeof others === 'object' && { additionalProperties: withPlainUnions(others) }),
      ...(items && !('length' in items) && { items: withPlainUnions(items) }),
    };
  const members = [...new Map(membersOf(schema).map((each) => [JSON.stringify(each), each])).values()];
  if (members.length === 1) return withPlainUnions(members[0] as Schema);
  const values = members.filter(({ type }) => type !== 'null');
  const plain = joined(values);
  return plain === null ? schema : { ...plain, nullable: values.length < members.length };
}

const plainFields = (fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).map(([name, each]) => [name, withPlainUnions(each)]));

const membersOf = (schema: Schema): readonly Schema[] => schema.anyOf?.flatMap(membersOf) ?? [schema];

/** Returns one schema for the values of several; null if there is none. */
function joined(members: readonly Schema[]): Schema | null {
  const [first] = members;
  if (first?.type === undefined) return null;
  const types = [...new Set(members.map(({ type }) => String(type)))];
  if (types.every((type) => SCALARS.includes(type))) return { type: types.length === 1 ? first.type : types };
  if (members.length === 1) return withPlainUnions(first);
  // An open object may carry a field that is left out for it, but that another member declares.
  if (members.some((each) => each.properties === undefined || each.additionalProperties !== false))
    return null;
  const names = [...new Set(members.flatMap(({ properties = {} }) => Object.keys(properties)))];
  const fieldOf = (name: string): Schema => ({
    anyOf: members.flatMap(({ properties }) => properties?.[name] ?? []),
  });
  return withPlainUnions({
    type: 'object',
    properties: Object.fromEntries(names.map((name) => [name, fieldOf(name)])),
    required: names.filter((name) => members.every(({ required }) => required?.includes(name))),
  });
}
