import { useMemo, useRef } from 'react';
import { formatBytes } from '../../../../shared/i18n/format.ts';
import { useTranslate } from '../../../../shared/i18n/language.ts';
import { visible } from '../../../../shared/path.ts';
import { Part } from '../../../../shared/ui/part.tsx';
import { HEX_LINE_BYTES, hexLines } from '../../../../shared/wire/bytes.ts';
import { useNodeTexts } from '../../en.ts';
import { CodeArea } from '../code/lazy-code-area.ts';
import { layOutJson } from '../json/json-layout.ts';
import css from '../node.module.css';
import { useValueTexts } from './en.ts';

const HEX_LINES_MAX = 2_048;
const PLAIN_MAX = 262_144;

function Cut({ shown, total }: { readonly shown: number; readonly total: number }) {
  const t = useTranslate();
  const vt = useValueTexts();
  if (shown >= total) return null;
  return (
    <p className={css.notice}>{vt('cut', { shown: formatBytes(shown, t), total: formatBytes(total, t) })}</p>
  );
}

export function Plain({ text }: { readonly text: string }) {
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
      <pre className={`mono ${css.pre}`} tabIndex={0} data-testid="plain">
        {text.slice(0, PLAIN_MAX).split('\n').map(lineOf).join('\n')}
      </pre>
      <Cut shown={PLAIN_MAX} total={text.length} />
    </>
  );
}

/** Escapes the invisible characters of one line, except tabs. Removes a trailing carriage return. */
function lineOf(line: string): string {
  return line.replace(/\r$/, '').split('\t').map(visible).join('\t');
}

/** Shows a text that cannot be edited; formatted and foldable if it is JSON and `formats`. */
export function ReadOnlyText({ text, formats }: { readonly text: string; readonly formats: boolean }) {
  const vt = useValueTexts();
  const caret = useRef(null);
  const laidOut = useMemo(() => (formats ? layOutJson(text) : null), [formats, text]);
  if (laidOut === null) return <Plain text={text} />;
  return (
    <div className={css.editor} data-testid="json">
      <Part fallback={<div className={css.code} />}>
        <CodeArea
          text={laidOut}
          lineBreak={'\n'}
          language="json"
          isReadOnly
          folds
          label={vt('readOnly')}
          hint=""
          caret={caret}
          onChange={() => undefined}
        />
      </Part>
    </div>
  );
}

export function Hex({ bytes }: { readonly bytes: Uint8Array }) {
  const nt = useNodeTexts();
  const lines = useMemo(() => hexLines(bytes, HEX_LINES_MAX), [bytes]);
  return (
    <>
      {bytes.length === 0 ? <p className={css.wait}>{nt('node.empty')}</p> : null}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
      <pre className={`mono ${css.pre}`} tabIndex={0} data-testid="hex">
        {lines.map((line) => (
          <span key={line.offset} className={css.hexLine}>
            <span className={css.offset}>{line.offset}</span>
            {'  '}
            {line.hex.padEnd(3 * HEX_LINE_BYTES)}
            {'  '}
            <span className={css.ascii}>{visible(line.ascii)}</span>
            {'\n'}
          </span>
        ))}
      </pre>
      <Cut shown={HEX_LINES_MAX * HEX_LINE_BYTES} total={bytes.length} />
    </>
  );
}
