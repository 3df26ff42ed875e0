import { visible } from '../../shared/path.ts';
import type { KafkaTranslate } from './en.ts';
import css from './kafka.module.css';
import { MASKED, type ZnodeText } from './registry-json.ts';

/** Raw content in an unknown format, or a note that the content is masked. */
export function Raw({ text, kt }: { readonly text: ZnodeText; readonly kt: KafkaTranslate }) {
  if (text === MASKED) return <p className="label">{kt('raw.masked')}</p>;
  if (text === '') return <p className="label">{kt('raw.empty')}</p>;
  return (
    <div>
      <p className="label">{kt('raw')}</p>
      <pre className={`mono ${css.raw}`}>{text.split('\n').map(visible).join('\n')}</pre>
    </div>
  );
}
