import { type JobItem, skipCountOf } from '@vivarium/contract';
import type { TranslateTransfer } from '../transfer/en.ts';
import { failedLineText } from '../transfer/finding-text.ts';
import { en, type TranslateJob } from './en.ts';

type Key = keyof typeof en;

/** Kinds of items whose `detail` is text from a znode or a command, not a code. */
const VERBATIM: readonly string[] = ['data', 'name', 'command'];

/** Says in words why a znode is listed. Returns null if the page has no words for its `detail`. */
export function reasonText(
  item: Pick<JobItem, 'what' | 'path' | 'detail'>,
  t: TranslateJob,
  transfer: TranslateTransfer,
  idOf = (alias: string): string => alias,
): string | null {
  const { what, detail } = item;
  if (VERBATIM.includes(what)) return null;
  if (detail === 'PARENT') return t('items.parent');
  if (detail === 'MASKED') return t(what === 'change' ? 'items.notCompared' : 'items.masked');
  if (what === 'countersLost' && detail !== null) return t('why.countersLost', { n: detail });
  const line = failedLineText(item, transfer);
  if (line !== null) return line;
  if (detail !== null && /^[A-Z_]+$/.test(detail)) {
    const reason = translateIfKnown(`why.${detail}`, t);
    return reason === null ? null : t('why.coded', { reason, code: detail });
  }
  // The detail of a skipped znode is its kind, or the session that owns it.
  if (what === 'skipped' && detail !== null && detail !== 'ephemeral' && !skipCountOf(what, detail))
    return t('why.owned', { owner: idOf(detail) });
  return translateIfKnown(`why.${detail ?? what}`, t);
}

/** Says what somebody else did to a znode that a job left alone. */
export function changeText(detail: string | null, t: TranslateJob): string {
  return translateIfKnown(`since.${detail}`, t) ?? t('since.BADVERSION');
}

function translateIfKnown(key: string, t: TranslateJob): string | null {
  return Object.hasOwn(en, key) ? t(key as Key) : null;
}
