import { type ReactNode, useState } from 'react';
import { SegmentedControl } from '../../../shared/ui/controls/button.tsx';
import { Checkbox, Field, type FieldProps, Select } from '../../../shared/ui/controls/field.tsx';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import { type EnsembleSearch, MEMBER_CHANGES } from '../../../shared/url/page-search.ts';
import { useMembersTexts } from './en.ts';
import css from './members.module.css';
import type { MemberSwap, Server, ServerConfiguration } from './plan.ts';

/** Host, quorum port and election port. */
const AT = /^(\[.+\]|[^:\s,;]+):\d{1,5}:\d{1,5}$/;
/** Client port, with or without a host. */
const CLIENT = /^((\[.+\]|[^:\s,;]+):)?\d{1,5}$/;
/** The role at the end of an address that was copied from a server line. */
const ROLE = /:(observer|participant)$/;

interface ChangeFormProps {
  readonly search: EnsembleSearch;
  readonly configuration: ServerConfiguration;
  /** Shown at the end of the pane's header. */
  readonly end: ReactNode;
  readonly onGo: (next: EnsembleSearch) => void;
}

/** Form for choosing which member leaves and which one joins. Its values are stored in the URL. */
export function ChangeForm({ search, configuration, end, onGo }: ChangeFormProps) {
  const t = useMembersTexts();
  const { change, old = '', id = '', server = '', client = '' } = search;
  const { servers } = configuration;
  const joins = change === 'add' || change === 'replace';
  const takesId = isByHand(configuration) && change === 'replace';
  const known = takesId ? undefined : servers.find((each) => id === `${each.id}`);
  return (
    <Pane title={t('plan')} end={end}>
      <div className={`fields ${css.form}`}>
        <SegmentedControl
          label={t('plan')}
          value={change ?? null}
          options={MEMBER_CHANGES.map((value) => ({ value, text: t(`change.${value}`) }))}
          onChoose={(value) => onGo({ change: value })}
        />
        {isRoleChange(search) ? (
          <Select
            label={t('member')}
            value={id}
            onChoose={(chosen) => onGo({ id: chosen, client: undefined })}
          >
            <option value="">{t('choose')}</option>
            {servers
              .filter((each) => each.isVoter === (change === 'demote') || each === known)
              .map((each) => (
                <option key={each.id} value={`${each.id}`}>
                  {`${each.id} · ${each.at}`}
                </option>
              ))}
          </Select>
        ) : null}
        {change !== 'remove' && change !== 'replace' ? null : (
          <Select label={t('old')} value={old} onChoose={(chosen) => onGo({ old: chosen })}>
            <option value="">{t('choose')}</option>
            {/* Keep the selected member as an option after it has left the ensemble. */}
            {old === '' || servers.some((each) => old === `${each.id}`) ? null : (
              <option value={old}>{old}</option>
            )}
            {servers.map((each) => (
              <option key={each.id} value={`${each.id}`}>
                {`${each.id} · ${each.at}`}
              </option>
            ))}
          </Select>
        )}
        {joins && !takesId ? (
          <Typed label={t('newId')} value={id} inputMode="numeric" onText={(text) => onGo({ id: text })} />
        ) : null}
        {joins && known === undefined ? (
          <>
            <Typed
              label={t('newAt')}
              value={server}
              placeholder="zk4:2888:3888"
              onText={(text) => onGo({ server: text })}
            />
            {isByHand(configuration) ? null : (
              <Typed
                label={t('newClient')}
                value={client}
                placeholder="2181"
                onText={(text) => onGo({ client: text })}
              />
            )}
          </>
        ) : null}
        {known !== undefined && lacksClient(known, search, configuration) ? (
          <>
            <Typed key={id} label={t('newClient')} value={client} onText={(text) => onGo({ client: text })} />
            <p className="soft">{t('needsClient', { id })}</p>
          </>
        ) : null}
        {change === 'add' && !isByHand(configuration) && !known?.isVoter ? (
          <Checkbox
            className="check"
            checked={staysObserver(search)}
            disabled={ROLE.test(server)}
            onCheck={(isOn) => onGo({ role: isOn ? 'observer' : undefined })}
          >
            {t('staysObserver')}
          </Checkbox>
        ) : null}
        {joins && known === undefined && server !== '' && !AT.test(addressOf(search, configuration)) ? (
          <p className="soft">{t('badAt')}</p>
        ) : null}
        {joins && known !== undefined ? (
          <p className="soft">{t(known.isVoter ? 'known.voter' : 'known.observer', { id })}</p>
        ) : null}
      </div>
    </Pane>
  );
}

