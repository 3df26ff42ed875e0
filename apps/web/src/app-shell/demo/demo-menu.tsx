import type { DemoActorView, DemoView } from '@vivarium/contract';
import { Trash2 } from 'lucide-react';
import { useState } from 'react';
import { factSentence } from '../../pages/recipes/fact-sentence.ts';
import { useRemoveDemo, useStartDemo, useSwitchDemo } from '../../shared/demo/demo-store.ts';
import { type DemoTranslate, useDemoTexts } from '../../shared/demo/en.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { IntentButton } from '../../shared/ui/controls/intent-button.tsx';
import { ZnodeLink } from '../../shared/ui/links/znode-link.tsx';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/overlays/dialog.tsx';
import { showToast } from '../../shared/ui/overlays/toast.ts';
import css from './demo-menu.module.css';

export interface DemoMenuProps {
  readonly view: DemoView;
  readonly onClose: () => void;
}

/** Lists a switch for each demo client and a button that removes the demo with all its data. */
export function DemoMenu({ view, onClose }: DemoMenuProps) {
  const t = useDemoTexts();
  const startDemo = useStartDemo();
  const [isAsking, setAsking] = useState(false);
  const isIdle = view.actors.every(({ state }) => state === 'off');
  const rate = t('rate', { n: view.writesPerSecond.toFixed(1), max: view.writesPerSecondMax });
  return (
    <div className={css.menu}>
      <p>
        <strong>{t('menu')}</strong>{' '}
        <span className="label">{isIdle ? t('idle') : view.isPaused ? t('paused') : rate}</span>
      </p>
      <p className="label">{t('about')}</p>
      <ul>
        {view.actors.map((actor) => (
          <Actor key={actor.id} actor={actor} tDemo={t} onLeave={onClose} />
        ))}
      </ul>
      <div className={css.foot}>
        {isIdle ? <Button onClick={() => void startDemo()}>{t('start')}</Button> : null}
        <Button variant="danger" onClick={() => setAsking(true)}>
          <Trash2 size={14} />
          {t('remove')}
        </Button>
      </div>
      {isAsking ? <Remove view={view} tDemo={t} onClose={() => setAsking(false)} onDone={onClose} /> : null}
    </div>
  );
}

interface ActorProps {
  readonly actor: DemoActorView;
  readonly tDemo: DemoTranslate;
  readonly onLeave: () => void;
}

function Actor({ actor, tDemo, onLeave }: ActorProps) {
  const { id, state, roots, clients, isSimulated, trouble, takenRoot } = actor;
  const name = tDemo(`actor.${id}`);
  const isOn = clients.some((client) => client.isOn);
  const switchDemo = useSwitchDemo();
  const switchClient = (client: string | null, on: boolean) =>
    void switchDemo({ actor: id, client, isOn: on });
  return (
    <li className={css.actor}>
      <Switch
        isOn={isOn}
        isDisabled={state === 'removing'}
        label={tDemo('switchAll', { actor: name })}
        onSwitch={() => switchClient(null, !isOn)}
      />
      <span className={css.name}>{name}</span>
      <span className={css.roots}>
        {roots.map((root) => (
          <ZnodeLink key={root} path={root} className="mono" onClick={onLeave}>
            {escapeInvisible(root)}
          </ZnodeLink>
        ))}
      </span>
      <span className={`label ${css.says}`}>
        {state === 'removing' ? tDemo('removing') : null}
        {takenRoot !== null
          ? tDemo('taken', { path: escapeInvisible(takenRoot) })
          : trouble !== null
            ? tDemo('trouble')
            : null}
        {isSimulated ? tDemo('simulated') : null}
      </span>
      <details className={css.clients}>
        <summary className="label">
          {tDemo('clients')} {clients.filter((client) => client.isOn).length}/{clients.length}
        </summary>
        <ul>
          {clients.map((client) => (
            <li key={client.id} className={css.client}>
              <Switch
                isOn={client.isOn}
                isDisabled={state === 'removing'}
                label={tDemo('switchOne', { client: client.id })}
                onSwitch={() => switchClient(client.id, !client.isOn)}
              />
              <span className={css.last}>
                {client.lastFact === null ? client.id : factSentence(client.lastFact, tDemo)}
              </span>
            </li>
          ))}
        </ul>
      </details>
    </li>
  );
}

interface SwitchProps {
  readonly isOn: boolean;
  readonly isDisabled: boolean;
  readonly label: string;
  readonly onSwitch: () => void;
}

function Switch({ isOn, isDisabled, label, onSwitch }: SwitchProps) {
  return (
    <button
      type="button"
      role="switch"
      aria-checked={isOn}
      aria-label={label}
      title={label}
      disabled={isDisabled}
      className={css.switch}
      onClick={onSwitch}
    >
      <span className={css.knob} />
    </button>
  );
}

interface RemoveProps {
  readonly view: DemoView;
  readonly tDemo: DemoTranslate;
  readonly onClose: () => void;
  readonly onDone: () => void;
}

function Remove({ view, tDemo, onClose, onDone }: RemoveProps) {
  const t = useTranslate();
  const removeDemo = useRemoveDemo();
  const remove = async () => {
    onClose();
    if (!(await removeDemo())) return;
    showToast(tDemo('remove.begun'));
    onDone();
  };
  return (
    <Dialog title={tDemo('remove.title')} danger onClose={onClose}>
      <p>{tDemo('remove.what')}</p>
      <ul className={`mono ${dialogCss.op}`}>
        {view.actors.flatMap(({ roots }) => roots.map((root) => <li key={root}>{escapeInvisible(root)}</li>))}
      </ul>
      <p className={dialogCss.note}>
        {tDemo('remove.other')}
        {t('between.sentences')}
        {tDemo('remove.again')}
      </p>
      <DialogActions onCancel={onClose}>
        <IntentButton onClick={() => void remove()}>{tDemo('remove.submit')}</IntentButton>
      </DialogActions>
    </Dialog>
  );
}
