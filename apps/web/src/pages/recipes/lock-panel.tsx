import { type LockFacts, waitersBehindOwnLock } from '@vivarium/contract';
import { recipeName } from '../../shared/recipes/recipe-name.ts';
import type { RecipeTranslate } from './en.ts';
import { Line } from './line.tsx';
import css from './parts.module.css';
import type { RecipeViewProps } from './recipe-view-props.ts';

/** Shows who holds the lock, who waits and who is next. */
export function LockPanel({ facts, moment, hosts, tRecipe }: RecipeViewProps<LockFacts>) {
  const [blocked] = waitersBehindOwnLock(facts);
  return (
    <>
      <p className="note">{nextSentence(facts, tRecipe)}</p>
      {blocked === undefined ? null : (
        <p className={`caution ${css.warning}`} data-testid="own-lock">
          <strong>{tRecipe('ownLock.title')}</strong> {tRecipe('ownLock', { name: recipeName(blocked.name) })}
        </p>
      )}
      {facts.herds.map(({ path, waiters }) => (
        <p key={path} className={`caution ${css.warning}`}>
          <strong>{tRecipe('thunderingHerd.title')}</strong>{' '}
          {tRecipe('thunderingHerd', { n: waiters, name: recipeName(path) })}
          {facts.isReadWrite ? ` ${tRecipe('thunderingHerd.readers')}` : ''}
        </p>
      ))}
      <Line
        kind="lock"
        label={tRecipe('lock.line')}
        rows={[...facts.holders, ...facts.waiters]}
        total={facts.total}
        moment={moment}
        hosts={hosts}
        tRecipe={tRecipe}
      />
    </>
  );
}

export function nextSentence({ holders, next }: LockFacts, tRecipe: RecipeTranslate): string {
  const [holder] = holders;
  if (holder === undefined) return tRecipe('lock.free');
  const names = next.map(recipeName).join(tRecipe('lock.and'));
  const all = holders.map(({ name }) => recipeName(name)).join(tRecipe('lock.and'));
  if (next.length === 0) return tRecipe('lock.alone', { holder: all });
  if (holders.length > 1) return tRecipe('lock.nextOfMany', { next: names });
  return tRecipe('lock.next', { holder: recipeName(holder.name), next: names });
}
