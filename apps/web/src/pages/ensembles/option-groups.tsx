import type { ComponentProps, ReactNode } from 'react';
import { useSavedTexts } from '../../shared/connection/saved-en.ts';
import { SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { Checkbox, Field } from '../../shared/ui/controls/field.tsx';
import { useAddTexts } from './add-en.ts';
import css from './add-page.module.css';
import type { ConnectionFields } from './connection-fields.ts';

const PEM = '-----BEGIN CERTIFICATE-----';
const SCHEMES = [
  { value: 'digest', text: 'digest' },
  { value: 'sasl', text: 'SASL (DIGEST-MD5)' },
] as const;

export interface FormState {
  readonly fields: ConnectionFields;
  readonly change: (fields: Partial<ConnectionFields>) => void;
}

interface InputProps<Value> {
  readonly form: FormState;
  readonly field: {
    [Name in keyof ConnectionFields]: ConnectionFields[Name] extends Value ? Name : never;
  }[keyof ConnectionFields];
}

/** The options that most connections do not need, in folded groups. */
export function OptionGroups({ form }: { readonly form: FormState }) {
  const t = useAddTexts();
  const tSaved = useSavedTexts();
  const { scheme, user, isKerberos, isTls, proxy, probe, tap, adminPort, serverLog, zookeeperAudit } =
    form.fields;
  const lacksUser = user.trim() === '' && form.fields.password !== '';
  return (
    <div>
      <Group title={t('group.login')} isSet={user !== '' || isKerberos || form.fields.trustFoundMembers}>
        <div className={css.pair}>
          <Line
            form={form}
            field="user"
            ref={(input) => input?.setCustomValidity(lacksUser ? t('noUser') : '')}
          />
          <Line form={form} field="password" type="password" required={user !== ''} />
        </div>
        <div>
          <SegmentedControl
            label={t('field.scheme')}
            value={scheme}
            options={SCHEMES}
            onChoose={(chosen) => form.change({ scheme: chosen })}
          />
        </div>
        <Check form={form} field="isKerberos" />
        {isKerberos ? (
          <div className={css.pair}>
            <Line form={form} field="keytab" placeholder="/etc/vivarium.keytab" />
            <Line form={form} field="principal" />
            <Line form={form} field="ticketCache" />
            <Line form={form} field="servicePrincipal" placeholder="zookeeper/_HOST" />
          </div>
        ) : null}
        <div>
          <Check form={form} field="trustFoundMembers" />
          <p className="soft">{tSaved('cost.trustFoundMembers')}</p>
        </div>
      </Group>
      <Group title="TLS" isSet={isTls}>
        <Check form={form} field="isTls" />
        {isTls ? (
          <div className={css.pair}>
            <Lines form={form} field="ca" placeholder={PEM} />
            <Lines form={form} field="own" placeholder={PEM} />
            <Line form={form} field="serverName" />
          </div>
        ) : null}
      </Group>
      {form.fields.route === 'direct' ? (
        <Group title={t('group.proxy')} isSet={proxy !== ''}>
          <div className={css.pair}>
            <Line form={form} field="proxy" placeholder="socks5://127.0.0.1:1080" />
            <Line form={form} field="proxyPassword" type="password" />
          </div>
        </Group>
      ) : null}
      <Group
        title={t('group.sources')}
        isSet={probe || tap || !form.fields.backgroundReads || adminPort + serverLog + zookeeperAudit !== ''}
      >
        {(['tap', 'probe'] as const).map((source) => (
          <div key={source}>
            <Check form={form} field={source} />
            <p className="soft">{tSaved(`cost.${source}`)}</p>
          </div>
        ))}
        <div>
          <Check form={form} field="backgroundReads" />
          <p className="soft">{t('note.backgroundReads')}</p>
        </div>
        <div className={css.pair}>
          <Lines form={form} field="serverLog" placeholder="zk1:2181=/var/log/zookeeper.log" />
          <Lines form={form} field="zookeeperAudit" placeholder="/var/log/zookeeper_audit.log" />
          <Line form={form} field="adminPort" type="number" min={0} max={65_535} placeholder="8080" />
        </div>
      </Group>
    </div>
  );
}

interface GroupProps {
  readonly title: string;
  readonly isSet: boolean;
  readonly children: ReactNode;
}

function Group({ title, isSet, children }: GroupProps) {
  const t = useAddTexts();
  return (
    // A browser cannot point to an invalid field in a folded group.
    <details className={css.group} onInvalidCapture={(event) => event.currentTarget.setAttribute('open', '')}>
      <summary>
        {title} {isSet ? <span className="soft">· {t('group.isSet')}</span> : null}
      </summary>
      <div>{children}</div>
    </details>
  );
}

export function Line({ form, field, ...input }: InputProps<string> & Omit<ComponentProps<'input'>, 'form'>) {
  const t = useAddTexts();
  return (
    <Field
      label={t(`field.${field}`)}
      value={form.fields[field]}
      onText={(text) => form.change({ [field]: text })}
      {...input}
    />
  );
}

export function Lines({
  form,
  field,
  ...area
}: InputProps<string> & Omit<ComponentProps<'textarea'>, 'form'>) {
  const t = useAddTexts();
  return (
    <label className="field">
      <span className="label">{t(`field.${field}`)}</span>
      <textarea
        className="mono"
        rows={3}
        spellCheck={false}
        {...area}
        value={form.fields[field]}
        onChange={(event) => form.change({ [field]: event.target.value })}
      />
    </label>
  );
}

function Check({ form, field }: InputProps<boolean>) {
  const t = useAddTexts();
  return (
    <Checkbox
      className="check"
      checked={form.fields[field]}
      onCheck={(isOn) => form.change({ [field]: isOn })}
    >
      {t(`field.${field}`)}
    </Checkbox>
  );
}
