import { expect, it } from 'vitest';
import { withoutKeys } from '../../src/config/without-keys.ts';

it.each(['\n', '\r\n', '\r'])('withoutKeys removes a continued property from lines that end in %j', (end) => {
  const text = ['server.1=zk1:\\', '  2888:3888', '# ms', 'tickTime=2000', ''].join(end);
  expect(withoutKeys(text, (key) => key === 'server.1')).toBe(`# ms${end}tickTime=2000${end}`);
});
