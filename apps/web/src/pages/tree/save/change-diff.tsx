import { bytesOfHex, layOutJson, patchJson } from '@vivarium/values';
import { memo } from 'react';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { Diff } from '../../../shared/ui/text/diff.tsx';
import { DataDiff } from '../../../shared/values/data-diff.tsx';
import { useNodeTexts } from '../en.ts';
import { savesNull } from '../node/draft.ts';
import { useValueTexts } from '../node/value/en.ts';
import type { PreparedChange } from './prepare-change.ts';

/** The line-by-line diff of a change, with the stored size before and after it. */
export const ChangeDiff = memo(({ change }: { readonly change: PreparedChange }) => {
  const t = useTranslate();
  const tNode = useNodeTexts();
  const tValue = useValueTexts();
  const { draft, format, shown, bytes, write } = change;
  const { baseText, text } = draft;
  const size = (length: number, isNull = false): string =>
    write === null ? '' : ` · ${isNull ? tValue('null') : formatBytes(length, t)}`;
  const labels = {
    beforeLabel: tNode('node.version', { version: draft.baseVersion }) + size(bytes.before, draft.baseIsNull),
    afterLabel: tNode('conflict.mine') + size(bytes.after, savesNull(draft)),
  };
  const [a, b] = format === 'hex' ? [bytesOfHex(baseText), bytesOfHex(text)] : [];
  if (a instanceof Uint8Array && b instanceof Uint8Array)
    return <DataDiff before={a} after={b} {...labels} />;
  const base = shown === text ? null : layOutJson(baseText);
  // Formatting must not hide a change of blanks.
  const isFaithful = base !== null && patchJson(baseText, shown) === text;
  // A pasted text has a layout of its own, in which every line would differ.
  const next = isFaithful ? (layOutJson(shown) ?? shown) : null;
  if (base === null || next === null || next === base)
    return <Diff before={baseText} after={text} {...labels} />;
  return <Diff before={base} after={next} {...labels} />;
});
