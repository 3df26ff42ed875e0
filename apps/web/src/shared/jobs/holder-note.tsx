import { useQuery } from '@tanstack/react-query';
import type { RecipeParticipant, RecipeView } from '@vivarium/contract';
import { shownRecipeQuery } from '../api/recipes.ts';
import { useTranslate } from '../i18n/language.ts';
import { escapeInvisible, parentOf } from '../path.ts';
import { useSessionId } from '../stores/session-ids.ts';
import { Callout } from '../ui/layout/facts.tsx';
import { dialogCss } from '../ui/overlays/dialog.tsx';
import { useJobTexts } from './en.ts';

const NAMES_MAX = 3;

interface Handover {
  readonly kind: 'lock' | 'election';
  readonly holder: RecipeParticipant;
  readonly successors: readonly RecipeParticipant[];
  /** Whether other readers keep the lock. */
  readonly isShared: boolean;
}

/** Returns who takes over when the znode at `path` is deleted; null unless it holds a lock or leads an election. */
function handoverOf({ facts }: RecipeView, path: string): Handover | null {
  if (facts.kind === 'election' && facts.leader?.path === path)
    return {
      kind: 'election',
      holder: facts.leader,
      successors: facts.candidates.slice(0, 1),
      isShared: false,
    };
  if (facts.kind !== 'lock') return null;
  const holder = facts.holders.find((each) => each.path === path);
  const successors = facts.waiters.filter(({ name }) => facts.next.includes(name));
  return holder === undefined
    ? null
    : { kind: 'lock', holder, successors, isShared: facts.holders.length > 1 };
}

/** Says what deleting an ephemeral znode does to its client. For a lock's holder, it also names the successor. */
export function HolderNote({ path }: { readonly path: string }) {
  const t = useJobTexts();
  const tCommon = useTranslate();
  const idOf = useSessionId();
  const { data } = useQuery({ ...shownRecipeQuery(parentOf(path), null, null), staleTime: 0 });
  const handover = data === undefined ? null : handoverOf(data, path);
  if (handover === null) return <p className={dialogCss.note}>{t('delete.ephemeral')}</p>;
  const { kind, holder, successors, isShared } = handover;
  const nameOf = ({ text, name, session }: RecipeParticipant): string => {
    const shown = escapeInvisible(text || name);
    return session === null ? shown : t('holder.session', { name: shown, session: idOf(session) });
  };
  const names = successors.slice(0, NAMES_MAX).map(nameOf);
  const next = [...names, ...(successors.length > NAMES_MAX ? ['…'] : [])].join(tCommon('between.items'));
  return (
    <Callout tone="caution" title={t(`holder.${kind}`, { name: nameOf(holder) })}>
      {isShared ? t('holder.shared') : next === '' ? t('holder.nobody') : t('holder.next', { next })}
      {tCommon('between.sentences')}
      {t('holder.risk')}
    </Callout>
  );
}
