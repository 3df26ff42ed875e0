import { Link } from '@tanstack/react-router';
import { ChevronDown, ChevronRight } from 'lucide-react';
import { memo, useEffect, useState, useSyncExternalStore } from 'react';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { useTranslate, withWords } from '../../../shared/i18n/language.ts';
import { escapeInvisible, parentOf, shortPath } from '../../../shared/path.ts';
import { useStore } from '../../../shared/store.ts';
import { storedChoice } from '../../../shared/stores/stored-choice.ts';
import { useNode } from '../../../shared/stores/use-node.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import { LazyBoundary } from '../../../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../../../shared/ui/loading/lazy-component.tsx';
import { BROWSING_MS } from '../../../shared/ui/loading/use-debounced.ts';
import { useIsPainted } from '../../../shared/ui/loading/use-is-painted.ts';
import { useNodeTexts } from '../en.ts';
import css from './tree-events.module.css';

const FolderFeed = lazyComponent(
  async () => (await withWords(import('../../../shared/activity/feed/folder-feed.tsx'))).FolderFeed,
);
const chosen = storedChoice('vivarium.treeEvents', ['bySize', 'open', 'closed']);
const roomy = matchMedia('(min-height: 800px) and (min-width: 701px)');

function onRoomy(listener: () => void): () => void {
  roomy.addEventListener('change', listener);
  return () => roomy.removeEventListener('change', listener);
}

/** Recent changes in the folder of the open znode. They follow it once its value is painted, or is slow to arrive. */
export function TreeEvents({ path }: { readonly path: string }) {
  const { data: node, isPending } = useNode(path);
  const wanted = node?.stat.numChildren ? path : parentOf(path);
  const isPainted = useIsPainted(isPending ? undefined : path);
  const [folder, setFolder] = useState(wanted);
  if (folder !== wanted && isPainted) setFolder(wanted);
  useEffect(() => {
    const timer = setTimeout(() => setFolder(wanted), BROWSING_MS);
    return () => clearTimeout(timer);
  }, [wanted]);
  return <FolderEvents folder={folder} />;
}

/** Recent changes at and below `folder`. Collapsed to one line on low screens and phones, until the user chooses. */
const FolderEvents = memo(function FolderEvents({ folder }: { readonly folder: string }) {
  const t = useTranslate();
  const tNode = useNodeTexts();
  const choice = useStore(chosen, (state) => state);
  const isRoomy = useSyncExternalStore(onRoomy, () => roomy.matches);
  const isOpen = choice === 'bySize' ? isRoomy : choice === 'open';
  const head = (
    <header className={css.head}>
      <h2>
        <Button variant="quiet" aria-expanded={isOpen} onClick={() => chosen.set(isOpen ? 'closed' : 'open')}>
          {isOpen ? <ChevronDown size={14} /> : <ChevronRight size={14} />}
          {t('events.title')}
        </Button>
      </h2>
      <span className="label cut" title={escapeInvisible(folder)}>
        {tNode('events.under', { path: shortPath(escapeInvisible(folder), 60) })}
      </span>
      {isOpen ? (
        <Link
          to="/c/$conn/activity"
          params={{ conn: currentEnsemble }}
          search={folder === '/' ? {} : { path: folder }}
        >
          {tNode('events.more')}
        </Link>
      ) : null}
    </header>
  );
  return (
    <Pane title={t('events.title')} head={head}>
      {isOpen ? (
        <div className={css.list}>
          <LazyBoundary fallback={null}>
            <FolderFeed key={folder} folder={folder} label={t('events.title')} />
          </LazyBoundary>
        </div>
      ) : null}
    </Pane>
  );
});
