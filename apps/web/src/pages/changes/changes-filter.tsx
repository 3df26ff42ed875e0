import { useEffect, useState } from 'react';
import { Button, SegmentedControl } from '../../shared/ui/button.tsx';
import { Field } from '../../shared/ui/field.tsx';
import { Form } from '../../shared/ui/form.tsx';
import type { AuditParams } from '../../shared/url/page-search.ts';
import { AUDIT_KINDS } from './audit-query.ts';
import css from './changes.module.css';
import { useChangesTexts } from './en.ts';

export interface ChangesFilterProps {
  readonly search: AuditParams;
  readonly onGo: (next: AuditParams) => void;
}

/** Filters of the list of changes. They are part of the URL. */
export function ChangesFilter({ search, onGo }: ChangesFilterProps) {
  const t = useChangesTexts();
  const hasMore = [search.actor, search.op, search.from, search.to].some((each) => each !== undefined);
  const [isUnfolded, setUnfolded] = useState(hasMore);
  const kind = AUDIT_KINDS.find((each) => each === search.kind) ?? 'all';
  const clear = () =>
    onGo({
      actor: undefined,
      path: undefined,
      op: undefined,
      kind: undefined,
      from: undefined,
      to: undefined,
    });
  return (
    <Form className={css.filter}>
      <FilterField label={t('path')} value={search.path} isMono onSet={(path) => onGo({ path })} />
      <SegmentedControl
        label={t('kind')}
        value={kind}
        onChoose={(next) => onGo({ kind: next === 'all' ? undefined : next })}
        options={(['all', ...AUDIT_KINDS] as const).map((value) => ({ value, text: t(`kind.${value}`) }))}
      />
      {hasMore ? null : (
        <Button variant="quiet" aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
          {t('more')}
        </Button>
      )}
      {hasMore || search.path !== undefined ? (
        <Button variant="quiet" onClick={clear}>
          {t('clear')}
        </Button>
      ) : null}
      {hasMore || isUnfolded ? (
        <div className={css.more}>
          <FilterField label={t('actor')} value={search.actor} onSet={(actor) => onGo({ actor })} />
          <FilterField label={t('op')} value={search.op} isMono onSet={(op) => onGo({ op })} />
          <FilterField
            label={t('from')}
            value={search.from}
            type="datetime-local"
            onSet={(from) => onGo({ from })}
          />
          <FilterField label={t('to')} value={search.to} type="datetime-local" onSet={(to) => onGo({ to })} />
        </div>
      ) : null}
    </Form>
  );
}

interface FilterFieldProps {
  readonly label: string;
  readonly value: string | undefined;
  readonly type?: 'text' | 'datetime-local';
  readonly isMono?: boolean;
  readonly onSet: (value: string | undefined) => void;
}

/**
 * Text field of a filter. It applies its value only on blur or Enter, because a half-typed path or name would match
 * nothing.
 */
function FilterField({ label, value, type = 'text', isMono = false, onSet }: FilterFieldProps) {
  const [text, setText] = useState(value ?? '');
  useEffect(() => setText(value ?? ''), [value]);
  const use = () => {
    const next = text.trim() === '' ? undefined : text.trim();
    if (next !== value) onSet(next);
  };
  return (
    <Field
      label={label}
      className={css.field}
      type={type}
      isMono={isMono}
      value={text}
      onText={setText}
      onBlur={use}
      onKeyDown={(event) => {
        if (event.key === 'Enter' && !event.nativeEvent.isComposing) use();
      }}
    />
  );
}
