import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { type Fault, isPublicSearch } from '@vivarium/contract';
import { nearestAncestorQuery, nodeAccessQuery } from '../../../shared/api/tree.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { displayPath, nameOf, parentOf, shortPath } from '../../../shared/path.ts';
import { sourceHas } from '../../../shared/source.ts';
import { Button, buttonClass } from '../../../shared/ui/controls/button.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { useNodeTexts } from '../en.ts';
import { Identities } from './acl-tab.tsx';
import { AclTable } from './acl-table.tsx';
import { AuthButton } from './auth-button.tsx';
import css from './node.module.css';
import { StatTable } from './stat-table.tsx';

/** Longest path with which a button still fits a phone. */
const PATH_CHARS = 32;

export interface RefusedProps {
  readonly path: string;
  readonly fault: Fault;
  /** Why the znode cannot be created. */
  readonly disabledReason: string | null;
  readonly onGo: (path: string) => void;
  readonly onCreate: (name: string) => void;
}

/** Explains why a node could not be read and offers ways to continue. */
export function ReadFailureNote({ path, fault, disabledReason, onGo, onCreate }: RefusedProps) {
  const t = useNodeTexts();
  if (fault.code === 'NOAUTH') return <NoAccess path={path} fault={fault} />;
  const isMissing = fault.code === 'NONODE';
  return (
    <div className={css.sheet} data-testid="refused">
      <FaultNote fault={fault} />
      {isMissing || fault.code === 'BADARGUMENTS' ? (
        <div className="row">
          {isMissing && sourceHas('writes') ? (
            <Button disabledReason={disabledReason} onClick={() => onCreate(path.slice(1))}>
              {t('missing.create', { name: nameOf(path) })}
            </Button>
          ) : null}
          {isMissing && sourceHas('writes') ? (
            <Link
              to="/c/$conn/audit"
              params={{ conn: currentEnsemble }}
              search={{ path }}
              className={buttonClass()}
            >
              {t('history.changes')}
            </Link>
          ) : null}
          {isMissing && isPublicSearch(path) ? (
            <Link
              to="/c/$conn/tree"
              params={{ conn: currentEnsemble }}
              search={{ q: path, values: '1' }}
              className={buttonClass()}
            >
              {t('missing.search')}
            </Link>
          ) : null}
          {isMissing ? (
            <OpenAncestor path={path} onGo={onGo} />
          ) : (
            <Button onClick={() => onGo('/')}>{t('missing.root')}</Button>
          )}
        </div>
      ) : null}
    </div>
  );
}

/** Opens the last znode of the path that exists. After a typo in the middle, the parent is missing too. */
function OpenAncestor({ path, onGo }: Pick<RefusedProps, 'path' | 'onGo'>) {
  const t = useNodeTexts();
  const { data: ancestor = parentOf(path) } = useQuery(nearestAncestorQuery(path));
  return (
    <Button onClick={() => onGo(ancestor)}>
      {ancestor === parentOf(path)
        ? t('missing.parent')
        : t('missing.ancestor', { path: shortPath(displayPath(ancestor), PATH_CHARS) })}
    </Button>
  );
}

/** Shows the current ACL and the dashboard's identities, and offers to authenticate as another user. */
function NoAccess({ path, fault }: { readonly path: string; readonly fault: Fault }) {
  const t = useNodeTexts();
  const { data } = useQuery(nodeAccessQuery(path));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
    <section className={css.scroll} tabIndex={0} aria-label={t('access.label')} data-testid="refused">
      <div className={css.sheet}>
        <FaultNote fault={fault} />
      </div>
      {data === undefined ? null : (
        <>
          <h3 className={css.notice}>{t('access.list')}</h3>
          <AclTable node={data} />
          <div className={css.sheet}>
            <Identities node={data} />
            <div className="row">
              <AuthButton acl={data.acl} />
            </div>
          </div>
          {data.stat === null ? null : (
            <>
              <h3 className={css.notice}>{t('tab.stat')}</h3>
              <StatTable stat={data.stat} />
            </>
          )}
        </>
      )}
    </section>
  );
}
