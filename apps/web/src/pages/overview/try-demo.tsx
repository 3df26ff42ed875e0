import { useNavigate } from '@tanstack/react-router';
import type { Fault, RecipeParticipant } from '@vivarium/contract';
import { createNodeMutation, deleteNodeMutation } from '../../shared/api/tree.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { usePresentDemo } from '../../shared/demo/demo-store.ts';
import { recipeName } from '../../shared/recipes/recipe-name.ts';
import { useKnown } from '../../shared/recipes/use-known.ts';
import { useRecipe } from '../../shared/recipes/use-recipe.ts';
import { useWriteBlock } from '../../shared/stores/write-block.ts';
import { Button } from '../../shared/ui/button.tsx';
import { say } from '../../shared/ui/toast.ts';
import { here } from '../../shared/wire/address.ts';
import { base64OfBytes, bytesOfText } from '../../shared/wire/bytes.ts';
import { useOverviewTexts } from './en.ts';

const DEMO_ROOT = '/demo';
/**
 * Data of the znode that the dashboard adds to the lock's queue. The text identifies that znode after a page reload.
 */
const MARK = 'from the dashboard';

/** Buttons with which the user can acquire the demo's lock and edit the demo's configuration znode. */
export function TryDemo({ onSelect }: { readonly onSelect: (path: string) => void }) {
  const ct = useOverviewTexts();
  const navigate = useNavigate();
  const hasDemo = usePresentDemo() !== null;
  const lock = useKnown('lock', `${DEMO_ROOT}/locks`, hasDemo);
  const config = useKnown('configuration', `${DEMO_ROOT}/config`, hasDemo);
  return (
    <>
      {lock === null ? null : <TakeLock path={lock} onSelect={onSelect} />}
      {config === null ? null : (
        <Button
          title={ct('edit.will', { path: config })}
          onClick={() =>
            void navigate({
              to: '/c/$conn/tree',
              params: { conn: here },
              search: { path: config, pane: 'node' },
            })
          }
        >
          {ct('edit')}
        </Button>
      )}
    </>
  );
}

interface TakeLockProps {
  readonly path: string;
  readonly onSelect: (path: string) => void;
}

/** Button that queues for the demo's lock like any other client, or leaves the queue if already in it. */
function TakeLock({ path, onSelect }: TakeLockProps) {
  const ct = useOverviewTexts();
  const block = useWriteBlock('edit', path);
  const { view } = useRecipe(path, 'lock');
  const create = useSubmit(createNodeMutation);
  const remove = useSubmit(deleteNodeMutation);
  const line = view?.facts.kind === 'lock' ? [...view.facts.holders, ...view.facts.waiters] : [];
  const at = line.findIndex(({ text }) => text === MARK);
  const mine = line[at];
  const onError = ({ code, meaning }: Fault) => say(`${code}: ${meaning}`);
  const take = () =>
    create.submit(
      { path: `${path}/lock-`, data: base64OfBytes(bytesOfText(MARK)), kind: 'ephemeral-sequential' },
      {
        onSuccess: (made) => {
          onSelect(made.path);
          say(ct('take.taken', { name: recipeName(made.path) }));
        },
        onError,
      },
    );
  const leave = (place: RecipeParticipant) =>
    remove.submit(
      { path: place.path, version: 0, czxid: place.token },
      { onSuccess: () => say(ct('take.left')), onError },
    );
  const isDisabled = create.isPending || remove.isPending || block !== null;
  if (mine === undefined)
    return (
      <Button disabled={isDisabled} title={block ?? ct('take.will', { path })} onClick={() => void take()}>
        {ct('take')}
      </Button>
    );
  return (
    <Button
      disabled={isDisabled}
      title={block ?? ct('take.leave', { path: mine.path })}
      onClick={() => void leave(mine)}
    >
      {mine.watches === null ? ct('take.holds') : ct('take.waits', { n: at })}
    </Button>
  );
}
