import { lineEndOf, withoutLineEnd } from '../../line-end.ts';
import { escapeInvisible } from '../../path.ts';
import { EdgeSpaces } from './edge-spaces.tsx';
import css from './line-change.module.css';

/** Lines of up to this many characters are shown whole. */
const WHOLE_MAX = 20;
/** Unchanged characters that a longer line keeps on each side of its change. */
const AROUND = 18;
const WORDS = /[\w-]+|./gsu;

interface ChangedPart {
  readonly lead: string;
  readonly removed: string;
  readonly added: string;
  readonly tail: string;
}

/** Splits two versions of a line into their common ends and the words between those. */
export function changedPart(before: string, after: string, wholeMax = WHOLE_MAX): ChangedPart {
  if (Math.max(before.length, after.length) <= wholeMax)
    return { lead: '', removed: before, added: after, tail: '' };
  const removed = [...(before.match(WORDS) ?? [])];
  const added = [...(after.match(WORDS) ?? [])];
  const isCommon = (at: number): boolean =>
    removed.length > 1 && added.length > 1 && removed.at(at) === added.at(at);
  let lead = '';
  let tail = '';
  for (; isCommon(0); added.shift()) lead += removed.shift();
  for (; isCommon(-1); added.pop()) tail = removed.pop() + tail;
  return { lead, removed: removed.join(''), added: added.join(''), tail };
}

interface LineChangeProps {
  readonly before: string;
  readonly after: string;
  /** Set for a line of a longer text. Only its changed words are marked, however short it is. */
  readonly isExcerpt?: boolean;
}

/** Shows the change of one line as `old → new`. */
export function LineChange({ before, after, isExcerpt = false }: LineChangeProps) {
  const shown = (text: string): string =>
    lineEndOf(before) === lineEndOf(after) ? withoutLineEnd(text) : text;
  const { lead, removed, added, tail } = changedPart(shown(before), shown(after), isExcerpt ? 0 : WHOLE_MAX);
  const head = [...lead].slice(-AROUND).join('');
  const end = [...tail].slice(0, AROUND).join('');
  return (
    <span className={`mono ${css.change}`} title={`− ${before}\n+ ${after}`} data-line-change>
      <span>{escapeInvisible(head === lead ? lead.trimStart() : `…${head}`)}</span>
      <del>
        <EdgeSpaces text={escapeInvisible(removed)} />
      </del>
      {' → '}
      <ins>
        <EdgeSpaces text={escapeInvisible(added)} />
      </ins>
      <span>{escapeInvisible(end === tail ? tail : `${end}…`)}</span>
    </span>
  );
}
