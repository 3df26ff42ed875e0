import type { GuardView } from '@vivarium/contract';
import { ShieldAlert } from 'lucide-react';
import { storageScope } from '../http/address.ts';
import { escapeInvisible } from '../path.ts';
import banner from '../ui/notes/banner.module.css';
import { ListBanner } from '../ui/notes/list-banner.tsx';
import { useGuardTexts } from './en.ts';

type Warned = Pick<GuardView, 'configWarnings' | 'unmatched'> & { readonly configFault?: string | null };

/** Banners for a rejected configuration file, and for settings which probably do not do what was meant. */
export function GuardWarnings({ of }: { readonly of: Warned }) {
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
    <>
      {of.configFault ? (
        <div className={banner.banner}>
          <p role="alert" className={banner.line}>
            <strong>{t('badConfig')}</strong>{' '}
            <span className="mono" lang="en">
              {of.configFault}
            </span>
          </p>
        </div>
      ) : null}
      <ListBanner
        id="guard-warnings"
        storedAs="vivarium.dismissed-warnings"
        icon={ShieldAlert}
        title={(n) => t('warnings.title', { n })}
        dismissText={t('warnings.dismiss')}
        items={items}
      />
    </>
  );
}
