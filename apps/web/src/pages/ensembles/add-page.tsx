import { keepPreviousData, useQuery } from '@tanstack/react-query';
import type { AddEnsembleResult, ReadConnectionResult } from '@vivarium/contract';
import { type FormEvent, useEffect, useState } from 'react';
import { addEnsembleMutation, readConnectionQuery } from '../../shared/api/ensembles.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { ReachSteps } from '../../shared/connection/reach-steps.tsx';
import { useEnsembles } from '../../shared/ensembles/use-ensembles.ts';
import { Button, Choice } from '../../shared/ui/button.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { Field } from '../../shared/ui/field.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Pane, Panes } from '../../shared/ui/pane.tsx';
import { pageAddress } from '../../shared/wire/address.ts';
import { useAddTexts } from './add-en.ts';
import css from './add-page.module.css';
import { AddedList } from './added-list.tsx';
import { Understood } from './understood.tsx';

const PAUSE_MS = 250;
const TAGS = ['', 'PROD', 'STAGING', 'DEV'] as const;

/** Page for adding and removing ensembles. Before an ensemble is added, the connection to each server is tested. */
export function AddPage() {
  const at = useAddTexts();
  const { data } = useEnsembles();
  usePageTitle(at('title'));
  return (
    <Panes>
      <h1 className={css.heading}>{at('title')}</h1>
      {data?.canAdd === false ? <p className={css.note}>{at('fromFile')}</p> : <AddForm />}
      <AddedList ensembles={(data?.ensembles ?? []).filter(({ isAdded }) => isAdded)} />
    </Panes>
  );
}

/** Returns what the server reads in the text, shortly after the last key press. */
function useUnderstood(text: string, isTls: boolean): ReadConnectionResult | undefined {
  const [servers, setServers] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setServers(text), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  const { data } = useQuery({
    ...readConnectionQuery({ servers, isTls }),
    placeholderData: keepPreviousData,
  });
  return servers.trim() === '' ? undefined : data;
}

function AddForm() {
  const at = useAddTexts();
  const [servers, setServers] = useState('');
  const [title, setTitle] = useState('');
  const [tag, setTag] = useState<(typeof TAGS)[number]>('');
  const [login, setLogin] = useState<Login>({ scheme: 'digest', user: '', password: '' });
  const { scheme, user, password } = login;
  const [wantsTls, setTls] = useState(false);
  const read = useUnderstood(servers, wantsTls);
  const isTls = wantsTls || read?.isTls === true;
  const [ca, setCa] = useState('');
  const [own, setOwn] = useState('');
  const { submit, isPending, data: result, fault } = useSubmit(addEnsembleMutation);
  const isAdded = result !== undefined && result.name !== null;
  const add = (event: FormEvent): void => {
    event.preventDefault();
    void submit(
      {
        servers,
        title,
        tag: tag === '' ? null : tag,
        login: user === '' || scheme === 'sasl' ? null : `${user}:${password}`,
        ...(user !== '' && scheme === 'sasl' ? { sasl: { username: user, password } } : {}),
        tls: isTls ? { ca, own } : null,
      },
      { onSuccess: ({ name }) => name !== null && location.assign(pageAddress('/')) },
    );
  };
  return (
    <Pane title={at('how')} className={css.pane}>
      <form className={css.form} onSubmit={add}>
        <label>
          <span className="label">{at('servers')}</span>
          <textarea
            className="mono"
            rows={4}
            required
            spellCheck={false}
            placeholder="zk1.example.com:2181,zk2.example.com:2181,zk3.example.com:2181"
            value={servers}
            onChange={(event) => setServers(event.target.value)}
          />
        </label>
        <div aria-live="polite">
          {read === undefined ? <p className={css.note}>{at('formats')}</p> : <Understood read={read} />}
        </div>
        <div className={css.pair}>
          <Field label={at('name')} value={title} maxLength={80} className={css.field} onText={setTitle} />
          <div className={css.field}>
            <span className="label">{at('tag')}</span>
            <Choice
              label={at('tag')}
              value={tag}
              onChoose={setTag}
              options={TAGS.map((value) => ({ value, text: value === '' ? at('noTag') : value }))}
            />
          </div>
        </div>
        <LoginFields login={login} onLogin={setLogin} />
        <label className={css.check}>
          <input type="checkbox" checked={isTls} onChange={(event) => setTls(event.target.checked)} />
          {at('tls')}
        </label>
        {isTls ? (
          <div className={css.pair}>
            <Pem label={at('ca')} value={ca} onText={setCa} />
            <Pem label={at('own')} value={own} onText={setOwn} />
          </div>
        ) : null}
        <p className={css.note}>{at('kept')}</p>
        <div className={css.actions}>
          <Button type="submit" look="primary" disabled={isPending || isAdded || servers.trim() === ''}>
            {at(isPending ? 'testing' : 'add')}
          </Button>
        </div>
      </form>
      {fault === null ? null : (
        <div className={css.result}>
          {fault.code === 'BAD_REQUEST' ? (
            <p role="alert">{at('unreadable')}</p>
          ) : (
            <FaultNote fault={fault} />
          )}
        </div>
      )}
      {result === undefined ? null : <Tested result={result} />}
    </Pane>
  );
}

function Tested({ result }: { readonly result: AddEnsembleResult }) {
  const at = useAddTexts();
  return (
    <div className={css.result} aria-live="polite">
      <p>{at(result.name === null ? 'notAdded' : 'added')}</p>
      {result.hosts.map(({ host, steps }) => (
        <section key={host} aria-label={host} data-testid="reach-host">
          <span className="mono">{host}</span>
          <ReachSteps host={host} steps={steps} />
        </section>
      ))}
    </div>
  );
}

interface Login {
  readonly scheme: 'digest' | 'sasl';
  readonly user: string;
  readonly password: string;
}

function LoginFields({
  login,
  onLogin,
}: {
  readonly login: Login;
  readonly onLogin: (login: Login) => void;
}) {
  const at = useAddTexts();
  const schemes = [
    { value: 'digest', text: 'digest' },
    { value: 'sasl', text: 'SASL (DIGEST-MD5)' },
  ] as const;
  return (
    <div className={css.pair}>
      <Field
        label={at('user')}
        value={login.user}
        className={css.field}
        onText={(user) => onLogin({ ...login, user })}
      />
      <Field
        label={at('password')}
        type="password"
        value={login.password}
        required={login.user !== ''}
        className={css.field}
        onText={(password) => onLogin({ ...login, password })}
      />
      <div className={css.field}>
        <span className="label">{at('scheme')}</span>
        <Choice
          label={at('scheme')}
          value={login.scheme}
          onChoose={(scheme) => onLogin({ ...login, scheme })}
          options={schemes}
        />
      </div>
    </div>
  );
}

interface PemProps {
  readonly label: string;
  readonly value: string;
  readonly onText: (text: string) => void;
}

function Pem({ label, value, onText }: PemProps) {
  return (
    <label className={css.field}>
      <span className="label">{label}</span>
      <textarea
        className="mono"
        rows={4}
        spellCheck={false}
        placeholder="-----BEGIN CERTIFICATE-----"
        value={value}
        onChange={(event) => onText(event.target.value)}
      />
    </label>
  );
}
