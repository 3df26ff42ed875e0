import { formatTime } from '../../../shared/i18n/format.ts';
import { ZnodeLink } from '../../../shared/ui/links/znode-link.tsx';
import { ZnodeName } from '../../../shared/ui/text/name.tsx';
import { useOverviewTexts } from '../en.ts';
import css from './drawing.module.css';

interface DrawingKeyProps {
  readonly selected: string | null;
  readonly waiting: number;
  /** Time of the drawing, while it is being brought up to date. */
  readonly asOfMs: number | null;
}

/** The line below the drawing: the selected path, and the legend. */
export function DrawingKey({ selected, waiting, asOfMs }: DrawingKeyProps) {
  const t = useOverviewTexts();
  return (
    <p className={`label ${css.key}`}>
      {selected === null ? null : (
        <>
          <span className="mono cut" data-testid="selected-path">
            <ZnodeName of={selected} />
          </span>
          <ZnodeLink path={selected}>{t('open')}</ZnodeLink>
        </>
      )}
      <span className={css.legend}>
        {asOfMs === null ? null : <b>{t('frozen', { time: formatTime(asOfMs) })}</b>}
        {waiting > 0 ? <b>{t('waiting', { n: waiting })}</b> : null}
        <i className={css.leaf} />
        {t('key.ephemeral')}
        <i className={css.sap} />
        {t('key.fresh')}
      </span>
    </p>
  );
}
