import { type Right, right } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { authorizerForLines } from '../../../src/auth/access/access-rules.ts';
import { declared, line, signedIn, TestSettings } from './team.ts';

const RIGHTS = right.anyOf.map((each) => each.const);
const settings = new TestSettings(
  [declared('pay', { tag: 'PROD' }), declared('orders', { tag: 'PROD' }), declared('sandbox')],
  [
    line('viewer', ['group:developers'], ['*']),
    line('editor', ['group:developers'], ['sandbox']),
    line('editor', ['group:payments'], ['tag:PROD'], ['/config']),
    line('operator', ['local:olga'], ['tag:PROD']),
    line('admin', ['user:ada@example.com'], ['*']),
    line('admin', ['token:ci'], ['sandbox']),
  ],
);
const may = authorizerForLines(settings);
const developer = signedIn('user:dev@example.com', 'developers');
const rightsOf = (who: typeof developer, ensemble: string | null): Right[] =>
  RIGHTS.filter((each) => may(who, each, ensemble));

describe('access lines', () => {
  it('grant each role the rights of the role table', () => {
    expect(rightsOf(developer, 'pay')).toEqual(['view']);
    expect(rightsOf(developer, 'sandbox')).toEqual(['view', 'edit', 'export']);
    expect(rightsOf(signedIn('local:olga'), 'pay')).toEqual(
      RIGHTS.filter((each) => !['connections', 'reveal', 'audit', 'admin', 'backup'].includes(each)),
    );
    expect(rightsOf(signedIn('user:ada@example.com'), 'pay')).toEqual(
      RIGHTS.filter((each) => each !== 'backup'),
    );
  });

  it('give nothing to people and on ensembles that no line names', () => {
    expect(rightsOf(signedIn('local:ada@example.com'), 'pay')).toEqual([]);
    expect(rightsOf(signedIn('local:olga'), 'sandbox')).toEqual([]);
    expect(rightsOf(signedIn('local:olga'), 'gone')).toEqual([]);
    expect(rightsOf(signedIn('user:x', 'user:ada@example.com'), 'pay')).toEqual([]);
  });

  it('match names in any letter case, but not signs that only look like letters', () => {
    const mixed = authorizerForLines(
      new TestSettings(
        [declared('pay')],
        [line('viewer', ['group:kafka', 'group:Büro', 'user:Ada@example.com'], ['*'])],
      ),
    );
    const mayView = (id: string, group: string): boolean => mixed(signedIn(id, group), 'view', 'pay');
    expect(['KAFKA', 'BÜRO', '\u212Aafka'].map((group) => mayView('user:x', group))).toEqual([
      true,
      true,
      false,
    ]);
    expect(mayView('user:ada@example.com', 'other')).toBe(true);
  });

  it('limit writes to the paths of `below`, and nothing else', () => {
    const payments = signedIn('user:p', 'payments');
    expect(may(payments, 'view', 'orders')).toBe(true);
    expect(may(payments, 'edit', 'orders')).toBe(true);
    expect(may(payments, 'edit', 'orders', '/config/limits')).toBe(true);
    expect(may(payments, 'edit', 'orders', '/config')).toBe(true);
    expect(may(payments, 'edit', 'orders', '/configs')).toBe(false);
    expect(may(payments, 'edit', 'orders', '/')).toBe(false);
  });

  it('let everybody who signed in view the server itself, and need `*` for more', () => {
    expect(rightsOf(signedIn('user:nobody'), null)).toEqual(['view']);
    expect(rightsOf(signedIn('token:ci'), null)).toEqual(['view']);
    expect(rightsOf(signedIn('user:ada@example.com'), null)).toEqual(
      RIGHTS.filter((each) => each !== 'backup'),
    );
  });

  it('change at once with the file', () => {
    const before = settings.current().access;
    settings.grant([]);
    expect(rightsOf(developer, 'pay')).toEqual([]);
    settings.change({ access: before });
    expect(rightsOf(developer, 'pay')).toEqual(['view']);
  });

  it('do not apply to sessions opened with the printed URL', () => {
    const printed = { who: 'page-1', rights: ['view', 'edit', 'operate', 'connections'] as const };
    expect(RIGHTS.filter((each) => may(printed, each, 'pay'))).toEqual(RIGHTS);
    expect(RIGHTS.filter((each) => may({ who: 'page-2', rights: ['view'] }, each, 'pay'))).toEqual([
      'view',
      'inspect',
      'export',
      'reveal',
      'audit',
    ]);
  });
});
