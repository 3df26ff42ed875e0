import { type Bytes, compareValues, integersOf, type Step } from '@vivarium/values';
import { useMemo } from 'react';
import { bytesOfBase64 } from '../http/bytes.ts';
import { Diff, type DiffProps } from '../ui/text/diff.tsx';
import { useDataTexts } from './en.ts';

interface DataDiffProps extends Pick<DiffProps, 'beforeLabel' | 'afterLabel'> {
  /** A string is base64. */
  readonly before: Bytes | string;
  readonly after: Bytes | string;
}

/** Shows the difference of two values: unpacked and formatted, or in hex. */
export function DataDiff({ before, after, beforeLabel, afterLabel }: DataDiffProps) {
  const t = useDataTexts();
  const { steps, same, from, to, ...texts } = useMemo(() => {
    const [a, b] = [bytesOf(before), bytesOf(after)];
    return { ...compareValues(a, b), from: integersOf(a)?.bigEndian, to: integersOf(b)?.bigEndian };
  }, [before, after]);
  const labelOf = (label: string, own: readonly Step[]): string =>
    own.length === 0
      ? label
      : t('diff.steps', { label, steps: own.map((each) => t(`name.${each}`)).join(' → ') });
  const isNumber = texts.isHex && from !== undefined && to !== undefined;
  return (
    <>
      {same === null ? null : <p>{t(`diff.same.${same}`)}</p>}
      {isNumber ? <p>{t('diff.number', { from: String(from), to: String(to) })}</p> : null}
      <Diff
        {...texts}
        beforeLabel={labelOf(beforeLabel, steps[0])}
        afterLabel={labelOf(afterLabel, steps[1])}
      />
    </>
  );
}

const bytesOf = (data: Bytes | string): Bytes => (typeof data === 'string' ? bytesOfBase64(data) : data);
