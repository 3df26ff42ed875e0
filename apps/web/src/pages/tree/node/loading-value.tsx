import { useNodeTexts } from '../en.ts';
import css from './node.module.css';

export function LoadingNote() {
  return <p className="note">{useNodeTexts()('node.loading')}</p>;
}

/** Keeps the frame of the editor in its place while a value loads. It belongs to no znode, and takes no keys. */
export function LoadingEditor() {
  return (
    <div className={css.editor}>
      <div className={css.code}>
        <LoadingNote />
      </div>
      <div className={css.pinned}>
        <div className={css.state} />
      </div>
    </div>
  );
}
