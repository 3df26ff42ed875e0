import { expect, it } from 'vitest';
import { bodyOf, fieldsOf } from '../../../src/pages/ensembles/connection-fields.ts';

it('leaves background reads on for a new connection', () => {
  expect(fieldsOf().backgroundReads).toBe(true);
  expect(bodyOf(fieldsOf()).options).not.toHaveProperty('backgroundReads');
});

it('keeps background reads off in an edited connection until they are switched on', () => {
  const fields = fieldsOf({ options: { backgroundReads: false } });
  expect(bodyOf(fields).options).toMatchObject({ backgroundReads: false });
  expect(bodyOf({ ...fields, backgroundReads: true }).options).not.toHaveProperty('backgroundReads');
});
