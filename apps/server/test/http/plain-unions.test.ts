import Fastify from 'fastify';
import Type, { type TSchema } from 'typebox';
import { expect, it } from 'vitest';
import { lazyCompilers } from '../../src/http/lazy-compilers.ts';

const orNull = (schema: TSchema) => Type.Union([schema, Type.Null()]);
const word = Type.Union([Type.Literal('a'), Type.Literal('b')]);
const noExtraKeys = { additionalProperties: false };
const shape = Type.Union([
  Type.Object({ kind: word, id: Type.String() }, noExtraKeys),
  Type.Object({ kind: Type.Literal('c'), id: Type.Integer(), n: Type.Number() }, noExtraKeys),
]);
const row = Type.Object({
  word: orNull(word),
  shapes: Type.Optional(Type.Array(shape)),
  facts: Type.Optional(
    Type.Record(Type.String(), orNull(Type.Union([Type.String(), Type.Number(), Type.Boolean()]))),
  ),
  only: orNull(Type.Literal(true)),
  counts: orNull(Type.Array(orNull(Type.Integer()))),
  either: orNull(
    Type.Union([Type.Object({ kind: word }), Type.Object({ kind: Type.Literal('c'), n: Type.Number() })]),
  ),
});

it('an answer keeps the values of all kinds of unions, and has no undeclared field', async () => {
  const shapes = [
    { kind: 'a', id: '1' },
    { kind: 'c', id: 1, n: 0.5 },
  ];
  const full = {
    shapes,
    facts: { a: '', b: 0.5, c: false, d: null },
    word: 'b',
    only: true,
    counts: [0, null],
    either: { kind: 'c', n: 1.5 },
  };
  const others = [null, { word: null, only: null, counts: null, either: null }];
  const app = Fastify({ schemaController: { compilersFactory: lazyCompilers } });
  const schema = { response: { 200: Type.Array(orNull(row)) } };
  app.get('/', { schema }, () => [{ ...full, secret: 'x' }, ...others]);
  expect((await app.inject('/')).json()).toEqual([full, ...others]);
});
