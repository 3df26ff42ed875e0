import { expect, it } from 'vitest';
import type {
  FourLetterClient,
  ListReader,
  MemberReply,
} from '../../../src/source/four-letter/ask-members.ts';
import { ConnectionLimits } from '../../../src/source/sessions/connection-limits.ts';

it('keeps the connection limit of a member that stops answering, and rarely requests it', async () => {
  let asked = 0;
  let answers: readonly (string | null)[] = ['maxClientCnxns=20\n', 'maxClientCnxns=0\n'];
  const fourLetter = {
    async askAll<T>({ text }: ListReader<T>) {
      asked += 1;
      const told = answers.flatMap((answer, index): MemberReply<T>[] =>
        answer === null ? [] : [{ member: index + 1, list: text(answer), atMs: 0, source: 'fourLetter' }],
      );
      const silent = answers.flatMap((answer, index) => (answer === null ? [index + 1] : []));
      const why = { reason: { code: 'quoted', text: 'refused' } };
      return { replies: told, blind: silent.map((member) => ({ member, word: 'conf', line: null, ...why })) };
    },
  } as unknown as FourLetterClient;
  let nowMs = 0;
  const limits = new ConnectionLimits(fourLetter, () => nowMs);
  const expected = [{ member: 1, connections: 20 }];
  expect([await limits.read(), await limits.read(), asked]).toEqual([expected, expected, 1]);
  answers = [null, 'maxClientCnxns=0\n'];
  nowMs = 600_000;
  expect([await limits.read(), asked]).toEqual([expected, 2]);
  nowMs += 60_000;
  answers = ['maxClientCnxns=30\n', 'maxClientCnxns=0\n'];
  expect(await limits.read()).toEqual([{ member: 1, connections: 30 }]);
});
