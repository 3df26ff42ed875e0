import type { NodeView } from '@vivarium/contract';
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { visible } from '../../../shared/path.ts';
import { drafts } from '../../../shared/stores/drafts.ts';
import { Button } from '../../../shared/ui/button.tsx';
import type { View } from '../../../shared/url/tree-search.ts';
import { usePlace } from '../../../shared/url/use-place.ts';
import { bytesOfBase64, HEX_LINE_BYTES, hexLines } from '../../../shared/wire/bytes.ts';
import { useNodeTexts } from '../en.ts';
import { latin1, utf8 } from './decode/charsets.ts';
import { type Guess, guessOf } from './decode/guess.ts';
import { javaOutline } from './decode/java-outline.ts';
import { type Unpacked, unpack } from './decode/unpack.ts';
import { charsetOf, isLossless, languageOf, viewOfGuess } from './decode/views.ts';
import { Editor } from './editor.tsx';
import { layOutJson } from './json-layout.ts';
import { highlightJson } from './json-view.tsx';
import css from './node.module.css';
import { ViewChoice } from './view-choice.tsx';

const HEX_LINES_MAX = 2_048;
const JSON_BYTES_MAX = 262_144;

type Bytes = Uint8Array<ArrayBuffer>;

export interface DataPartProps {
  readonly node: NodeView;
  readonly canWrite: boolean;
  /** Whether the data is from a past state of the znode. If so, there is no editor and no draft. */
  readonly isPast?: boolean;
}

/**
 * Shows a znode's data as editable text, in decoded form, or as raw bytes. A view is read-only if converting its text
 * back would not give the original bytes.
 */
export function DataPart({ node, canWrite, isPast = false }: DataPartProps) {
  const t = useTranslate();
  const nt = useNodeTexts();
  const { search, go } = usePlace();
  const bytes = useMemo(() => bytesOfBase64(node.data), [node.data]);
  const guess = useMemo(() => guessOf(bytes), [bytes]);
  const view: View =
    search.as ?? (isPast ? pastViewOf(guess) : (drafts.get(node.path)?.view ?? viewOfGuess(guess)));
  return (
    <div className={css.data}>
      <div className={css.bar}>
        <ViewChoice value={view} onChoose={(next) => void go({ as: next }, true)} />
        <span className="label">
          <span className={css.chip} title={nt('guess.hint')} data-testid="guess">
            {nt(node.isNull === true ? 'guess.null' : `guess.${guess}`)}
          </span>{' '}
          {formatBytes(bytes.length, t)}
        </span>
      </div>
      <Shown node={node} bytes={bytes} view={view} guess={guess} canWrite={canWrite} isPast={isPast} />
    </div>
  );
}

/** Returns the default view for past data. It is read-only, so JSON can be pretty-printed. */
function pastViewOf(guess: Guess): View {
  return guess === 'json' ? 'json' : viewOfGuess(guess);
}

interface ShownProps {
  readonly node: NodeView;
  readonly bytes: Bytes;
  readonly view: View;
  readonly guess: Guess;
  readonly canWrite: boolean;
  readonly isPast: boolean;
}

function Shown({ node, bytes, view, guess, canWrite, isPast }: ShownProps) {
  const nt = useNodeTexts();
  const { go } = usePlace();
  const charset = charsetOf(view);
  const text = useMemo(() => charset?.decode(bytes) ?? null, [charset, bytes]);
  if (view === 'json') return <Json bytes={bytes} />;
  if (view === 'gzip') return <Packed bytes={bytes} />;
  if (view === 'java') return <Outline bytes={bytes} />;
  if (charset === undefined) return <Hex bytes={bytes} isInsteadOf={null} />;
  if (isPast) return text === null ? <Hex bytes={bytes} isInsteadOf={view} /> : <Plain text={text} />;
  const draft = drafts.get(node.path);
  if (draft !== undefined && draft.view !== view) {
    return (
      <>
        <div className={css.notice}>
          {nt('draft.elsewhere', { view: nt(`view.${draft.view}`) })}{' '}
          <Button onClick={() => void go({ as: draft.view }, true)}>{nt('draft.go')}</Button>
        </div>
        {text === null ? <Hex bytes={bytes} isInsteadOf={view} /> : <Plain text={text} />}
      </>
    );
  }
  if (text === null) return <Hex bytes={bytes} isInsteadOf={view} />;
  if (!isLossless(charset, bytes, text)) {
    return (
      <>
        <p className={css.notice}>{nt('view.lossy', { view: nt(`view.${view}`) })}</p>
        <Plain text={text} />
      </>
    );
  }
  const language = languageOf(view, guess);
  return <Editor key={view} {...{ node, text, view, charset, language, canWrite }} />;
}

