import type { NodeView } from '@vivarium/contract';
import { type Bytes, editableText, editsAlike, type Opened, openValue } from '@vivarium/values';
import { Maximize2, Minimize2 } from 'lucide-react';
import { useLayoutEffect, useMemo, useReducer, useState } from 'react';
import { bytesOfBase64 } from '../../../shared/http/bytes.ts';
import { useStore } from '../../../shared/store.ts';
import { type Draft, drafts, editedPaths } from '../../../shared/stores/drafts.ts';
import { Button, IconButton } from '../../../shared/ui/controls/button.tsx';
import type { MenuItem } from '../../../shared/ui/overlays/menu.tsx';
import type { ViewParam } from '../../../shared/url/tree-search.ts';
import { useTreeGo, useTreeParam } from '../../../shared/url/use-tree-params.ts';
import { useNodeTexts } from '../en.ts';
import { isMaximised } from '../maximised.ts';
import { saveRequest } from '../save/save-state.ts';
import { useDiscardDrafts } from '../save/use-discard.ts';
import { isEdited, replacingDraft } from './draft.ts';
import { Editor, type EditorProps } from './editor.tsx';
import { leaveEditor } from './leave-editor.ts';
import { LoadingEditor } from './loading-value.tsx';
import css from './node.module.css';
import { ChainBar } from './value/chain-bar.tsx';
import { CharsetQuestion } from './value/charset-question.tsx';
import { chosenView, rememberView } from './value/chosen-views.ts';
import { useValueTexts } from './value/en.ts';
import { type LoadedFile, ValueMenu } from './value/files.tsx';
import { HEX_BYTES_MAX, Integer, NoText, Noted, ReadOnlyText } from './value/read-only.tsx';

export interface DataTabProps {
  readonly node: NodeView;
  readonly canWrite: boolean;
  /** Whether the data is from a past state of the znode. If so, there is no editor and no draft. */
  readonly isPast?: boolean;
  /** Whether the value is masked, and was revealed. If so, it cannot be saved as a file. */
  readonly isRevealed?: boolean;
  /** The next znode, while it loads. `node` is then the previous one, of which nothing may be seen or changed. */
  readonly loadingPath?: string | undefined;
}

/** Shows a znode's data after a chain of decoding steps. Text and bytes can be edited if all steps can be reversed. */
export function DataTab({ node, canWrite, isPast = false, isRevealed = false, loadingPath }: DataTabProps) {
  const t = useNodeTexts();
  const tValue = useValueTexts();
  const go = useTreeGo();
  const find = useFind();
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const draft = useStore(editedPaths, () => (isPast ? undefined : drafts.get(node.path)));
  const { stored, opened, shown, show, isChosen } = useViews(node, draft);
  const { loaded, refusal, onFile, onRefuse } = useLoading(node);
  const shows = useShows(opened, show);
  const choose = (view: ViewParam | undefined): Promise<void> => {
    rememberView(node.path, view);
    return go({ as: view, show: undefined }, true).then(redraw);
  };
  const isHex = shown.format === 'hex';
  const isReadOnlyHex = isHex && (isPast || shown.content.length > HEX_BYTES_MAX);
  const text = useMemo(() => (isReadOnlyHex ? null : editableText(shown)), [isReadOnlyHex, shown]);
  const isStranded = draft !== undefined && (text === null || !editsAlike(draft.view, shown.view));
  const guessed = useMemo(
    () => (shown.unsure === null ? null : shown.steps.slice(0, shown.unsure + 1)),
    [shown],
  );
  const isAsking = guessed !== null && draft === undefined;
  const formats = shown.format === 'json' && show === 'decoded';
  const isEditing = text !== null && !isPast && !isStranded && !isAsking;
  // The hex editor shows the number of its own bytes.
  const mayBeNumber = isHex ? !isEditing : isAsking || text === null;
  const discard = useDiscardDrafts();
  const chain = (
    <ChainBar
      {...{ opened, isChosen }}
      storedBytes={node.isNull === true ? null : stored.length}
      onChoose={choose}
    />
  );
  if (loadingPath !== undefined) return <LoadingEditor path={loadingPath}>{chain}</LoadingEditor>;
  return (
    <div className={css.data}>
      <div className={`row ${css.bar}`}>
        {chain}
        <div className={`row ${css.actions}`}>
          {show === 'decoded' ? null : <Button onClick={shows[0]?.run}>{shows[0]?.text}</Button>}
          <MaximiseButton key={`maximise ${node.path}`} />
          <ValueMenu
            key={node.path}
            {...{ onFile, onRefuse, shows }}
            path={node.path}
            canLoad={canWrite && !isPast}
            disabledReason={draft === undefined ? null : tValue('draft.first')}
            stored={isRevealed ? null : stored}
          />
        </div>
      </div>
      {refusal === null ? null : (
        <p className={`caution ${css.ask}`} role="alert">
          {refusal}
        </p>
      )}
      {isStranded ? (
        <div className={css.notice}>
          {tValue('draft.elsewhere')}{' '}
          {draft.view === shown.view ? null : (
            <Button onClick={() => void go({ as: draft.view, show: undefined }, true)}>
              {tValue('draft.go')}
            </Button>
          )}{' '}
          <Button onClick={() => discard(node.path)}>{t('editor.discard')}</Button>
        </div>
      ) : null}
      {isAsking ? <CharsetQuestion stored={stored} steps={guessed} onChoose={choose} /> : null}
      {mayBeNumber ? <Integer bytes={isHex ? shown.content : stored} className={css.notice} /> : null}
      {isEditing ? (
        <Editable
          key={[node.path, shown.steps, isHex, loaded].join()}
          {...{ node, stored, text, formats, canWrite }}
          onLeave={leaveEditor}
          opened={shown}
          find={find}
        />
      ) : text === null || isHex ? (
        <NoText key={node.path} path={node.path} stored={stored} opened={shown} />
      ) : (
        <ReadOnlyText key={node.path} {...{ text, formats }} />
      )}
    </div>
  );
}

