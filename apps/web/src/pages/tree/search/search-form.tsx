import { useEffect, useState } from 'react';
import { toAbsolutePath } from '../../../shared/path.ts';
import { Button, SegmentedControl } from '../../../shared/ui/controls/button.tsx';
import { Checkbox, Field } from '../../../shared/ui/controls/field.tsx';
import { Form } from '../../../shared/ui/controls/form.tsx';
import type { SearchSearch } from '../../../shared/url/search-search.ts';
import { useSearchTexts } from './en.ts';
import { EVERY_NAME, QUERY_MAX } from './search-body.ts';

const WAYS = ['text', 'exact', 'glob'] as const;

export interface SearchFormProps {
  readonly search: SearchSearch;
  readonly onStart: (request: SearchSearch) => void;
  /** Reports whether the form describes another search than `search`. */
  readonly onEdited: (isEdited: boolean) => void;
}

export function SearchForm({ search, onStart, onEdited }: SearchFormProps) {
  const t = useSearchTexts();
  const isSizes = search.view === 'sizes';
  const [query, setQuery] = useState(search.q ?? '');
  const [typedUnder, setUnder] = useState(search.under ?? '/');
  // A path from the address is exact; it may end with a blank.
  const under = typedUnder === search.under ? typedUnder : toAbsolutePath(typedUnder.trim());
  const [names, setNames] = useState(search.in !== 'data');
  const [data, setData] = useState(search.in !== 'name');
  const [as, setAs] = useState<(typeof WAYS)[number]>(search.as ?? 'text');
  const [matchCase, setMatchCase] = useState(search.case === '1');
  const isTooLong = query.length > QUERY_MAX;
  const isReady = isSizes || (!isTooLong && (names || data));
  const fields = JSON.stringify([query, under, names, data, as, matchCase]);
  const [searched] = useState(fields);
  useEffect(() => onEdited(fields !== searched), [onEdited, fields, searched]);
  const submit = (): void => {
    if (!isReady) return;
    const text: SearchSearch = {
      q: query,
      ...(names && data ? {} : { in: names ? 'name' : 'data' }),
      ...(as === 'text' ? {} : { as }),
      ...(matchCase ? { case: '1' } : {}),
    };
    onStart({
      ...(under === '/' ? {} : { under }),
      ...(isSizes ? { view: 'sizes' } : query === '' ? EVERY_NAME : text),
    });
  };
  return (
    <Form className="fields" onSubmit={submit}>
      {isSizes ? null : (
        <Field
          label={as === 'glob' ? t('queryGlob') : t('query')}
          type="search"
          value={query}
          placeholder={t('queryEmpty')}
          id="search-text"
          onText={setQuery}
        />
      )}
      <Field label={t('under')} value={typedUnder} onText={setUnder} />
      {isSizes ? null : (
        <div className="row">
          <Checkbox className="check" checked={names} onCheck={setNames}>
            {t('names')}
          </Checkbox>
          <Checkbox className="check" checked={data} onCheck={setData}>
            {t('data')}
          </Checkbox>
          <Checkbox className="check" checked={matchCase} onCheck={setMatchCase}>
            {t('matchCase')}
          </Checkbox>
          <SegmentedControl
            label={t('as')}
            value={as}
            onChoose={setAs}
            options={WAYS.map((value) => ({ value, text: t(value) }))}
          />
        </div>
      )}
      <Button type="submit" variant="primary" disabled={!isReady}>
        {t(isSizes ? 'measure' : 'start')}
      </Button>
      {isTooLong ? <p className="soft">{t('tooLong', { max: QUERY_MAX, n: query.length })}</p> : null}
      {names || data ? null : <p className="soft">{t('atLeast')}</p>}
    </Form>
  );
}
