import type { ReadConnectionResult } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { useLanguage } from '../../shared/i18n/language.ts';
import { useAddTexts } from './add-en.ts';
import css from './add-page.module.css';

/** Shows what the server read in the pasted text, and which settings it will not use. */
export function PasteSummary({ read }: { readonly read: ReadConnectionResult }) {
  const t = useAddTexts();
  const { connect, isTls, digestUser, saslUser, steps, skipped, mistake, mistakeZh } = read;
  const isChinese = useLanguage() === 'zh';
  if (mistake !== null)
    return (
      <p className="soft" data-testid="understood">
        {t('mistake')} {isChinese ? (mistakeZh ?? mistake) : mistake}
      </p>
    );
  return (
    <dl className={css.understood} data-testid="understood">
      <dt className="label">{t('read.servers')}</dt>
      <dd className={connect === null ? undefined : 'mono'}>{connect ?? t('read.noServers')}</dd>
      {steps === undefined ? null : (
        <Row label={t('read.steps')}>
          {steps.map(({ kind, name }) => (
            <div key={`${kind} ${name}`}>{t(`step.${kind}`, { name })}</div>
          ))}
        </Row>
      )}
      {isTls ? <Row label="TLS">{t('read.tls')}</Row> : null}
      {digestUser === null ? null : <Row label={t('read.digest')}>{digestUser}</Row>}
      {saslUser === null ? null : <Row label={t('read.sasl')}>{saslUser}</Row>}
      {skipped.length === 0 ? null : (
        <Row label={t('read.skipped')}>
          {skipped.map(({ key, why }) => (
            <div key={key}>
              <span className="mono">{key}</span> <span className="soft">{t(`why.${why}`)}</span>
            </div>
          ))}
        </Row>
      )}
    </dl>
  );
}

function Row({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <>
      <dt className="label">{label}</dt>
      <dd>{children}</dd>
    </>
  );
}
