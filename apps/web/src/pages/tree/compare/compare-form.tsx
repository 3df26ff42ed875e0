// The form that chooses the two sides of a comparison: `path` in the current ensemble, and `other` in the same or
// another ensemble. Users type short names and paste paths from logs, so the form must resolve its inputs to paths.
//
// A bare name has no slashes or spaces. In the first field, it means a child of the path in the URL. In the second
// field, it means a sibling of the first path. Other text is interpreted as in the path bar (see `pastedPath`).
//
// For example, if the first path is /app/prod, typing "staging" in the second field compares it with /app/staging.
// Leaving that field empty means /app/prod again, which is allowed only if another ensemble is selected.

import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { useEnsembles } from '../../../shared/ensembles/use-ensembles.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { parentOf } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Field, Select } from '../../../shared/ui/controls/field.tsx';
import { Form } from '../../../shared/ui/controls/form.tsx';
import { isPhone } from '../../../shared/ui/layout/use-is-phone.ts';
import type { CompareSearch } from '../../../shared/url/compare-search.ts';
import { resolvedPath } from '../node/typed-paths.ts';
import { pastedPath } from '../workbench/pasted-path.ts';
import { useCompareTexts } from './en.ts';

/** The two sides of a comparison, as the URL names them. */
export interface ComparisonSides {
  readonly path: string;
  readonly other: string;
  readonly ensemble?: string;
}

interface CompareFormProps {
  readonly search: CompareSearch;
  readonly onStart: (sides: ComparisonSides) => void;
}

/** Resolves a bare name relative to `folder`, and any other text as a pasted path. Returns undefined for blank text. */
function meantPath(folder: string, typed: string): string | undefined {
  return /^[^/\s]+$/.test(typed) ? resolvedPath(folder, typed) : pastedPath(typed)?.likeliest;
}

export function CompareForm({ search, onStart }: CompareFormProps) {
  const t = useCompareTexts();
  const [typedPath, setPath] = useState(search.path ?? '/');
  const [typedOther, setOther] = useState(search.other ?? '');
  const [ensemble, setEnsemble] = useState(search.ensemble ?? '');
  const others = useEnsembles().data?.ensembles.filter(({ name }) => name !== currentEnsemble) ?? [];
  // Use an unedited path from the URL as it is, because a znode name can end with a space.
  const path = typedPath === search.path ? typedPath : (meantPath(search.path ?? '/', typedPath) ?? '/');
  // An empty field means the same path, which is the usual choice when comparing with another ensemble.
  const other = typedOther === search.other ? typedOther : (meantPath(parentOf(path), typedOther) ?? path);
  const isReady = ensemble !== '' || other !== path;
  const submit = (): void => {
    if (isReady) onStart({ path, other, ...(ensemble && { ensemble }) });
  };
  return (
    <Form className="fields" onSubmit={submit}>
      <Field label={t('path')} value={typedPath} onText={setPath} />
      {others.length === 0 && ensemble === '' ? null : (
        <Select label={t('ensemble')} value={ensemble} onChoose={setEnsemble}>
          <option value="">{t('ensemble.same')}</option>
          {others.map(({ name, title }) => (
            <option key={name} value={name}>
              {title}
            </option>
          ))}
        </Select>
      )}
      <Field
        label={t('other')}
        value={typedOther}
        placeholder={ensemble === '' ? '' : path}
        onText={setOther}
        autoFocus={typedOther === '' && !isPhone()}
      />
      <Button type="submit" variant="primary" disabled={!isReady}>
        {t('start')}
      </Button>
      {search.other === undefined ? null : (
        <Link
          to="/c/$conn/compare"
          params={{ conn: search.ensemble ?? currentEnsemble }}
          search={{
            path: search.other,
            other: search.path ?? '/',
            ...(search.ensemble && { ensemble: currentEnsemble }),
          }}
        >
          {t('swap')}
        </Link>
      )}
    </Form>
  );
}
