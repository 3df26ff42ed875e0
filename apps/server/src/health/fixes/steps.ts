import type { Language, Local, Wording } from '@vivarium/base';
import type { ControlBody, FixAction, FixStep, LocalText } from '@vivarium/contract';
import type { FindingDraft } from '../engine/rule.ts';
import { type MemberName, namesOf } from '../engine/subjects.ts';
import type { Goal } from './goal.ts';
import type { Reading } from './look.ts';
import { say, sayOf } from './say.ts';

type Members = readonly MemberName[];
type Of<Kind> = Extract<FixAction, { kind: Kind }>;
type Words = Local<Omit<Wording, 'fix'> & { readonly fix?: string }>;
type More = Partial<Pick<FixStep, 'copy' | 'check' | 'isLossy'>>;

/** Apache adds `jute.maxbuffer` to itself as a 32-bit number, and reads nothing from here on (ZOOKEEPER-4843). */
export const MAX_BUFFER_END = 2 ** 30;

/**
 * Returns the parts of a finding whose steps the planner adds. If it adds none, the finding keeps the `fix` of `words`
 * and gets `otherwise` to copy. A rule that imports this file needs a drill in e2e/drills/fixes.
 */
export function wanting(
  words: Words,
  goal: Goal | null,
  otherwise?: Reading,
): Pick<FindingDraft, 'words' | 'copy' | 'goal'> {
  return { ...withSteps(words, [], otherwise), ...(goal && { goal }) };
}

/**
 * Returns the parts of a finding whose fix is these steps. `fix` and `copy` repeat them for programs that do not know
 * steps. Without steps, the finding keeps the `fix` of `words` and gets `otherwise` to copy; both must change nothing.
 */
export function withSteps(
  words: Words,
  steps: readonly FixStep[],
  otherwise?: Reading,
): Pick<FindingDraft, 'words' | 'copy' | 'steps'> {
  if (steps.length === 0) {
    const kept = { en: { fix: '', ...words.en }, zh: { fix: '', ...words.zh } };
    return { words: kept, ...(otherwise && { copy: otherwise }) };
  }
  const worded = (language: Language): Wording => {
    const sentences = steps.map(({ text, copy, check }, at) =>
      [
        steps.length > 1 && `(${at + 1})`,
        text[language],
        copy && `\`${copy.replaceAll('\n', '` `')}\``,
        check?.[language],
      ]
        .filter(Boolean)
        .join(' '),
    );
    return { ...words[language], fix: sentences.join(' ') };
  };
  // Alone, only the first command is safe: each later one relies on the steps before it.
  const copy = steps.find((each) => each.copy !== null)?.copy;
  return { words: { en: worded('en'), zh: worded('zh') }, steps, ...(copy ? { copy } : {}) };
}

export function step(members: Members, action: FixAction, text: LocalText, more: More = {}): FixStep {
  const addresses = members.map(({ address }) => address);
  return { members: addresses, action, text, copy: null, check: null, isLossy: false, ...more };
}

/** Edits zoo.cfg. Use a step of its own for `add`, whose lines are written only if their keys are missing. */
export function configure(
  members: Members,
  edit: Partial<Pick<Of<'configure'>, 'set' | 'remove'>> | Pick<Of<'configure'>, 'add'>,
): FixStep {
  const action: Of<'configure'> = { kind: 'configure', set: {}, add: {}, remove: [], ...edit };
  const lines = Object.entries({ ...action.set, ...action.add }).map(([key, value]) => `${key}=${value}`);
  const names = namesOf(members);
  const text = say((t) =>
    'add' in edit ? t.addLines(names) : t.configure(names, lines.length, action.remove.join(', ')),
  );
  return step(members, action, text, { copy: lines.join('\n') || null });
}

/** Raises `jute.maxbuffer` to `bytes`, or without a number to the value of the other members. */
export function raiseMaxBuffer(members: Members, bytes: number | null): FixStep {
  if (bytes !== null && bytes >= MAX_BUFFER_END) throw new RangeError(`jute.maxbuffer=${bytes} is unusable`);
  const text = sayOf(members, (t) => (bytes === null ? t.sameMaxBuffer : t.raiseMaxBuffer));
  const copy = javaEnvLine(`-Djute.maxbuffer=${bytes ?? 'VALUE'}`);
  return step(members, { kind: 'raise', limit: 'maxBuffer', to: bytes }, text, { copy });
}

export function raiseHeap(members: Members, megabytes: number): FixStep {
  const text = say((t) => t.raiseHeap(namesOf(members)));
  const copy = javaEnvLine(`-Xmx${megabytes}m`);
  return step(members, { kind: 'raise', limit: 'heap', to: megabytes }, text, { copy });
}

export function raiseOpenFiles(members: Members, files: number): FixStep {
  const text = say((t) => t.raiseOpenFiles(namesOf(members), files));
  const copy = `LimitNOFILE=${files}`;
  return step(members, { kind: 'raise', limit: 'openFiles', to: files }, text, { copy });
}

/** Every release reads this variable, and the last of two equal flags counts. `ZK_SERVER_HEAP` is unknown to 3.4. */
function javaEnvLine(flag: string): string {
  return `SERVER_JVMFLAGS="$SERVER_JVMFLAGS ${flag}"`;
}

/** Runs a line of a POSIX shell. `text` must name the members and the folder. */
export function run(
  members: Members,
  text: LocalText,
  command: string,
  { folder = null, isIfSeparate, ...more }: Partial<Pick<Of<'run'>, 'folder' | 'isIfSeparate'>> & More = {},
): FixStep {
  const action: Of<'run'> = { kind: 'run', command, folder, ...(isIfSeparate && { isIfSeparate }) };
  return step(members, action, text, { ...more, copy: command });
}

export function install(members: Members, release: string): FixStep {
  const text = say((t) => t.install(namesOf(members), release));
  return step(members, { kind: 'install', release }, text);
}

/** Work outside ZooKeeper. The drill of the rule must supply a function for `task`. */
export function byHand(task: string, text: LocalText, members: Members = []): FixStep {
  return step(members, { kind: 'byHand', task }, text);
}

/** Acts on members that Vivarium started. The page shows a button for it. */
export function control(members: Members, text: LocalText, controls: readonly ControlBody[]): FixStep {
  return step(members, { kind: 'control', controls: [...controls] }, text);
}
