import type { Finding, FixStep, Procedure } from '@vivarium/contract';
import { useLanguage } from '../i18n/language.ts';
import { manualAddress } from '../ui/links/manual-link.tsx';
import { useFindingTexts } from './en.ts';
import css from './finding-parts.module.css';
import { Copyable, useLocalText } from './finding-parts.tsx';

/** The fix of a finding: what should be different, a command that shows more, and the procedure to read. */
export function Fix({
  finding: { fix, copy, procedure },
}: {
  readonly finding: Pick<Finding, 'fix' | 'copy' | 'procedure'>;
}) {
  const local = useLocalText();
  return (
    <>
      {local(fix)}
      {copy === null ? null : <Copyable text={copy} />}
      {procedure === undefined ? null : <ProcedureLink procedure={procedure} />}
    </>
  );
}

export function ProcedureLink({ procedure }: { readonly procedure: Procedure }) {
  const t = useFindingTexts();
  const href = manualAddress(procedure, useLanguage());
  return (
    <span className={css.note}>
      {t('procedure')}
      <a href={href} target="_blank" rel="noreferrer">
        {t(`procedure.${procedure}`)}
      </a>
    </span>
  );
}

/** A step of a change of the members, with its command and its check. */
export function Step({ step: { text, copy, check } }: { readonly step: FixStep }) {
  const t = useFindingTexts();
  const local = useLocalText();
  return (
    <>
      {local(text)}
      {copy === null ? null : <Copyable text={copy} />}
      {check === null ? null : <span className={css.note}>{t('step.check', { check: local(check) })}</span>}
    </>
  );
}
