import { ErrorCode } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { explain, ZooKeeperError } from '../src/zookeeper-error.ts';

describe('ZooKeeperError', () => {
  it.each(Object.values(ErrorCode).filter((code) => code !== 0))(
    'has names and an explanation for the code %d',
    (code) => {
      const { codeName, keeperName, words } = explain(code);
      expect(codeName).toBe(keeperName.toUpperCase());
      // Each text has two parts: what happened and what to do.
      expect(words).toMatch(/^[A-Z].*[.,:] .*\.$/);
    },
  );

  it('names an unknown code by its number', () => {
    expect(explain(-999).codeName).toBe('CODE-999');
  });

  it('contains code, path and next step in its message', () => {
    const error = new ZooKeeperError(ErrorCode.noNode, '/a');
    expect(error.message).toBe('NoNode for /a: The znode does not exist. Create it (or its parent) first.');
    expect([error.code, error.codeName, error.keeperName]).toEqual([-101, 'NONODE', 'NoNode']);
  });
});
