import { Checkbox } from '../ui/field.tsx';
import { useJobTexts } from './en.ts';

export interface UnmaskConsentProps {
  /** Number of masked values that will become visible. */
  readonly n: number;
  readonly isGiven: boolean;
  readonly onChange: (isGiven: boolean) => void;
}

/** Asks before a write makes masked values visible. */
export function UnmaskConsent({ n, isGiven, onChange }: UnmaskConsentProps) {
  const t = useJobTexts();
  if (n === 0) return null;
  return (
    <Checkbox className="check caution" checked={isGiven} onCheck={onChange}>
      <span>{t('unmask.confirm', { n })}</span>
    </Checkbox>
  );
}
