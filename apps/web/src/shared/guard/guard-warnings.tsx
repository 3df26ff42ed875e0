import type { GuardView } from '@vivarium/contract';
import { ShieldAlert } from 'lucide-react';
import { storageScope } from '../http/address.ts';
import { escapeInvisible } from '../path.ts';
import { ListBanner } from '../ui/list-banner.tsx';
import { useGuardTexts } from './en.ts';

/** Banner that lists the settings which probably do not do what was meant. */
export function GuardWarnings({ of }: { readonly of: Pick<GuardView, 'configWarnings' | 'unmatched'> }) {
  const t = useGuardTexts();
  const items = [
    ...(of.unmatched ?? []).map(({ kind, path }) => ({
      key: JSON.stringify([storageScope, kind, path]),
      content: t(`unmatched.${kind}`, { path: escapeInvisible(path) }),
    })),
    ...[...new Set(of.configWarnings)].map((text) => ({
      key: JSON.stringify(text),
      content: (
        <>
          {t('warnings.logged')}
          <span className="mono" lang="en">
            {text}
          </span>
        </>
      ),
    })),
  ];
  return (
    <ListBanner
      id="guard-warnings"
      storedAs="vivarium.dismissed-warnings"
      icon={ShieldAlert}
      title={(n) => t('warnings.title', { n })}
      dismissText={t('warnings.dismiss')}
      items={items}
    />
  );
}
