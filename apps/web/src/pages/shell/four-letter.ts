import { type BlindSpot, type ShellLine, WORDS, type Word } from '@vivarium/contract';
import { fetchWord } from '../../shared/api/members.ts';
import { faultOf } from '../../shared/http/fault.ts';
import { streamStore } from '../../shared/stores/stream-store.ts';

/** Returns the four-letter command that a line consists of, apart from a pipeline. `stat` alone is one too, because zkCli's needs a path. */
export function wordOf(line: string): Word | undefined {
  return WORDS.find((word) => word === line.split('|')[0]?.trim());
}

/** Returns what follows the four-letter command of a line, such as "| grep watch". */
export function pipelineOf(line: string): string {
  return line.includes('|') ? line.slice(line.indexOf('|')).trim() : '';
}

/** Sends a four-letter command to each member. Returns the shown lines of their answers below their names, and why others gave none. */
export async function askMembers(
  word: Word,
  isShown: (line: string) => boolean = () => true,
): Promise<{ lines: ShellLine[]; blind: BlindSpot[] }> {
  const queried = (streamStore.get().ensemble?.members ?? []).map(async ({ id, name }) => {
    try {
      return [{ name, ...(await fetchWord(id, word)) }];
    } catch (error) {
      // A member whose client address is unknown cannot be asked. The top bar reports it as not observed.
      if (faultOf(error).code === 'NO_SUCH_MEMBER') return [];
      throw error;
    }
  });
  const answers = (await Promise.all(queried)).flat();
  return {
    lines: answers.flatMap(({ name, raw }): ShellLine[] =>
      raw === null
        ? []
        : [
            {
              stream: 'out',
              parts: [[`--- ${name} ---`, ...raw.trimEnd().split('\n').filter(isShown)].join('\n')],
            },
          ],
    ),
    blind: answers.flatMap(({ member, reason, line }) =>
      reason === null ? [] : [{ member, word, reason, line }],
    ),
  };
}