function Plain({ text }: { readonly text: string }) {
  const t = useTranslate();
  const nt = useNodeTexts();
  const shown = text.slice(0, JSON_BYTES_MAX).split('\n').map(lineOf).join('\n');
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
      <pre className={`mono ${css.pre}`} tabIndex={0} data-testid="plain">
        {shown}
      </pre>
      {text.length > JSON_BYTES_MAX ? (
        <p className={css.notice}>
          {nt('view.cut', { shown: formatBytes(JSON_BYTES_MAX, t), total: formatBytes(text.length, t) })}
        </p>
      ) : null}
    </>
  );
}

/** Escapes the invisible characters of one line, except tabs. Removes a trailing carriage return. */
function lineOf(line: string): string {
  return line.replace(/\r$/, '').split('\t').map(visible).join('\t');
}

function Packed({ bytes }: { readonly bytes: Bytes }) {
  const t = useTranslate();
  const nt = useNodeTexts();
  const [unpacked, setUnpacked] = useState<Unpacked | null | 'waiting'>('waiting');
  useEffect(() => {
    let isCurrent = true;
    setUnpacked('waiting');
    void unpack(bytes).then((found) => {
      if (isCurrent) setUnpacked(found);
    });
    return () => {
      isCurrent = false;
    };
  }, [bytes]);
  if (unpacked === 'waiting') return null;
  if (unpacked === null) return <Hex bytes={bytes} isInsteadOf="gzip" />;
  const inside = utf8.decode(unpacked.bytes);
  const packed = formatBytes(bytes.length, t);
  const size = formatBytes(unpacked.bytes.length, t);
  return (
    <>
      <p className={css.notice}>
        {unpacked.isCut
          ? nt('view.unpackedCut', { packed, shown: size })
          : nt('view.unpacked', { packed, unpacked: size })}
      </p>
      {inside === null && !unpacked.isCut ? (
        <Hex bytes={unpacked.bytes} isInsteadOf={null} />
      ) : (
        <Plain text={inside ?? latin1.decode(unpacked.bytes) ?? ''} />
      )}
    </>
  );
}

function Outline({ bytes }: { readonly bytes: Bytes }) {
  const nt = useNodeTexts();
  const outline = useMemo(() => javaOutline(bytes), [bytes]);
  if (outline === null) return <Hex bytes={bytes} isInsteadOf="java" />;
  return (
    <>
      <p className={css.notice}>{nt('view.readOnly')}</p>
      <Plain text={outline} />
    </>
  );
}

function Json({ bytes }: { readonly bytes: Bytes }) {
  const nt = useNodeTexts();
  const text = useMemo(() => utf8.decode(bytes), [bytes]);
  const shown = useMemo((): ReactNode => {
    const laidOut = text === null ? null : layOutJson(text);
    return laidOut === null ? null : highlightJson(laidOut);
  }, [text]);
  if (text === null) return <Hex bytes={bytes} isInsteadOf="json" />;
  if (shown === null) {
    return (
      <>
        <p className={css.notice}>{nt(text.length > JSON_BYTES_MAX ? 'view.large' : 'view.notJson')}</p>
        <Plain text={text} />
      </>
    );
  }
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
    <pre className={`mono ${css.pre}`} tabIndex={0} data-testid="json">
      {shown}
    </pre>
  );
}

function Hex({ bytes, isInsteadOf }: { readonly bytes: Uint8Array; readonly isInsteadOf: View | null }) {
  const t = useTranslate();
  const nt = useNodeTexts();
  const lines = useMemo(() => hexLines(bytes, HEX_LINES_MAX), [bytes]);
  const shownBytes = Math.min(bytes.length, HEX_LINES_MAX * HEX_LINE_BYTES);
  return (
    <>
      {isInsteadOf === null ? null : (
        <p className={css.notice}>{nt('view.notThis', { view: nt(`view.${isInsteadOf}`) })}</p>
      )}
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
      {shownBytes < bytes.length ? (
        <p className={css.notice}>
          {nt('view.cut', { shown: formatBytes(shownBytes, t), total: formatBytes(bytes.length, t) })}
        </p>
      ) : null}
    </>
  );
}
