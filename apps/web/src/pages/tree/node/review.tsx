import { useQuery } from '@tanstack/react-query';
import { lazy } from 'react';
import { freshNodeSessionsQuery } from '../../../shared/api/sessions.ts';
import { type GuardDraft, GuardFields } from '../../../shared/guard/guard-fields.tsx';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { visible } from '../../../shared/path.ts';
import type { Draft } from '../../../shared/stores/drafts.ts';
import { fetched } from '../../../shared/ui/fetched.ts';
import { Part } from '../../../shared/ui/part.tsx';
import { useNodeTexts } from '../en.ts';
import { charsetOf, type Language } from './decode/views.ts';
import { savesNull } from './draft.ts';
import { isJson } from './json-layout.ts';
import css from './node.module.css';

const CodeDiff = lazy(async () => ({
  default: (await fetched(() => import('./code/code-diff.tsx'))).CodeDiff,
}));

export interface ReviewProps {
  readonly draft: Draft;
  readonly path: string;
  readonly language: Language | null;
  readonly guard: GuardDraft;
}

/** Previews a write: the operation, the expected version, a diff, and how many sessions will get a watch event. */
export function Review({ draft, path, language, guard }: ReviewProps) {
  const t = useTranslate();
  const nt = useNodeTexts();
  const size = (text: string, isNull = false) =>
    isNull ? nt('guess.null') : formatBytes(charsetOf(draft.view)?.encode(text)?.length ?? text.length, t);
  const sizes = { before: size(draft.baseText, draft.baseIsNull), after: size(draft.text, savesNull(draft)) };
  const wasJson = language === 'json' && isJson(draft.baseText) && !isJson(draft.text);
  return (
    <div className={css.review} data-testid="review">
      <p className={`mono ${css.op}`}>
        {nt('editor.expects', { path: visible(path), version: draft.baseVersion })}
      </p>
      <p className="label">
        {nt('editor.size', sizes)} · <Told path={path} />
      </p>
      {wasJson ? <p className={css.warn}>{nt('review.badJson')}</p> : null}
      <Part fallback={<div className={css.code} />}>
        <CodeDiff
          before={draft.baseText}
          after={draft.text}
          language={language}
          label={nt('review.label')}
          folded={nt('review.folded')}
        />
      </Part>
      <GuardFields draft={guard} />
    </div>
  );
}

/** Says how many sessions the write will notify. */
function Told({ path }: { readonly path: string }) {
  const nt = useNodeTexts();
  const { data } = useQuery(freshNodeSessionsQuery(path));
  if (data === undefined) return null;
  const { watchedBy } = data;
  return (
    <span data-testid="told">
      {watchedBy === null ? nt('review.watchesUnknown') : nt('review.watches', { n: watchedBy.length })}
    </span>
  );
}