/** A text field backed by the URL. It keeps its own copy of the text, because the URL lags behind typing. */
function Typed({ value, onText, ...rest }: FieldProps) {
  const [typed, setTyped] = useState(value);
  const type = (text: string) => {
    setTyped(text);
    onText?.(text);
  };
  return <Field value={typed} onText={type} {...rest} />;
}

/** Whether membership changes need manual restarts, because `reconfigEnabled` is off. */
export function isByHand({ version }: ServerConfiguration): boolean {
  return version === '0';
}

export const isRoleChange = ({ change }: EnsembleSearch): boolean =>
  change === 'promote' || change === 'demote';

function staysObserver({ change, role, server = '' }: EnsembleSearch): boolean {
  return change === 'add' && (ROLE.exec(server)?.[1] ?? role) === 'observer';
}

/** Whether the change rewrites a server line that has no client port, which `reconfig` rejects. */
function lacksClient(server: Server, search: EnsembleSearch, configuration: ServerConfiguration): boolean {
  if (server.client !== null || isByHand(configuration) || search.change === 'remove') return false;
  return search.change === 'demote' ? server.isVoter : !server.isVoter && !staysObserver(search);
}

/** Returns the new member's address, without a role that the steps can honor. */
function addressOf({ change, server = '' }: EnsembleSearch, configuration: ServerConfiguration): string {
  return change === 'add' && !isByHand(configuration) ? server.replace(ROLE, '') : server;
}

/** Returns the membership change that the form describes; null while a required field is missing or invalid. */
export function changeOf(search: EnsembleSearch, configuration: ServerConfiguration): MemberSwap | null {
  const { change, client = '' } = search;
  const { servers } = configuration;
  const known = servers.find((each) => search.id === `${each.id}`);
  const needsClient = known !== undefined && lacksClient(known, search, configuration);
  if (needsClient && !CLIENT.test(client)) return null;
  const typed = needsClient ? { client } : {};
  if (isRoleChange(search)) {
    if (known === undefined || isByHand(configuration)) return null;
    return { old: null, next: { ...known, ...typed }, isObserver: change === 'demote', isRoleOnly: true };
  }
  const at = addressOf(search, configuration);
  const isObserver = staysObserver(search) && !isByHand(configuration);
  const old = change === 'add' || search.old === undefined ? null : Number(search.old);
  if (change === undefined || (change !== 'add' && old === null)) return null;
  if (change === 'remove') return { old, next: null };
  const byHand = isByHand(configuration);
  const takesId = byHand && old !== null;
  const id = takesId ? old : Number(search.id ?? Number.NaN);
  const server = takesId ? undefined : servers.find((each) => each.id === id);
  if (server !== undefined) {
    // The new id is already in the configuration. An observer can always be the replacement. A voter is accepted only
    // if the old member has already left the configuration.
    const isFree = !server.isVoter || !servers.some((each) => each.id === old);
    // Without `reconfigEnabled`, no steps turn an observer into a voter.
    return isFree && (server.isVoter || !byHand)
      ? { old, next: { ...server, ...typed }, isObserver: isObserver && !server.isVoter }
      : null;
  }
  // Without `reconfigEnabled`, the form needs no client port, because that port is set in the server's own zoo.cfg.
  const isWhole = AT.test(at) && (byHand || CLIENT.test(client));
  if (Number.isNaN(id) || id > 255 || !isWhole) return null;
  return { old, next: { id, at, client: byHand ? null : client }, isObserver };
}
