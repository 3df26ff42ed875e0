import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type {
  AddEnsembleResult,
  EditEnsembleBody,
  ReadConnectionResult,
  SavedConnection,
} from '@vivarium/contract';
import type { KeyboardEvent } from 'react';
import { useEffect, useState } from 'react';
import { isLoginPending, readConnectionQuery, saveEnsembleMutation } from '../../shared/api/ensembles.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { TunnelProblem } from '../../shared/connection/problem-note.tsx';
import { ReachSteps } from '../../shared/connection/reach-steps.tsx';
import { useSavedTexts } from '../../shared/connection/saved-en.ts';
import { useDiagnosisTexts } from '../../shared/connection/use-diagnosis.ts';
import { pageAddress } from '../../shared/http/address.ts';
import { Button, buttonClass, SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { Checkbox } from '../../shared/ui/controls/field.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { useDebounced } from '../../shared/ui/loading/use-debounced.ts';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { Dialog, DialogActions, dialogCss } from '../../shared/ui/overlays/dialog.tsx';
import { useAddTexts } from './add-en.ts';
import css from './add-page.module.css';
import { connectionDraft, dropConnectionDraft, keepConnectionDraft } from './connection-draft.ts';
import { bodyOf, type ConnectionFields, fieldsOf, isComplete } from './connection-fields.ts';
import { KubeFields, useKubeChoices } from './kube-fields.tsx';
import { type FormState, Line, Lines, OptionGroups } from './option-groups.tsx';
import { OtherTreeDialog } from './other-tree-dialog.tsx';
import { PasteSummary } from './paste-summary.tsx';

const PAUSE_MS = 250;
const ROUTES = ['direct', 'ssh', 'kube'] as const;
const TAGS = ['', 'PROD', 'STAGING', 'DEV'];

/** The confirmations that the user has given during one attempt to save. */
type Consent = Pick<EditEnsembleBody, 'trusted' | 'isOtherTreeConfirmed'>;

interface ConnectionFormProps {
  readonly saved?: SavedConnection;
  /** The first text of a new connection's servers. */
  readonly servers?: string;
}

/** Form that adds a connection, or changes `saved`, and then opens the ensemble. */
export function ConnectionForm({ saved, servers = '' }: ConnectionFormProps) {
  const t = useAddTexts();
  const tSaved = useSavedTexts();
  const [typed, type] = useTyped(saved, servers);
  const [keep, setKeep] = useState(saved?.secrets.map(({ kind }) => kind) ?? []);
  const [consent, setConsent] = useState<Consent>({});
  const read = useUnderstood(typed.route === 'kube' ? '' : typed.servers, typed.isTls);
  const fields = { ...typed, isTls: typed.isTls || read?.isTls === true };
  const kube = useKubeChoices(typed);
  const sent = { ...fields, ...kube.chosen };
  const { submit, isPending, data: result, fault, reset } = useSubmit(saveEnsembleMutation);
  const change: FormState['change'] = (changed) => {
    // The failure was that of another address.
    if ('servers' in changed || 'route' in changed || 'ssh' in changed) reset();
    type(changed);
  };
  const form: FormState = { fields, change };
  const save = (agreed: Consent): void => {
    setConsent(agreed);
    void submit(saved === undefined ? bodyOf(sent) : { ...bodyOf(sent), name: saved.name, keep, ...agreed }, {
      onSuccess({ name }) {
        if (name !== null && saved === undefined) dropConnectionDraft();
        if (name !== null) location.assign(pageAddress(`/c/${name}`));
        // The test may have started a new login.
        else if (fields.route === 'kube') kube.refresh();
      },
    });
  };
  const isBusy = isPending || typeof result?.name === 'string';
  return (
    <Pane title={t('how')} className={css.pane}>
      <Form className={css.form} onSubmit={() => save({})}>
        <div>
          <SegmentedControl
            label={t('field.route')}
            value={fields.route}
            onChoose={(route) => form.change({ route })}
            options={ROUTES.map((value) => ({ value, text: t(`route.${value}`) }))}
          />
        </div>
        {fields.route === 'ssh' ? (
          <div className={css.pair}>
            <Line form={form} field="ssh" placeholder="ada@jump.example.com" />
            <p className="soft">{t('note.ssh')}</p>
          </div>
        ) : null}
        {fields.route === 'kube' ? (
          <KubeFields form={form} choices={kube} />
        ) : (
          <>
            <Lines
              form={form}
              field="servers"
              placeholder="zk1.example.com:2181"
              autoFocus
              onKeyDown={submitOnEnter}
            />
            <div aria-live="polite">
              {read === undefined ? <p className="soft">{t('formats')}</p> : <PasteSummary read={read} />}
            </div>
          </>
        )}
        <div className={css.pair}>
          <Line form={form} field="title" maxLength={80} />
          <div className={`field ${css.tag}`}>
            <span className="label">{t('field.tag')}</span>
            <SegmentedControl
              label={t('field.tag')}
              value={fields.tag}
              onChoose={(tag) => form.change({ tag })}
              options={TAGS.map((value) => ({ value, text: value === '' ? t('noTag') : value }))}
            />
          </div>
        </div>
        {saved?.secrets.map(({ kind, user }) => (
          <Checkbox
            key={kind}
            className="check"
            checked={keep.includes(kind)}
            onCheck={(isOn) => setKeep(isOn ? [...keep, kind] : keep.filter((each) => each !== kind))}
          >
            {t(`keep.${kind}`, { user })}
          </Checkbox>
        ))}
        <OptionGroups form={form} />
        <p className="soft">{saved === undefined ? t('kept') : tSaved('reconnects')}</p>
        <div className="row">
          <Button type="submit" variant="primary" disabled={isBusy || !isComplete(sent)}>
            {isBusy ? t('testing') : t(saved === undefined ? 'add' : 'save')}
          </Button>
          {saved === undefined ? null : (
            <Link to="/add" className={buttonClass()}>
              {t('cancel')}
            </Link>
          )}
        </div>
      </Form>
      {fault === null ? null : (
        <div ref={reveal} className={css.form}>
          {fault.code === 'BAD_REQUEST' && read?.connect === null ? (
            <p role="alert">{t('unreadable')}</p>
          ) : (
            <FaultNote fault={fault} />
          )}
        </div>
      )}
      {result?.name === null ? (
        <NotSaved result={result} onAgree={(more) => save({ ...consent, ...more })} onCancel={reset} />
      ) : null}
    </Pane>
  );
}

/** Holds the form's values. Those of a new connection come back after a visit to another page. */
function useTyped(
  saved: SavedConnection | undefined,
  servers: string,
): [ConnectionFields, FormState['change']] {
  const isNew = saved === undefined;
  const [typed, setTyped] = useState(() => ({
    ...fieldsOf(saved ?? { connect: servers }),
    ...(isNew && servers === '' && connectionDraft()),
  }));
  useEffect(() => {
    if (isNew) keepConnectionDraft(typed);
  }, [isNew, typed]);
  return [typed, (changed) => setTyped((before) => ({ ...before, ...changed }))];
}

/** Scrolls to the result of a test, which is below the fold in a short window. */
function reveal(result: HTMLElement | null): void {
  result?.scrollIntoView({ block: 'nearest' });
}

/** Returns what the server reads in the text, shortly after the last key press. */
function useUnderstood(text: string, isTls: boolean): ReadConnectionResult | undefined {
  const servers = useDebounced(text, PAUSE_MS);
  const { data } = useQuery({
    ...readConnectionQuery({ servers, isTls }),
    placeholderData: keepPreviousData,
  });
  return servers.trim() === '' ? undefined : data;
}

interface NotSavedProps {
  readonly result: AddEnsembleResult;
  readonly onAgree: (consent: Consent) => void;
  readonly onCancel: () => void;
}

/** Says why nothing was saved, or asks before the edit sends the saved login elsewhere or leaves the backups' tree. */
function NotSaved({ result: { hosts, refusal }, onAgree, onCancel }: NotSavedProps) {
  const t = useAddTexts();
  const { mistakes } = useDiagnosisTexts();
  if (refusal?.kind === 'otherTree')
    return (
      <OtherTreeDialog
        backups={refusal.backups}
        onSave={() => onAgree({ isOtherTreeConfirmed: true })}
        onCancel={onCancel}
      />
    );
  if (refusal?.kind === 'untrusted')
    return (
      <Dialog title={t('trust.title')} onClose={onCancel}>
        <p className={dialogCss.note}>{t('trust.note', { addresses: refusal.addresses.join(', ') })}</p>
        <DialogActions onCancel={onCancel}>
          <Button variant="danger" onClick={() => onAgree({ trusted: refusal.addresses })}>
            {t('trust.send')}
          </Button>
        </DialogActions>
      </Dialog>
    );
  return (
    <div ref={reveal} className={css.form}>
      <p role="alert">
        {refusal === undefined ? t('notSaved.failed') : null}
        {refusal?.kind === 'foreign'
          ? t('notSaved.foreign', { addresses: refusal.addresses.join(', ') })
          : null}
        {refusal?.kind === 'mistake'
          ? t('notSaved.mistake', {
              text: refusal.mistake === undefined ? refusal.text : mistakes[refusal.mistake]('form'),
            })
          : null}
        {refusal?.kind === 'tunnel' ? (
          <>
            {t('notSaved.tunnel')}{' '}
            {isLoginPending(refusal.reason) ? t('notSaved.login') : <TunnelProblem {...refusal} />}
          </>
        ) : null}
      </p>
      {hosts.map(({ host, steps }) => (
        <section key={host} aria-label={host} data-testid="reach-host">
          <span className="mono">{host}</span>
          <ReachSteps host={host} steps={steps} place="form" />
        </section>
      ))}
    </div>
  );
}

/** Enter after one line connects. With Shift, or in a text of several lines such as a zoo.cfg, it adds a line. */
function submitOnEnter(event: KeyboardEvent<HTMLTextAreaElement>): void {
  const { form, value } = event.currentTarget;
  if (event.key !== 'Enter' || event.shiftKey || event.nativeEvent.isComposing || value.trim().includes('\n'))
    return;
  event.preventDefault();
  form?.querySelector<HTMLButtonElement>('button[type=submit]')?.click();
}
