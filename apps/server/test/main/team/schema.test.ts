import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TEAM_SCHEMA } from '@vivarium/config';
import type { TSchema } from 'typebox';
import { afterAll, describe, expect, it } from 'vitest';
import { matchesSchema } from '../../../src/base/matches-schema.ts';
import { readTeamFile } from '../../../src/team/team-file.ts';

const folder = mkdtempSync(join(tmpdir(), 'team-schema-'));
afterAll(() => rmSync(folder, { recursive: true }));

type Json = { [key: string]: unknown };

const SECRET = { file: 'secret' };
/** A configuration that contains every YAML mapping of the schema. */
const WHOLE: Json = {
  version: 1,
  server: {
    listen: '0.0.0.0:8443',
    publicUrl: 'https://zk.example.com',
    tls: { cert: 'tls.crt', key: 'tls.key' },
    metrics: { listen: '127.0.0.1:9180' },
  },
  login: {
    oidc: { issuer: 'https://sso.example.com', clientId: 'vivarium', clientSecret: SECRET },
    local: true,
    proxy: { user: 'X-Forwarded-User', secret: SECRET },
    session: { idle: '30m', longest: '12h' },
  },
  ensembles: [
    {
      name: 'prod',
      connect: 'zk1:2181',
      auth: [{ scheme: 'sasl', username: 'bob', secret: SECRET }],
      tls: { ca: 'ca.crt', caPassword: SECRET },
      watch: { poll: '1s' },
      writes: { mode: 'locked', protect: ['/config'] },
      mask: ['/secrets'],
    },
    { name: 'hbase', connect: 'zk2:2181', kerberos: { principal: 'hbase' } },
  ],
  access: [{ role: 'viewer', to: ['group:sre'], on: ['*'] }],
  alerts: { to: [{ webhook: SECRET }], rules: [{ when: 'no-leader', for: '10s' }] },
};

const isValid = (content: unknown): boolean => matchesSchema(TEAM_SCHEMA as unknown as TSchema, content);

/** Writes `content` as JSON, which is valid YAML, and reads it as a configuration file. */
function read(content: Json): Promise<unknown> {
  const file = join(folder, 'vivarium.yaml');
  writeFileSync(file, JSON.stringify(content));
  return readTeamFile(file);
}

/** Returns the key path of each mapping in `value`. */
function mappingsIn(value: unknown, path: readonly string[] = []): (readonly string[])[] {
  if (typeof value !== 'object' || value === null) return [];
  const inside = Object.entries(value).flatMap(([key, each]) => mappingsIn(each, [...path, key]));
  return Array.isArray(value) ? inside : [path, ...inside];
}

/** Returns the keys that the schema allows in a mapping. */
function allowedAt(path: readonly string[], schema: Json = TEAM_SCHEMA): string[] {
  const variants = [schema, ...((schema.anyOf as Json[] | undefined) ?? [])];
  const [key, ...rest] = path;
  const objects = variants.flatMap(({ properties }) =>
    properties === undefined ? [] : [properties as Json],
  );
  if (key === undefined) return objects.flatMap((each) => Object.keys(each));
  const next = variants.flatMap(({ items, properties, anyOf }) => [
    ...(/^\d+$/.test(key) && items !== undefined ? [items as Json] : []),
    ...((properties as Json | undefined)?.[key] === undefined ? [] : [(properties as Json)[key] as Json]),
    ...(anyOf === undefined || anyOf === schema.anyOf ? [] : (anyOf as Json[])),
  ]);
  return next.flatMap((each) => allowedAt(rest, each));
}

describe('the schema for editors', () => {
  it('accepts a complete file, as the reader does', async () => {
    await read(WHOLE);
    expect(isValid(WHOLE)).toBe(true);
  });

  it.each(mappingsIn(WHOLE).map((path) => [path.join('.'), path] as const))(
    'knows the same keys as the reader: %s',
    async (_, path) => {
      const content = structuredClone(WHOLE);
      const mapping = path.reduce((at, key) => at[key] as Json, content);
      mapping.zzzzzzzz = 1;
      expect(isValid(content)).toBe(false);
      const message = await read(content).catch((error: Error) => error.message);
      const known = /unknown key "zzzzzzzz": valid keys are (.+)$/.exec(String(message))?.[1]?.split(', ');
      expect(known?.toSorted(), String(message)).toEqual([...new Set(allowedAt(path))].toSorted());
    },
  );
});
