import type { NodeView } from '@vivarium/contract';
import { type Bytes, latin1, readProtobuf, type Step, UNPACKED_MAX, utf8 } from '@vivarium/values';
import { type ReactNode, useMemo, useReducer } from 'react';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { drafts } from '../../../shared/stores/drafts.ts';
import { Button, Choice } from '../../../shared/ui/button.tsx';
import type { View } from '../../../shared/url/tree-search.ts';
import { usePlace } from '../../../shared/url/use-place.ts';
import { bytesOfBase64 } from '../../../shared/wire/bytes.ts';
import { useNodeTexts } from '../en.ts';
import { javaOutline } from './decode/java-outline.ts';
import { type Opened, openValue, stepsOf } from './decode/view.ts';
import { Editor } from './editor.tsx';
import css from './node.module.css';
import { ChainBar } from './value/chain-bar.tsx';
import { chosenView, rememberView } from './value/chosen-views.ts';
import { useValueTexts } from './value/en.ts';
import { ProtobufView } from './value/protobuf-view.tsx';
import { Hex, Plain, ReadOnlyText } from './value/read-only.tsx';

export interface DataPartProps {
  readonly node: NodeView;
  readonly canWrite: boolean;
  /** Whether the data is from a past state of the znode. If so, there is no editor and no draft. */
  readonly isPast?: boolean;
}

/** Shows a znode's data after a chain of decoding steps. Text can be edited if all steps can be reversed. */
export function DataPart({ node, canWrite, isPast = false }: DataPartProps) {
  const nt = useNodeTexts();
  const vt = useValueTexts();
  const { search, go } = usePlace();
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const stored = useMemo(() => bytesOfBase64(node.data), [node.data]);
  const draft = isPast ? undefined : drafts.get(node.path);
  const chosen = search.as ?? chosenView(node.path);
  const wanted = useMemo(() => openValue(stored, chosen), [stored, chosen]);
  // A draft keeps its view, even if another client's write changes what is detected.
  const pinned = search.as === undefined && draft?.view !== wanted.view ? draft?.view : undefined;
  const opened = useMemo(
    () => (pinned === undefined ? wanted : openValue(stored, pinned)),
    [stored, wanted, pinned],
  );
  const choose = (view: View | undefined): void => {
    rememberView(node.path, view);
    void go({ as: view, show: undefined }, true).then(redraw);
  };
  const isJson = opened.format === 'json' && opened.refusal === null;
  const show = search.show === 'raw' && !isJson ? 'decoded' : (search.show ?? 'decoded');
  const text = useMemo(() => textOf(opened), [opened]);
  const isElsewhere = draft !== undefined && stepsOf(draft.view).join() !== opened.steps.join();
  const isStranded = draft !== undefined && (isElsewhere || text === null);
  const discard = (): void => {
    drafts.delete(node.path);
    redraw();
  };
  return (
    <div className={css.data}>
      <div className={css.bar}>
        <ChainBar
          opened={opened}
          storedBytes={node.isNull === true ? null : stored.length}
          isChosen={chosen !== undefined}
          onChoose={choose}
        />
        <Choice
          label={vt('show')}
          value={show}
          onChoose={(next) => void go({ show: next === 'decoded' ? undefined : next }, true)}
          options={[
            {
              value: 'decoded',
              text: vt(isJson ? 'formatted' : opened.format === 'protobuf' ? 'fields' : 'content'),
            },
            ...(isJson ? [{ value: 'raw' as const, text: vt('unformatted') }] : []),
            { value: 'hex', text: vt('name.hex') },
          ]}
        />
      </div>
      {isStranded ? (
        <div className={css.notice}>
          {vt('draft.elsewhere')}{' '}
          {draft.view === opened.view ? null : (
            <Button onClick={() => void go({ as: draft.view }, true)}>{vt('draft.go')}</Button>
          )}{' '}
          <Button onClick={discard}>{nt('editor.discard')}</Button>
        </div>
      ) : null}
      {show === 'hex' ? (
        <Hex bytes={stored} />
      ) : text === null ? (
        <NoText path={node.path} stored={stored} opened={opened} />
      ) : isPast || isStranded ? (
        <ReadOnlyText text={text} formats={isJson && show === 'decoded'} />
      ) : (
        <Text {...{ node, text, opened, canWrite }} formats={isJson && show === 'decoded'} />
      )}
    </div>
  );
}

/** Returns the text of a value; null if its view shows something else. */
function textOf({ refusal, format, content }: Opened): string | null {
  return refusal !== null || format === 'hex' || format === 'java' || format === 'protobuf'
    ? null
    : utf8.decode(content);
}

function Text(props: Parameters<typeof Editor>[0]) {
  const vt = useValueTexts();
  const { opened, text, formats } = props;
  const lossy = useMemo(() => opened.irreversible(), [opened]);
  if (lossy === undefined) return <Editor key={opened.steps.join()} {...props} />;
  return (
    <Noted note={vt('lossy', { name: vt(`name.${lossy}`) })}>
      <ReadOnlyText text={text} formats={formats} />
    </Noted>
  );
}

function Noted({ note, children }: { readonly note: string; readonly children: ReactNode }) {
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
function NoText({ path, stored, opened }: NoTextProps) {
  const t = useTranslate();
  const vt = useValueTexts();
  const { steps, format, content, refusal } = opened;
  const fields = useMemo(() => (format === 'protobuf' ? readProtobuf(content) : null), [format, content]);
  const outline = useMemo(() => (format === 'java' ? javaOutline(content) : null), [format, content]);
  if (refusal !== null) {
    const { cause, detail = '', start } = refusal;
    const fill = { name: vt(`name.${steps.at(-1) as Step}`), detail, limit: formatBytes(UNPACKED_MAX, t) };
    const text = start === undefined ? utf8.decode(content) : (utf8.decode(start) ?? latin1.decode(start));
    return (
      <Noted note={vt(`failed.${cause}`, fill)}>
        {text === null ? <Hex bytes={content} /> : <Plain text={text} />}
      </Noted>
    );
  }
  if (fields !== null) {
    const offset = steps.join() === 'hbase' ? stored.length - content.length : 0;
    return <ProtobufView {...{ path, fields, offset }} hasHbaseHeader={steps.includes('hbase')} />;
  }
  if (outline !== null) {
    return (
      <Noted note={vt('java')}>
        <Plain text={outline} />
      </Noted>
    );
  }
  if (format === 'hex') return <Hex bytes={content} />;
  return (
    <Noted note={vt('notThis', { name: vt(`name.${format}`) })}>
      <Hex bytes={content} />
    </Noted>
  );
}
