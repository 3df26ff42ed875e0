import { Diff, type DiffProps } from '../../../shared/ui/diff.tsx';
import { bytesOfBase64 } from '../../../shared/wire/bytes.ts';
import { usePastTreeTexts } from '../past/en.ts';
import { utf8 } from './decode/charsets.ts';

/** Shows the difference of two values, which are given as Base64. */
export function DataDiff({ before, after, ...labels }: DiffProps) {
  const t = usePastTreeTexts();
  const [a, b] = [utf8.decode(bytesOfBase64(before)), utf8.decode(bytesOfBase64(after))];
  return a === null || b === null ? <p>{t('now.binary')}</p> : <Diff before={a} after={b} {...labels} />;
}
