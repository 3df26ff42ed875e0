import { expect, it } from 'vitest';
import { confirmLargeWrite, largeWritePrompt } from '../../../src/shared/http/large-write-prompt.ts';

it('gives each of two concurrent large writes its own answer', async () => {
  const members = ['zk1', 'zk2'];
  const answers = members.map((meaning) => confirmLargeWrite({ code: 'LIMIT_UNKNOWN', meaning, next: '' }));
  for (const member of members) {
    await expect.poll(() => largeWritePrompt.get()?.fault.meaning).toBe(member);
    largeWritePrompt.get()?.answer(member === 'zk1');
  }
  expect(await Promise.all(answers)).toEqual([true, false]);
});
