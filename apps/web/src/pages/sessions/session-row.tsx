import { isSessionLate, type SessionView } from '@vivarium/contract';
import type { SessionRole } from '../../shared/applications/session-roles.ts';
import { formatCount } from '../../shared/i18n/format.ts';
import { useLanguage } from '../../shared/i18n/language.ts';
import { ROW_MARK } from '../../shared/ui/list-keys.ts';
import table from '../../shared/ui/table.module.css';
import { shareLeft } from './answers.ts';
import { clientName, shownId } from './client-name.ts';
import { useSessionTexts } from './en.ts';
import { ExpiresIn } from './expires-in.tsx';
import css from './session-table.module.css';

export interface SessionRowProps {
  readonly session: SessionView;
  readonly role: SessionRole | undefined;
  readonly member: string;
  readonly readAtMs: number;
  readonly isChosen: boolean;
  readonly onChoose: (alias: string) => void;
}

/** A session in the list. On phones only its name, id and expiry are shown. */
export function SessionRow({ session, role, member, readAtMs, isChosen, onChoose }: SessionRowProps) {
  const st = useSessionTexts();
  const language = useLanguage();
  const { alias, own, address, ephemeralCount } = session;
  const name = clientName(session, role);
  const late = !own && isSessionLate(session, readAtMs);
  const dash = <span className={table.faint}>—</span>;
  const choose = (): void => {
    // Ignore a click that selects text, so that ids and addresses can be copied.
    if (getSelection()?.isCollapsed !== false) onChoose(alias);
  };
  return (
    // A click anywhere selects the row. Keyboard users select it with the button in its first cell.
    <tr className={css.row} data-open={isChosen} data-testid={`session-${alias}`} onClick={choose}>
      <th scope="row" className={css.client} title={own ? undefined : name?.whole}>
        <button
          type="button"
          id={`session-${alias}`}
          className={`${css.name} ${!own && name?.isCode !== false ? 'mono' : ''}`}
          aria-pressed={isChosen}
          {...ROW_MARK}
        >
          {own ? st('own') : (name?.text ?? alias)}
          <span className={`mono ${css.below}`}>{shownId(session)}</span>
        </button>
        {late ? <strong className={css.late}>{st('late')}</strong> : null}
      </th>
      <td className={`mono ${css.roomy}`}>{shownId(session)}</td>
      <td className={`mono ${css.roomy}`}>{address ?? dash}</td>
      <td className={`mono ${css.roomy}`}>{member}</td>
      <td className={`mono ${table.right} ${css.roomy}`}>
        {ephemeralCount === null ? dash : formatCount(ephemeralCount, language)}
      </td>
      <td className={`mono ${table.right}`} data-late={late}>
        <span className={css.left}>
          <span className={css.bar} aria-hidden="true">
            <span style={{ width: `${Math.round(shareLeft(session, readAtMs) * 100)}%` }} />
          </span>
          <span data-figure="expires">
            <ExpiresIn session={session} readAtMs={readAtMs} />
          </span>
        </span>
      </td>
    </tr>
  );
}
