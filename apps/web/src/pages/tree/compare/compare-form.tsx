import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { useEnsembles } from '../../../shared/ensembles/use-ensembles.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { parentOf } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { Field, Select } from '../../../shared/ui/field.tsx';
import { Form } from '../../../shared/ui/form.tsx';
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

/** A bare name lies in `folder`. The other side's is a sibling, as the target of a copy is. */
function meantPath(folder: string, typed: string): string | undefined {
  return /^[^/\s]+$/.test(typed) ? resolvedPath(folder, typed) : pastedPath(typed)?.likeliest;
}

export function CompareForm({ search, onStart }: CompareFormProps) {
  const t = useCompareTexts();
  const [typedPath, setPath] = useState(search.path ?? '/');
  const [typedOther, setOther] = useState(search.other ?? '');
  const [ensemble, setEnsemble] = useState(search.ensemble ?? '');
  const others = useEnsembles().data?.ensembles.filter(({ name }) => name !== currentEnsemble) ?? [];
  // A path from the address is exact; it may end with a blank.
  const path = typedPath === search.path ? typedPath : (meantPath(search.path ?? '/', typedPath) ?? '/');
  // In another ensemble, the same path is the usual choice.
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
