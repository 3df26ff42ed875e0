import { Unplug } from 'lucide-react';
import { signInAgain } from '../shared/guard/sign-in-again.ts';
import { callFault } from '../shared/http/fault.ts';
import { formatTime } from '../shared/i18n/format.ts';
import { useTranslate } from '../shared/i18n/language.ts';
import { useNowMs } from '../shared/stores/clock.ts';
import { useStream } from '../shared/stores/stream-store.ts';
import { useTree } from '../shared/stores/tree-context.ts';
import { Button } from '../shared/ui/controls/button.tsx';
import css from '../shared/ui/notes/banner.module.css';
import { FaultAlert } from '../shared/ui/notes/fault-note.tsx';

/** Banner for a lost connection to the Vivarium server: shows the time of the last update and the next retry. */
export function LinkBanner() {
  const t = useTranslate();
  const tree = useTree();
  const link = useStream((state) => state.link);
  // Ignore `heardAtMs` while connected. It changes with every message, and each change would cause a re-render.
  const heardAtMs = useStream((state) => (state.link.state === 'live' ? null : state.heardAtMs));
  const nowMs = useNowMs();
  if (link.state === 'live' || link.state === 'connecting' || link.state === 'stale') return null;
  if (link.state === 'refused' && link.fault.code === 'SESSION_ENDED') {
    return (
      <div className={css.banner}>
        <div role="alert" className={css.line}>
          <Unplug size={16} />
          <strong>{t('link.ended')}</strong>
          <Button variant="primary" onClick={signInAgain}>
            {t('link.signIn')}
          </Button>
        </div>
      </div>
    );
  }
  if (link.state === 'refused' || link.isBlocked) {
    return (
      <div className={css.banner}>
        <FaultAlert fault={link.state === 'refused' ? link.fault : callFault('PROXY_NO_WEBSOCKET')} />
      </div>
    );
  }
  const silentS = heardAtMs === null ? null : Math.max(0, Math.round((nowMs - heardAtMs) / 1_000));
  const retryS = Math.max(0, Math.ceil((link.retryAtMs - nowMs) / 1_000));
  const lostText = retryS > 0 ? t('link.lost', { s: retryS }) : t('link.lostNow');
  return (
    <div className={css.banner}>
      <div role="alert" className={css.line}>
        <Unplug size={16} />
        <strong>{link.isStarting ? t('link.starting') : lostText}</strong>
        {heardAtMs !== null && silentS !== null ? (
          <span>{t('link.asOf', { time: formatTime(heardAtMs), s: silentS })}</span>
        ) : null}
        <Button onClick={tree.session.retryNow}>{t('link.retry')}</Button>
      </div>
    </div>
  );
}
