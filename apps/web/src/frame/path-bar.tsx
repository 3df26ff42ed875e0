import { Copy, Pencil } from 'lucide-react';
import { Fragment, type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { useTranslate } from '../shared/i18n/language.ts';
import { lineageOf, nameOf, visible } from '../shared/path.ts';
import { copyText } from '../shared/ui/copy.ts';
import { say } from '../shared/ui/toast.ts';
import { useSize } from '../shared/ui/use-size.ts';
import { usePlace } from '../shared/url/use-place.ts';
import { lastSteps } from './crumbs.ts';
import css from './top-bar.module.css';

/** Width of the path bar that is reserved for its two buttons and for the marker of omitted ancestors, px. */
const BESIDE_PX = 84;

/**
 * Breadcrumbs for the selected znode; leading segments are dropped if space is short. The pencil button opens a text
 * field for pasting another path.
 */
export function PathBar() {
  const t = useTranslate();
  const { path, go } = usePlace();
  const [isEditing, setEditing] = useState(false);
  const [box, { width }] = useSize<HTMLDivElement>({ width: 240, height: 0 });
  if (isEditing) {
    return (
      <div ref={box} className={css.path}>
        <PathInput
          path={path}
          onDone={(next) => {
            setEditing(false);
            if (next !== null) void go({ path: next });
          }}
        />
      </div>
    );
  }
  const lineage = lineageOf(path);
  const steps = lastSteps(lineage, width - BESIDE_PX);
  const hidden = lineage.at(-steps.length - 1);
  return (
    <div ref={box} className={css.path}>
      <div className={`mono ${css.crumbs}`}>
        {hidden === undefined ? null : (
          <button
            type="button"
            className={css.crumb}
            title={hidden}
            onClick={() => void go({ path: hidden })}
          >
            …
          </button>
        )}
        {steps.map((step, index) => (
          <Fragment key={step}>
            {hidden !== undefined || index > 1 ? (
              <span className={css.slash} aria-hidden="true">
                /
              </span>
            ) : null}
            <button type="button" className={css.crumb} title={step} onClick={() => void go({ path: step })}>
              {visible(nameOf(step))}
            </button>
          </Fragment>
        ))}
      </div>
      <button
        type="button"
        className={css.edit}
        aria-label={t('path.label')}
        title={t('path.label')}
        onClick={() => setEditing(true)}
      >
        <Pencil size={14} strokeWidth={1.75} aria-hidden="true" />
      </button>
      <button
        type="button"
        className={css.edit}
        aria-label={t('path.copy')}
        title={t('path.copy')}
        onClick={async () => say(t((await copyText(path)) ? 'path.copied' : 'path.copyFailed'))}
      >
        <Copy size={14} strokeWidth={1.75} aria-hidden="true" />
      </button>
    </div>
  );
}

function PathInput({ path, onDone }: { path: string; onDone: (next: string | null) => void }) {
  const t = useTranslate();
  const [text, setText] = useState(path);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current?.select(), []);
  const onKeyDown = (event: KeyboardEvent) => {
    // Ignore the Enter that ends an IME composition.
    if (event.nativeEvent.isComposing) return;
    if (event.key === 'Enter') onDone(text.startsWith('/') ? trimmed(text) : null);
    if (event.key === 'Escape') onDone(null);
  };
  return (
    <input
      ref={input}
      className={`mono ${css.input}`}
      aria-label={t('path.label')}
      value={text}
      spellCheck={false}
      autoCapitalize="off"
      autoComplete="off"
      onChange={(event) => setText(event.target.value)}
      onKeyDown={onKeyDown}
      onBlur={() => onDone(null)}
    />
  );
}

/** Removes the line break or trailing slash that pasted paths often have. */
function trimmed(text: string): string {
  const path = text.replace(/[\r\n]+$/, '');
  return path.length > 1 && path.endsWith('/') ? path.slice(0, -1) : path;
}
