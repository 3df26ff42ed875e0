import type { JobItem } from '@vivarium/contract';
import { bytesOfBase64 } from '../../../shared/http/bytes.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { useNode } from '../../../shared/stores/use-node.ts';
import { ZnodeName } from '../../../shared/ui/text/name.tsx';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';

const SHOWN_CHARS = 80;

/** Shows the names and values of some znodes that a rule deletes. */
export function CleanupSamples({ samples }: { readonly samples: readonly JobItem[] }) {
  const t = useChildrenTexts();
  return (
    <ul className={css.samples} data-testid="cleanup-samples">
      {samples.map(({ path, bytes }) => (
        <li key={path} className="row">
          <span className="mono">
            <ZnodeName of={path} />
          </span>
          {bytes === 0 ? <span className="soft">{t('value.empty')}</span> : <Value path={path} />}
        </li>
      ))}
    </ul>
  );
}

/** Reads the value as the tree does, so that masks apply and the stored preview holds no data. */
function Value({ path }: { readonly path: string }) {
  const t = useChildrenTexts();
  const { data: node, isError } = useNode(path);
  if (node === undefined) return <span className="soft">{isError ? t('unknown') : '…'}</span>;
  if (node.isMasked === true) return <span className="soft">{t('value.masked')}</span>;
  const text = new TextDecoder().decode(bytesOfBase64(node.data)).replace(/\s+/g, ' ');
  if (/[\p{Cc}\uFFFD]/u.test(text)) return <span className="soft">{t('value.binary')}</span>;
  const shown = text.length > SHOWN_CHARS ? `${text.slice(0, SHOWN_CHARS)}…` : text;
  return <span className="mono soft">{escapeInvisible(shown)}</span>;
}
