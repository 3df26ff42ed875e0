import { Copy, ListTree, Pencil } from 'lucide-react';
import { Fragment, type KeyboardEvent, memo, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { nodeExists } from '../../../shared/api/tree.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { decodedName, escapeInvisible, nameOf, pathsFromRoot, visibleName } from '../../../shared/path.ts';
import { siblingLabels } from '../../../shared/sibling-labels.ts';
import { Button, IconButton } from '../../../shared/ui/controls/button.tsx';
import { useIsPhone } from '../../../shared/ui/layout/use-is-phone.ts';
import { useSize } from '../../../shared/ui/layout/use-size.ts';
import { copyText } from '../../../shared/ui/output/copy.ts';
import { usePastMoment } from '../../../shared/url/past-moment.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useNodeTexts } from '../en.ts';
import { BookmarkMenu, useJump } from './bookmark-menu.tsx';
import { pastedPath, resolvePath } from './pasted-path.ts';
import css from './path-bar.module.css';

/** The title of the open znode, which is its path. It turns into a text field for another one. */
export const PathBar = memo(function PathBar() {
  const t = useTranslate();
  const tNode = useNodeTexts();
  const { path, go } = useTreeParams();
  const at = usePastMoment()?.at ?? null;
  const isPhone = useIsPhone();
  const [isEditing, setEditing] = useState(false);
  const lastRequestId = useRef(0);
  // An answer that arrives after the user went elsewhere is dropped.
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs for each path.
  useEffect(() => () => void lastRequestId.current++, [path]);
  const jump = useJump();
  const open = async (text: string): Promise<void> => {
    const pasted = pastedPath(text);
    if (pasted === null) return;
    const requestId = ++lastRequestId.current;
    const next = await resolvePath(pasted, (each) => nodeExists(each, at));
    if (requestId === lastRequestId.current) await jump(next);
  };
  const copy = () => copyText(path, t('path.copied'));
  return (
    <div className={css.bar} data-path-bar>
      {isPhone ? (
        <Button
          variant="quiet"
          aria-label={tNode('path.list')}
          onClick={() => void go({ pane: 'tree' }, true)}
        >
          <ListTree size={18} />
        </Button>
      ) : null}
      {isEditing ? (
        <PathInput path={path} onOpen={(text) => void open(text)} onClose={() => setEditing(false)} />
      ) : (
        <Crumbs path={path} onGo={(next) => void go({ path: next })} onEdit={() => setEditing(true)} />
      )}
      {/* Only the keyboard cannot click the path. */}
      <Button variant="quiet" data-pane-focus onClick={() => setEditing(true)}>
        <Pencil size={14} />
        <span className="unseen-on-phone">{tNode('path.go')}</span>
      </Button>
      {at === null ? null : (
        <IconButton variant="quiet" icon={Copy} label={tNode('more.copyPath')} onClick={copy} />
      )}
      <BookmarkMenu />
    </div>
  );
});

const ENCODED_CELLS = 48;

/** Decodes and shortens a URL-encoded name, which would push its ancestors out of the bar. */
function crumbOf(name: string): string {
  return decodedName(name) === null ? visibleName(name) : siblingLabels([name], ENCODED_CELLS).join('');
}

interface CrumbsProps {
  readonly path: string;
  readonly onGo: (path: string) => void;
  readonly onEdit: () => void;
}

/** One button for each ancestor. A path that is wider than the bar scrolls, and starts at its end. */
function Crumbs({ path, onGo, onEdit }: CrumbsProps) {
  const [box, { width }] = useSize<HTMLHeadingElement>({ width: 0, height: 0 });
  const [isScrolled, setScrolled] = useState(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs for each path and width.
  useLayoutEffect(() => {
    requestAnimationFrame(() => box.current?.scrollTo({ left: box.current.scrollWidth }));
  }, [box, path, width]);
  return (
    // biome-ignore lint/a11y: the keyboard has the button beside it.
    <h2
      ref={box}
      className={`mono ${css.crumbs}`}
      data-testid="node-path"
      data-scrolled={isScrolled}
      onScroll={({ currentTarget }) => setScrolled(currentTarget.scrollLeft > 0)}
      onClick={({ target }) => target instanceof HTMLButtonElement || onEdit()}
    >
      {pathsFromRoot(path).map((step, depth) => (
        <Fragment key={step}>
          {depth > 1 ? <span aria-hidden="true">/</span> : null}
          {step === path ? (
            <b>{crumbOf(nameOf(step))}</b>
          ) : (
            <button type="button" title={escapeInvisible(step)} onClick={() => onGo(step)}>
              {crumbOf(nameOf(step))}
            </button>
          )}
        </Fragment>
      ))}
    </h2>
  );
}

interface PathInputProps {
  readonly path: string;
  readonly onOpen: (text: string) => void;
  readonly onClose: () => void;
}

function PathInput({ path, onOpen, onClose }: PathInputProps) {
  const t = useNodeTexts();
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    input.current?.focus();
    input.current?.select();
  }, []);
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    // Ignore the Enter that ends an IME composition.
    if (event.nativeEvent.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
    event.preventDefault();
    if (event.key === 'Enter') onOpen(event.currentTarget.value);
    document.getElementById('tree')?.focus();
    onClose();
  };
  return (
    <input
      ref={input}
      className={`mono ${css.input}`}
      aria-label={t('path.label')}
      placeholder={t('path.label')}
      defaultValue={path}
      spellCheck={false}
      autoCapitalize="off"
      autoComplete="off"
      enterKeyHint="go"
      onKeyDown={onKeyDown}
      // Stay open while the user copies a path in another window.
      onBlur={() => document.hasFocus() && onClose()}
    />
  );
}
