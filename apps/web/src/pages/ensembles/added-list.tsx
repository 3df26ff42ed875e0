import type { SavedConnection } from '@vivarium/contract';
import { ChevronDown } from 'lucide-react';
import { useSavedTexts } from '../../shared/connection/saved-en.ts';
import { SavedStatus } from '../../shared/connection/saved-status.tsx';
import { useSavedConnections } from '../../shared/connection/use-saved.ts';
import { Tag } from '../../shared/ensembles/tag.tsx';
import { pageAddress } from '../../shared/http/address.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { Menu } from '../../shared/ui/overlays/menu.tsx';
import { useTableTexts } from '../../shared/ui/table/en.ts';
import { useAddTexts } from './add-en.ts';
import css from './add-page.module.css';
import { useSavedActions } from './use-saved-actions.tsx';

interface AddedListProps {
  readonly className: string | undefined;
  /** Names of the connections that the page lists elsewhere. */
  readonly except?: readonly string[];
}

/** Lists the connections that were made on the page, also those that are disconnected or cannot be reached. */
export function AddedList({ className, except = [] }: AddedListProps) {
  const t = useAddTexts();
  const { connections = [], error } = useSavedConnections();
  const listed = connections.filter(({ name }) => !except.includes(name));
  if (listed.length === 0) return null;
  return (
    <Pane title={t('list')} className={className}>
      <ul className={css.added}>
        {listed.map((saved) => (
          <Row key={saved.name} saved={saved} isStale={error !== null} />
        ))}
      </ul>
    </Pane>
  );
}

function Row({ saved, isStale }: { readonly saved: SavedConnection; readonly isStale: boolean }) {
  const menu = useTableTexts()('actions');
  const tSaved = useSavedTexts();
  const actions = useSavedActions();
  const { name, title, tag, connect, status, options } = saved;
  const via = options.kubeContext ?? options.ssh;
  const address = via === undefined ? connect : `${options.kube ?? connect} (${via})`;
  return (
    <li className="row" data-testid="saved-connection" data-status={status.kind}>
      <div className={css.about}>
        <p className="row">
          <a href={pageAddress(`/c/${name}`)}>{title}</a>
          {tag === null ? null : <Tag tag={tag} />}
          {address === title ? null : <span className="mono soft">{address}</span>}
        </p>
        {isStale ? <p className="soft">{tSaved('status.unknown')}</p> : <SavedStatus status={status} />}
        {actions.feedback}
      </div>
      <Menu
        label={`${menu}: ${title}`}
        face={
          <>
            {menu}
            <ChevronDown size={14} />
          </>
        }
        items={actions.of(saved)}
      />
    </li>
  );
}
