import { lazy, useMemo } from 'react';
import { type GuardDraft, GuardFields } from '../../../shared/guard/guard-fields.tsx';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { visible } from '../../../shared/path.ts';
import type { Draft } from '../../../shared/stores/drafts.ts';
import { fetched } from '../../../shared/ui/fetched.ts';
import { Part } from '../../../shared/ui/part.tsx';
import { useNodeTexts } from '../en.ts';
import type { Language } from './decode/formats.ts';
import { savesNull } from './draft.ts';
import { isJson, layOutJson } from './json/json-layout.ts';
import { patchJson } from './json/json-patch.ts';
import css from './node.module.css';
import { Told } from './told.tsx';
import { useValueTexts } from './value/en.ts';

const CodeDiff = lazy(async () => ({
  default: (await fetched(() => import('./code/code-diff.tsx'))).CodeDiff,
}));

export interface ReviewProps {
  readonly draft: Draft;
  readonly path: string;
  readonly language: Language | null;
  readonly guard: GuardDraft;
  readonly formats: boolean;
  /** The stored size before and after the write; null if the text cannot be encoded. */
  readonly bytes: { readonly before: number; readonly after: number | null };
}

/** Previews a write: the operation, the expected version, a diff, and who will or may get a watch event. */
export function Review({ draft, path, language, guard, formats, bytes }: ReviewProps) {
  const t = useTranslate();
  const nt = useNodeTexts();
  const vt = useValueTexts();
  const size = (length: number | null, isNull = false) =>
    isNull ? vt('null') : length === null ? '?' : formatBytes(length, t);
  const sizes = { before: size(bytes.before, draft.baseIsNull), after: size(bytes.after, savesNull(draft)) };
  const { baseText, text } = draft;
  const wasJson = useMemo(
    () => language === 'json' && isJson(baseText) && !isJson(text),
    [language, baseText, text],
  );
  const [before, after] = useMemo(
    () => (formats ? formatted(baseText, text) : null) ?? [baseText, text],
    [formats, baseText, text],
  );
  return (
    <div className={css.review} data-testid="review">
      <p className={`mono ${css.op}`}>
        {nt('editor.expects', { path: visible(path), version: draft.baseVersion })}
      </p>
      <p className="label">{nt('editor.size', sizes)}</p>
      {wasJson ? <p className={css.warn}>{nt('review.badJson')}</p> : null}
      <Part fallback={<div className={css.code} />}>
        <CodeDiff
          before={before}
          after={after}
          language={language}
          label={nt('review.label')}
          folded={nt('review.folded')}
        />
      </Part>
      {/* Below the diff, because a phone scrolls to Save and hides what is above. */}
      <Told path={path} />
      <GuardFields draft={guard} />
    </div>
  );
}

/** Returns both texts formatted; null if that would hide a change of their blanks. */
function formatted(baseText: string, text: string): readonly [string, string] | null {
  const [before, after] = [layOutJson(baseText), layOutJson(text)];
  return before !== null && after !== null && patchJson(baseText, after) === text ? [before, after] : null;
}
