import { Link } from '@tanstack/react-router';
import { History } from 'lucide-react';
import { useFeedTexts } from '../../shared/activity/feed/en.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { buttonClass } from '../../shared/ui/controls/button.tsx';
import type { PastTree } from './tree-before.ts';

export function PastTreeLink({ tree }: { readonly tree: PastTree | null }) {
  const t = useFeedTexts();
  if (tree === null) return null;
  return (
    <Link
      to="/c/$conn/tree"
      params={{ conn: currentEnsemble }}
      search={tree.search}
      className={buttonClass()}
    >
      <History size={14} />
      {t('openTree', { time: formatTime(tree.atMs) })}
    </Link>
  );
}