/** Returns the text that the editor reveals: that of a link, or of a search of values. */
function useFind(): string | undefined {
  const search = { find: useTreeParam('find'), values: useTreeParam('values'), q: useTreeParam('q') };
  return search.find ?? (search.values && search.q?.trim());
}

/** Returns the value as its steps decode it (`opened`), and as it is `shown`, which can be the stored bytes instead. */
function useViews(node: NodeView, draft: Draft | undefined) {
  const search = { as: useTreeParam('as'), show: useTreeParam('show') };
  const stored = useMemo(() => bytesOfBase64(node.data), [node.data]);
  const chosen = search.as ?? chosenView(node.path);
  const wanted = useMemo(() => openValue(stored, chosen), [stored, chosen]);
  const isHex = search.show === 'hex';
  // A draft keeps its view, even if another client's write changes what is detected.
  const pinned = search.as === undefined && !isHex && draft?.view !== wanted.view ? draft?.view : undefined;
  const opened = useMemo(
    () => (pinned === undefined ? wanted : openValue(stored, pinned)),
    [stored, wanted, pinned],
  );
  const shown = useMemo(() => (isHex ? openValue(stored, 'hex') : opened), [isHex, stored, opened]);
  const show: Show = search.show === 'raw' && !isJson(opened) ? 'decoded' : (search.show ?? 'decoded');
  return { stored, opened, shown, show, isChosen: chosen !== undefined };
}

/** Turns a file into a draft that stores exactly its bytes. */
function useLoading(node: NodeView) {
  const t = useValueTexts();
  const go = useTreeGo();
  const [loaded, setLoaded] = useState(0);
  const [refused, setRefused] = useState<{ path: string; text: string | null } | null>(null);
  if (refused !== null && refused.path !== node.path) setRefused(null);
  const onRefuse = (text: string | null): void => setRefused({ path: node.path, text });
  const onFile = async ({ name, bytes }: LoadedFile): Promise<void> => {
    const draft = replacingDraft(node, bytes, false);
    onRefuse(isEdited(draft) ? null : t('file.same', { name }));
    if (!isEdited(draft)) return;
    await go({ as: undefined, show: undefined }, true);
    drafts.set(node.path, draft);
    saveRequest.set('review');
    setLoaded(loaded + 1);
  };
  return { loaded, refusal: refused?.text ?? null, onFile, onRefuse };
}

/** Gives the value the whole page, which the style sheet of `Workbench` carries out. */
function MaximiseButton() {
  const label = useValueTexts()('maximise');
  const isOn = useStore(isMaximised, (state) => state);
  useLayoutEffect(() => () => isMaximised.set(false), []);
  const Icon = isOn ? Minimize2 : Maximize2;
  return <IconButton icon={Icon} label={label} aria-pressed={isOn} onClick={() => isMaximised.set(!isOn)} />;
}

type Show = 'decoded' | 'raw' | 'hex';

const isJson = ({ format, refusal }: Opened): boolean => format === 'json' && refusal === null;

/** Returns the other ways to show a value, with the decoded one first. */
function useShows(opened: Opened, current: Show): MenuItem[] {
  const t = useValueTexts();
  const go = useTreeGo();
  return (['decoded', 'raw', 'hex'] as const)
    .filter((show) => show !== current && (show !== 'raw' || isJson(opened)))
    .map((show) => ({
      id: show,
      text: t(show === 'decoded' && isJson(opened) ? 'show.formatted' : `show.${show}`),
      run: () => void go({ show: show === 'decoded' ? undefined : show }, true),
    }));
}

function Editable({ stored, ...props }: EditorProps & { readonly stored: Bytes }) {
  const t = useValueTexts();
  const { node, opened, text, formats } = props;
  const lossy = useMemo(() => opened.irreversible(), [opened]);
  if (lossy === undefined) return <Editor {...props} />;
  return (
    <Noted note={t('lossy', { name: t(`name.${lossy}`) })}>
      {opened.format === 'hex' ? (
        <NoText path={node.path} {...{ stored, opened }} />
      ) : (
        <ReadOnlyText {...{ text, formats }} />
      )}
    </Noted>
  );
}
