import { type AclView, type InheritedAcl, maskDigests } from '@vivarium/contract';
import { escapeInvisible } from '../../../shared/path.ts';
import { aclText } from '../../../shared/perms.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { dialogCss } from '../../../shared/ui/overlays/dialog.tsx';
import { useNodeTexts } from '../en.ts';
import { AclRows } from './acl-rows.tsx';
import css from './node.module.css';

export interface CreateAclProps {
  /** The ACL that the user has chosen; null for the inherited one. */
  readonly acl: readonly AclView[] | null;
  /** Undefined until it has been read. */
  readonly inherited: InheritedAcl | undefined;
  readonly onChange: (acl: readonly AclView[]) => void;
}

/** Shows the ACL that a new znode will inherit, or edits the one that it gets instead. */
export function CreateAcl({ acl, inherited, onChange }: CreateAclProps) {
  const t = useNodeTexts();
  const path = escapeInvisible(inherited?.path ?? '');
  const mustChoose = inherited?.acl.length === 0;
  if (acl !== null || mustChoose)
    return (
      <>
        {mustChoose ? <p className={dialogCss.note}>{t('create.aclNeeded', { path })}</p> : null}
        <AclRows acl={acl ?? []} onChange={onChange} />
      </>
    );
  return (
    <div className={`row ${css.inheritedAcl}`} data-testid="inherited-acl">
      <p className={dialogCss.note}>
        {inherited === undefined ? t('create.inherits') : t('create.aclOf', { path })}{' '}
        <span className="mono">{aclText(maskDigests(inherited?.acl ?? []))}</span>
      </p>
      <Button variant="quiet" onClick={() => onChange(inherited?.acl ?? [])}>
        {t('create.acl')}
      </Button>
    </div>
  );
}
