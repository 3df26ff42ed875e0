import { splitWords } from '@vivarium/jute';

const OPTION = /^-[a-z]/;
/** Options of `set` and `create` whose value is the next word. */
const BEFORE_VALUE = /^-[a-z]*[vt]$/;
const ACL = /^\w+:.*:[cdrwa]*$/;

/** Returns the first word of a value that lacks quotes, which is all that zkCli.sh takes. Null if no word is dropped. */
export function cutValueOf(line: string): string | null {
  const [command, , value = '', ...rest] = withoutOptions(splitWords(line));
  if (command !== 'set' && command !== 'create') return null;
  const hasAcl = command === 'create' && ACL.test(rest[0] ?? '');
  return rest.length > (hasAcl ? 1 : 0) ? value : null;
}

/** Says what the words after a cut value are: a comment, a mistaken ACL, or words that are ignored. */
export function cutKindOf(line: string): 'comment' | 'acl' | 'cut' {
  const [command, , value, ...rest] = withoutOptions(splitWords(line));
  if (value === '#' || rest.some((word) => word.startsWith('#'))) return 'comment';
  return command === 'create' && !ACL.test(rest[0] ?? '') ? 'acl' : 'cut';
}

function withoutOptions(words: readonly string[]): string[] {
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  return words.filter(
    (word, index) =>
      index > end || (index < end && !OPTION.test(word) && !BEFORE_VALUE.test(words[index - 1] ?? '')),
  );
}
