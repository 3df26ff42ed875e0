import { useQuery } from '@tanstack/react-query';
import type { NodeView } from '@vivarium/contract';
import { editableText, openValue } from '@vivarium/values';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { nodeQuery } from '../../../shared/api/tree.ts';
import { readable } from '../../../shared/path.ts';
import { type Draft, drafts } from '../../../shared/stores/drafts.ts';
import { useWriteBlock } from '../../../shared/stores/write-block.ts';
import { Dialog, DialogActions } from '../../../shared/ui/dialog.tsx';
import { ErrorNote } from '../../../shared/ui/fault-note.tsx';
import { usePlace } from '../../../shared/url/use-place.ts';
import { base64OfBytes, bytesOfBase64, bytesOfText } from '../../../shared/wire/bytes.ts';
import { replacingDraft } from '../node/draft.ts';
import { Editor } from '../node/editor.tsx';
import type { CellEditProps } from './cell-editing.tsx';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';

/** Makes the text of a cell the znode's draft, and opens the editor's review of it. */
export function CellReview({ edit, onChange }: CellEditProps) {
  const t = useChildrenTexts();
  const { path, text, shown, isInReview } = edit;
  const { data: node, error } = useQuery(nodeQuery(path));
  // The save expects the version at which the edit began.
  const [base, setBase] = useState(node);
  if (base === undefined && node !== undefined) setBase(asShown(node, shown));
  const draft = useMemo(() => base && replacingDraft(base, bytesOfText(text), false), [base, text]);
  const [stored, setStored] = useState<Draft>();
  useLayoutEffect(() => {
    if (draft !== undefined && draft.text !== draft.baseText) drafts.set(path, draft);
    else drafts.delete(path);
    setStored(draft);
  }, [draft, path]);
  const back = (): void => {
    // A draft that was merged or edited in the dialog stays with its znode.
    const isAsTyped = drafts.get(path) === stored;
    onChange(isAsTyped ? { ...edit, isInReview: false } : null);
  };
  if (!isInReview || (stored === undefined && error === null)) return null;
  return (
    <Dialog title={t('cell.title', { path: readable(path) })} onClose={back}>
      {node && stored ? (
        <DraftReview node={node} view={stored.view} onBack={back} onEnd={() => onChange(null)} />
      ) : (
        <>
          <ErrorNote error={error} />
          <DialogActions onClose={back} />
        </>
      )}
    </Dialog>
  );
}

/** Returns the znode as its cell showed it. If it has changed since, that is an earlier version, and so a conflict. */
function asShown(node: NodeView, shown: string): NodeView {
  const data = base64OfBytes(bytesOfText(shown));
  return data === node.data
    ? node
    : { ...node, data, stat: { ...node.stat, version: node.stat.version - 1 } };
}

interface DraftReviewProps {
  readonly node: NodeView;
  readonly view: Draft['view'];
  readonly onBack: () => void;
  readonly onEnd: () => void;
}

function DraftReview({ node, view, onBack, onEnd }: DraftReviewProps) {
  const { go } = usePlace();
  const { path, data } = node;
  const canWrite = useWriteBlock('edit', path) === null;
  const opened = useMemo(() => openValue(bytesOfBase64(data), view), [data, view]);
  const text = editableText(opened);
  const box = useRef<HTMLDivElement>(null);
  // The review asked for the focus before the dialog was open. A field that is not folded away keeps it.
  useEffect(() => {
    for (const tag of ['section', 'input'] as const) box.current?.querySelector(tag)?.focus();
  }, []);
  // Another client has stored something that is no such text. The znode's own tab explains that.
  useEffect(() => {
    if (text === null) void go({ path, tab: 'data' });
  });
  return (
    <div ref={box} className={css.review}>
      {text === null ? null : (
        <Editor
          {...{ node, opened, text, canWrite, onBack }}
          formats={false}
          opensReview
          onLeave={onBack}
          onDraft={() => drafts.get(path) === undefined && onEnd()}
        />
      )}
    </div>
  );
}
