import { useQuery } from '@tanstack/react-query';
import { JAVA_VALUE_BYTES_MAX } from '@vivarium/contract';
import { sizeCheckQuery } from '../api/size-check.ts';
import { useFaultText, useTranslate } from '../i18n/language.ts';

export interface SizeWarningsProps {
  readonly op: 'create' | 'setData';
  readonly path: string;
  /** Size of the new value. */
  readonly bytes: number;
}

/** Warns about the size of a write that has no plan. The server checks again when the write is sent. */
export function SizeWarnings(write: SizeWarningsProps) {
  return write.bytes > JAVA_VALUE_BYTES_MAX ? <LargeValueWarnings {...write} /> : null;
}

function LargeValueWarnings({ op, path, bytes }: SizeWarningsProps) {
  const t = useTranslate();
  const faultText = useFaultText();
  const { data } = useQuery(sizeCheckQuery({ op, path, bytes: String(bytes) }));
  return data?.warnings.map((warning) => {
    const { meaning, next } = faultText(warning);
    return (
      <p key={warning.code} className="caution" data-warning={warning.code}>
        {meaning}
        {t('between.sentences')}
        {next}
      </p>
    );
  });
}
