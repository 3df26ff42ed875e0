import { type JobView, TYPED_NAME_ABOVE } from '@vivarium/contract';
import { type ReactNode, useState } from 'react';
import { escapeInvisible, nameOf } from '../path.ts';
import { Field } from '../ui/controls/field.tsx';
import { useJobTexts } from './en.ts';
import { countOf } from './job-labels.ts';

interface TypedName {
  readonly typedName: string;
  readonly isConfirmed: boolean;
  readonly field: ReactNode;
}

/** Asks for the name of an import's target if the import deletes many znodes. */
export function useTypedName(plan: JobView | undefined): TypedName {
  const t = useJobTexts();
  const [typedName, setTyped] = useState('');
  const n = countOf(plan, 'delete');
  if (n <= TYPED_NAME_ABOVE) return { typedName, isConfirmed: true, field: null };
  const name = nameOf(plan?.target ?? '/') || '/';
  const label = t('prune.type', { name: escapeInvisible(name), n });
  const field = <Field label={label} value={typedName} onText={setTyped} data-confirms />;
  return { typedName, isConfirmed: typedName === name, field };
}
