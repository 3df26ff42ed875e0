import type { LockFacts } from '@vivarium/contract';
import { TriangleAlert } from 'lucide-react';
import { recipeName } from '../../shared/recipes/recipe-name.ts';
import type { RecipeTranslate } from './en.ts';
import { Line } from './line.tsx';
import css from './parts.module.css';
import type { RecipeViewProps } from './recipe-view-props.ts';

/** Shows who holds the lock, who waits and who is next. */
export function LockPart({ facts, moment, hosts, rt }: RecipeViewProps<LockFacts>) {
  return (
    <>
      <p className={`caption ${css.fact}`}>{nextSentence(facts, rt)}</p>
      {facts.herds.map(({ path, waiters }) => (
        <p key={path} className={css.warning}>
          <TriangleAlert size={16} />
          <span>
            <strong>{rt('thunderingHerd.title')}</strong>{' '}
            {rt('thunderingHerd', { n: waiters, name: recipeName(path) })}
            {facts.isReadWrite ? ` ${rt('thunderingHerd.readers')}` : ''}
          </span>
        </p>
      ))}
      <Line
        kind="lock"
        label={rt('lock.line')}
        rows={[...facts.holders, ...facts.waiters]}
        total={facts.total}
        moment={moment}
        hosts={hosts}
        rt={rt}
      />
    </>
  );
}

export function nextSentence({ holders, next }: LockFacts, rt: RecipeTranslate): string {
  const [holder] = holders;
  if (holder === undefined) return rt('lock.free');
  const names = next.map(recipeName).join(rt('lock.and'));
  const all = holders.map(({ name }) => recipeName(name)).join(rt('lock.and'));
  if (next.length === 0) return rt('lock.alone', { holder: all });
  if (holders.length > 1) return rt('lock.nextOfMany', { next: names });
  return rt('lock.next', { holder: recipeName(holder.name), next: names });
}
