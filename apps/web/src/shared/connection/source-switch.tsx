import { switchEnsembleMutation } from '../api/ensembles.ts';
import { useSubmit } from '../api/use-submit.ts';
import { Button } from '../ui/controls/button.tsx';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { useSavedTexts } from './saved-en.ts';
import { useCurrentSavedConnection } from './use-saved.ts';

interface SourceSwitchProps {
  readonly source: 'probe' | 'tap';
  /** Whether the source is turned off, rather than working or failing. Default: true. */
  readonly isOff?: boolean;
}

/** Turns the probe or the tap on and off. If the user cannot change the connection here, says where it is set. */
export function SourceSwitch({ source, isOff = true }: SourceSwitchProps) {
  const t = useSavedTexts();
  const saved = useCurrentSavedConnection();
  const { submit, isPending, fault } = useSubmit(switchEnsembleMutation);
  if (saved === undefined) return null;
  if (saved === null)
    return isOff ? (
      <>
        <p>{t('byFlag', { source })}</p>
        <p className="label">{t(`cost.${source}`)}</p>
      </>
    ) : null;
  if (source === 'tap' && saved.connect.includes('/')) return <p>{t('noTapInChroot')}</p>;
  const isOn = saved.options[source] === true;
  // The server restarts this ensemble's dashboard, with other capabilities.
  const toggle = () =>
    submit({ name: saved.name, part: source, isOn: !isOn }, { onSuccess: () => location.reload() });
  return (
    <div className="row">
      {isOn ? null : (
        <p>
          {t(`cost.${source}`)} <span className="soft">{t('reconnects')}</span>
        </p>
      )}
      <Button disabled={isPending} title={t('reconnects')} onClick={() => void toggle()}>
        {t(isOn ? `off.${source}` : `on.${source}`)}
      </Button>
      <FaultNote fault={fault} />
    </div>
  );
}
