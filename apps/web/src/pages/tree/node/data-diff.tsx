import { useMemo } from 'react';
import { Diff, type DiffProps } from '../../../shared/ui/diff.tsx';
import { bytesOfBase64 } from '../../../shared/wire/bytes.ts';
import { usePastTreeTexts } from '../past/en.ts';
import { comparedTexts } from './decode/compared-texts.ts';

/** Shows the difference of two values, which are given as Base64. */
export function DataDiff({ before, after, ...labels }: DiffProps) {
  const t = usePastTreeTexts();
  const texts = useMemo(() => comparedTexts(bytesOfBase64(before), bytesOfBase64(after)), [before, after]);
  return texts === null ? <p>{t('now.binary')}</p> : <Diff before={texts[0]} after={texts[1]} {...labels} />;
}
