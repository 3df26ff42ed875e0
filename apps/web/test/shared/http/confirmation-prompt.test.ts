import { expect, it } from 'vitest';
import { askToConfirm, confirmationPrompt } from '../../../src/shared/http/confirmation-prompt.ts';

it('gives each of two concurrent large writes its own answer', async () => {
  const members = ['zk1', 'zk2'];
  const answers = members.map((meaning) =>
    askToConfirm({ code: 'LIMIT_UNKNOWN', meaning, next: '' }, { en: '', zh: '' }),
  );
  for (const member of members) {
    await expect.poll(() => confirmationPrompt.get()?.fault.meaning).toBe(member);
    confirmationPrompt.get()?.answer(member === 'zk1');
  }
  expect(await Promise.all(answers)).toEqual([true, false]);
});
