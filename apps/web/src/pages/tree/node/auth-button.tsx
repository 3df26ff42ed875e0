import type { AclView } from '@vivarium/contract';
import { KeyRound } from 'lucide-react';
import { useState } from 'react';
import { useRightDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { LazyBoundary } from '../../../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../../../shared/ui/loading/lazy-component.tsx';
import { useNodeTexts } from '../en.ts';

const AuthDialog = lazyComponent(async () => (await import('./auth-dialog.tsx')).AuthDialog);

/** Button that opens the authentication dialog, filled with the first user in the ACL. */
export function AuthButton({ acl }: { readonly acl: readonly AclView[] }) {
  const t = useNodeTexts();
  const disabledReason = useRightDisabledReason('edit');
  const [isOpen, setOpen] = useState(false);
  const user = acl.find(({ scheme }) => scheme === 'digest')?.id.split(':', 1)[0] ?? '';
  return (
    <>
      <Button disabledReason={disabledReason} onClick={() => setOpen(true)}>
        <KeyRound size={14} />
        {t('auth.open')}
      </Button>
      <LazyBoundary fallback={null}>
        {isOpen ? <AuthDialog user={user} onClose={() => setOpen(false)} /> : null}
      </LazyBoundary>
    </>
  );
}
