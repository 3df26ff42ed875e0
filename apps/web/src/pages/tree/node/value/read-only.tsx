import {
  type Bytes,
  hexOf,
  integersOf,
  javaOutline,
  latin1,
  layOutJson,
  type Opened,
  readProtobuf,
  type Step,
  UNPACKED_MAX,
  utf8,
} from '@vivarium/values';
import { type ReactNode, useMemo, useRef } from 'react';
import { formatBytes } from '../../../../shared/i18n/format.ts';
import { useTranslate } from '../../../../shared/i18n/language.ts';
import { escapeInvisible } from '../../../../shared/path.ts';
import { LazyBoundary } from '../../../../shared/ui/loading/lazy-boundary.tsx';
import { useNodeTexts } from '../../en.ts';
import { CodeArea } from '../code/lazy-code-area.ts';
import css from '../node.module.css';
import { useValueTexts } from './en.ts';
import { ProtobufView } from './protobuf-view.tsx';

/** Most bytes that are shown in hex. Only unpacked content can be longer. */
export const HEX_BYTES_MAX = 1_048_576;
const PLAIN_MAX = 262_144;

function Cut({ shown, total }: { readonly shown: number; readonly total: number }) {
  const t = useTranslate();
  const tValue = useValueTexts();
  if (shown >= total) return null;
  return (
    <p className={css.notice}>
      {tValue('cut', { shown: formatBytes(shown, t), total: formatBytes(total, t) })}
    </p>
  );
}

function Plain({ text }: { readonly text: string }) {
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
  return line.replace(/\r$/, '').split('\t').map(escapeInvisible).join('\t');
}

/** Shows a text that cannot be edited; formatted and foldable if it is JSON and `formats`. */
export function ReadOnlyText({ text, formats }: { readonly text: string; readonly formats: boolean }) {
  const laidOut = useMemo(() => (formats ? layOutJson(text) : null), [formats, text]);
  return laidOut === null ? <Plain text={text} /> : <Code text={laidOut} kind="json" />;
}

function Code({ text, kind }: { readonly text: string; readonly kind: 'json' | 'hex' }) {
  const t = useNodeTexts();
  const tValue = useValueTexts();
  const caret = useRef(null);
  return (
    <div className={css.editor} data-testid={kind}>
      <LazyBoundary fallback={<div className={css.code} />}>
        <CodeArea
          {...{ text, caret }}
          lineBreak={'\n'}
          language={kind}
          isReadOnly
          folds={kind === 'json'}
          label={tValue('readOnly')}
          hint={t('node.empty')}
          onChange={() => undefined}
        />
      </LazyBoundary>
    </div>
  );
}

function Hex({ bytes }: { readonly bytes: Bytes }) {
  const text = useMemo(() => hexOf(bytes.subarray(0, HEX_BYTES_MAX)), [bytes]);
  return (
    <>
      <Code text={text} kind="hex" />
      <Cut shown={HEX_BYTES_MAX} total={bytes.length} />
    </>
  );
}

/** Shows 4 or 8 bytes as a number. */
export function Integer({
  bytes,
  className,
}: {
  readonly bytes: Bytes;
  readonly className?: string | undefined;
}) {
  const t = useValueTexts();
  const integers = integersOf(bytes);
  if (integers === null) return null;
  const [big, little] = [String(integers.bigEndian), String(integers.littleEndian)];
  return (
    <p className={className} data-testid="integer">
      <strong className="mono">{big}</strong> {t('integer', { bits: 8 * bytes.length, little })}
    </p>
  );
}

export function Noted({ note, children }: { readonly note: string; readonly children: ReactNode }) {
  return (
    <>
      <p className={css.notice} data-testid="value-note">
        {note}
      </p>
      {children}
    </>
  );
}

interface NoTextProps {
  readonly path: string;
  readonly stored: Bytes;
  readonly opened: Opened;
}

/** Shows fields, a Java object or bytes; or why a step or the format failed, with its input. */
export function NoText({ path, stored, opened }: NoTextProps) {
  const t = useTranslate();
  const tValue = useValueTexts();
  const { steps, format, content, refusal } = opened;
  const fields = useMemo(() => (format === 'protobuf' ? readProtobuf(content) : null), [format, content]);
  const outline = useMemo(() => (format === 'java' ? javaOutline(content) : null), [format, content]);
  if (refusal !== null) {
    const { cause, detail = '', start } = refusal;
    const fill = {
      name: tValue(`name.${steps.at(-1) as Step}`),
      detail,
      limit: formatBytes(UNPACKED_MAX, t),
    };
    const text = start === undefined ? utf8.decode(content) : (utf8.decode(start) ?? latin1.decode(start));
    return (
      <Noted note={tValue(`failed.${cause}`, fill)}>
        {text === null ? <Hex bytes={content} /> : <Plain text={text} />}
      </Noted>
    );
  }
  if (fields !== null) {
    const offset = steps.join() === 'hbase' ? stored.length - content.length : 0;
    return <ProtobufView {...{ path, fields, offset }} hasHbaseHeader={steps.includes('hbase')} />;
  }
  if (outline !== null) {
    const { text, stop, strings } = outline;
    const rest = strings.length === 0 ? [] : ['', tValue('java.strings'), ...strings];
    return (
      <Noted note={tValue(stop === null ? 'java' : `java.${stop}`)}>
        <Plain text={[text, ...rest].join('\n').trimStart()} />
      </Noted>
    );
  }
  if (format === 'hex') return <Hex bytes={content} />;
  return (
    <Noted note={tValue('notThis', { name: tValue(`name.${format}`) })}>
      <Hex bytes={content} />
    </Noted>
  );
}
