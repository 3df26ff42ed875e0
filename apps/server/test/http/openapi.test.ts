import type { TSchema } from 'typebox';
import { Value } from 'typebox/value';
import { expect, it } from 'vitest';
import { openApi } from '../../src/http/openapi.ts';
import { type ApiDocument, apiDocsPage } from '../../src/http/routes/api-docs-page.ts';

const document: ApiDocument & { components: { schemas: Record<string, TSchema> } } = JSON.parse(
  JSON.stringify(openApi()),
);
const operations = Object.entries(document.paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, operation]) => ({
    route: `${method.toUpperCase()} ${path}`,
    ...operation,
  })),
);

function resolve(schema: unknown): TSchema {
  const { $ref } = schema as { $ref?: string };
  return ($ref === undefined ? schema : document.components.schemas[$ref.split('/').at(-1) ?? '']) as TSchema;
}

it.each(operations.filter((operation) => !operation['x-internal']))(
  'OpenAPI describes $route with an example that matches its schemas',
  ({ description, parameters = [], requestBody, responses }) => {
    expect(description).toMatch(/^(?!Internal)\w.{20,}\.$/);
    const samples = [
      ...parameters.filter(({ required, example }) => required || example !== undefined),
      ...Object.values(requestBody?.content ?? {}),
      ...Object.values((responses[200] ?? responses[101])?.content ?? {}),
    ];
    expect(samples).not.toEqual([]);
    for (const { schema, example } of samples) expect(Value.Errors(resolve(schema), example)).toEqual([]);
  },
);

it('OpenAPI marks a route that only the dashboard uses as internal', () => {
  expect(document.paths['/api/tree/lists']?.post).toMatchObject({
    'x-internal': true,
    description: expect.stringMatching(/^Internal\./),
  });
});

it('the API page shows descriptions and examples, and lists the internal routes last', () => {
  const [stable, internal] = apiDocsPage(document, 'nonce').split('<h2 id="internal">');
  expect(stable).toContain('<code>/api/tree/node</code>');
  expect(stable).toContain('the error is <code>BADVERSION</code>');
  expect(stable).toContain('path=/app/config');
  expect(stable).not.toContain('/api/tree/lists');
  expect(internal).toContain('<code>/api/tree/lists</code>');
  expect(internal).not.toContain('<h2');
});
