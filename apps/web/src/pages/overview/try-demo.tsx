import { useNavigate } from '@tanstack/react-router';
import { type DemoView, type Fault, hasDemoClientStarted, type RecipeParticipant } from '@vivarium/contract';
import { createNodeMutation, deleteNodeMutation } from '../../shared/api/tree.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { demo, useSwitchDemo } from '../../shared/demo/demo-store.ts';
import { useDemoTexts } from '../../shared/demo/en.ts';
import { useStoppable } from '../../shared/demo/try-processes.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { base64OfBytes, bytesOfText } from '../../shared/http/bytes.ts';
import { recipeName } from '../../shared/recipes/recipe-name.ts';
import { useRecipe } from '../../shared/recipes/use-recipe.ts';
import { useStore } from '../../shared/store.ts';
import { useWriteDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { focusAfter } from '../../shared/ui/keyboard/navigation-focus.ts';
import { showDoneToast, showToast } from '../../shared/ui/overlays/toast.ts';
import { useOverviewTexts } from './en.ts';

const DEMO_ROOT = '/demo';
const LOCK = `${DEMO_ROOT}/locks/orders`;
/** The demo's clients watch this znode, but never change it. */
const CONFIG = `${DEMO_ROOT}/config/app.json`;
/** Data of the znode that the dashboard adds to the lock's queue. It names the participant, also after a page reload. */
const MARK = 'Vivarium';

/** Buttons with which the user can acquire the demo's lock, edit its configuration and stop one of its Solr nodes. */
export function TryDemo({ onSelect }: { readonly onSelect: (path: string) => void }) {
  const t = useOverviewTexts();
  const navigate = useNavigate();
  const hasLock = useHasActed('locks');
  const hasConfig = useHasActed('configuration');
  return (
    <>
      {hasLock ? <TakeLock onSelect={onSelect} /> : null}
      {hasConfig ? (
        <Button
          title={t('edit.will', { path: CONFIG })}
          onClick={() =>
            void focusAfter(
              navigate({
                to: '/c/$conn/tree',
                params: { conn: currentEnsemble },
                search: { path: CONFIG, pane: 'node' },
              }),
            )
          }
        >
          {t('edit')}
        </Button>
      ) : null}
      <StopNode />
    </>
  );
}

/** Whether a part of the demo runs, and all its clients have created their znodes. */
function useHasActed(actor: DemoView['actors'][number]['id']): boolean {
  return useStore(demo, ({ view }) => {
    const running = view?.actors.find(({ id }) => id === actor)?.clients.filter(({ isOn }) => isOn) ?? [];
    return running.length > 0 && running.every(hasDemoClientStarted);
  });
}

/** Button that stops or starts the first node of the demo's Solr, and opens the page that shows the effect. */
function StopNode() {
  const t = useDemoTexts();
  const navigate = useNavigate();
  const switchDemo = useSwitchDemo();
  const actor = useStoppable(DEMO_ROOT);
  const node = actor?.clients[0];
  if (actor === null || node === undefined || actor.state === 'off') return null;
  const toggle = async () => {
    if (!(await switchDemo({ actor: actor.id, client: node.id, isOn: !node.isOn }))) return;
    const app = `solr:${actor.roots[0]}`;
    await navigate({ to: '/c/$conn/applications', params: { conn: currentEnsemble }, search: { app } });
  };
  const effect = node.isOn ? t('try.will', { client: node.id }) : t('try.returns', { n: actor.minutes });
  return (
    <Button
      disabled={actor.isPaused}
      title={actor.isPaused ? t('try.paused') : effect}
      onClick={() => void toggle()}
    >
      {t(node.isOn ? 'try.stopOne' : 'try.startOne')}
    </Button>
  );
}

/** Button that queues for the demo's lock like any other client, or leaves the queue if already in it. */
function TakeLock({ onSelect }: { readonly onSelect: (path: string) => void }) {
  const t = useOverviewTexts();
  const disabledReason = useWriteDisabledReason('edit', LOCK);
  const { view } = useRecipe(LOCK, 'lock');
  const create = useSubmit(createNodeMutation);
  const remove = useSubmit(deleteNodeMutation);
  const line = view?.facts.kind === 'lock' ? [...view.facts.holders, ...view.facts.waiters] : [];
  const index = line.findIndex(({ text }) => text === MARK);
  const mine = line[index];
  const onError = ({ code, meaning }: Fault) => showToast(`${code}: ${meaning}`);
  const take = () =>
    create.submit(
      { path: `${LOCK}/lock-`, data: base64OfBytes(bytesOfText(MARK)), kind: 'ephemeral-sequential' },
      {
        onSuccess: (made) => {
          onSelect(made.path);
          showDoneToast(t('take.taken', { name: recipeName(made.path) }));
        },
        onError,
      },
    );
  const leave = (place: RecipeParticipant) =>
    remove.submit(
      { path: place.path, version: 0, czxid: place.token },
      {
        onSuccess: () => {
          onSelect(LOCK);
          showDoneToast(t('take.left'));
        },
        onError,
      },
    );
  const isDisabled = create.isPending || remove.isPending || disabledReason !== null;
  if (mine === undefined)
    return (
      <Button
        disabled={isDisabled}
        title={disabledReason ?? t('take.will', { path: LOCK })}
        onClick={() => void take()}
      >
        {t('take')}
      </Button>
    );
  return (
    <Button
      disabled={isDisabled}
      title={disabledReason ?? t('take.leave', { path: mine.path })}
      onClick={() => void leave(mine)}
    >
      {mine.watches === null ? t('take.holds') : t('take.waits', { n: index })}
    </Button>
  );
}
