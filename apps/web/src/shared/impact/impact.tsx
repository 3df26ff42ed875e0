import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useDeferredValue } from 'react';
import { meaningQuery } from '../api/application-page.ts';
import { Copyable, useLocalText } from '../health/finding-parts.tsx';
import { currentEnsemble } from '../http/address.ts';
import { escapeInvisible } from '../path.ts';
import { Callout } from '../ui/layout/facts.tsx';
import { usePastMoment } from '../url/past-moment.ts';
import { useImpactTexts } from './en.ts';
import css from './impact.module.css';
import type { ApplicationImpact, ImpactCheck } from './use-impact.ts';

/** Further effects are only counted, so that the dialog's buttons stay in reach. */
const EFFECTS_MAX = 3;

/** One line that says what a znode is to the application that owns it. */
export function MeaningLine({ path }: { readonly path: string }) {
  const t = useImpactTexts();
  const local = useLocalText();
  // The znode itself is requested and drawn first.
  const askedPath = useDeferredValue(path);
  const { data, isPlaceholderData } = useQuery({
    ...meaningQuery(askedPath, usePastMoment()?.at ?? null),
    // The last line keeps its room, so that the tabs below it do not jump at each step through the tree.
    placeholderData: keepPreviousData,
  });
  const own = data?.own ?? null;
  if (own === null) return null;
  return (
    <p
      className={`soft ${css.line}`}
      data-testid="meaning"
      data-stale={isPlaceholderData || askedPath !== path}
    >
      {local(own.text)}{' '}
      {own.id === null ? null : (
        <Link to="/c/$conn/applications" params={{ conn: currentEnsemble }} search={{ app: own.id }}>
          {t('open', { name: local(own.name) })}
        </Link>
      )}
    </p>
  );
}

interface ImpactNoteProps {
  readonly check: Omit<ImpactCheck, 'confirmations'>;
}

/** Says what the applications would do after a change, and names their own commands. */
export function ImpactNote({ check: { effects, isPending, hasFailed } }: ImpactNoteProps) {
  const t = useImpactTexts();
  const local = useLocalText();
  const others = effects.slice(EFFECTS_MAX);
  const roots = others.flatMap(({ meaning, below }) =>
    below === null ? [] : `${local(meaning.name)} (${escapeInvisible(below)})`,
  );
  if (effects.length === 0 && !isPending && !hasFailed) return null;
  return (
    <div className={`column ${css.note}`} data-testid="meaning-note">
      {hasFailed ? (
        <Callout tone="caution" title={t('failed')}>
          {t('failed.why')}
        </Callout>
      ) : null}
      {effects.slice(0, EFFECTS_MAX).map((each) => (
        <EffectNote key={JSON.stringify(each)} {...each} />
      ))}
      {others.length === 0 ? null : <p>{t('more', { n: others.length, names: roots.join(', ') })}</p>}
      {isPending ? <p className="soft">{t('pending')}</p> : null}
    </div>
  );
}

function EffectNote({ meaning, effect, isDelete, below }: ApplicationImpact) {
  const { text, name, command, ifDeleted } = meaning;
  const t = useImpactTexts();
  const local = useLocalText();
  const isHarmful = effect.risk === 'harmful';
  const title =
    below === null ? local(text) : t('below', { name: local(name), root: escapeInvisible(below) });
  return (
    <div className="field" data-risk={effect.risk}>
      <Callout tone={isHarmful ? 'caution' : 'plain'} title={title}>
        {t(isDelete ? 'ifDeleted' : 'ifChanged', { effect: local(effect.text) })}
        {effect.risk === 'safe' && ifDeleted.risk === 'safe' ? ` ${t('safe')}` : null}
      </Callout>
      {command === null || !isDelete ? null : (
        <>
          <p>{t('command', { name: local(name) })}</p>
          <Copyable text={command} />
        </>
      )}
    </div>
  );
}
