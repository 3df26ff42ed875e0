import { Link } from '@tanstack/react-router';
import type { StatView } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { formatAge, formatTimestamp } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { ownerKind } from '../../../shared/owner-kind.ts';
import { sourceHas } from '../../../shared/source.ts';
import { useServerNowMs } from '../../../shared/stores/clock.ts';
import { useIsKeeper } from '../../../shared/stores/keeper.ts';
import { Fact, Facts } from '../../../shared/ui/layout/facts.tsx';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { counterOfHex, epochOfHex } from '../../../shared/zxid.ts';
import { useNodeTexts } from '../en.ts';
import css from './node-head.module.css';

/** Lists all fields of the stat. A zxid, a time and a session have an explanation before their raw value. */
export function StatTable({ stat }: { readonly stat: StatView }) {
  const t = useTranslate();
  const tNode = useNodeTexts();
  const nowMs = useServerNowMs();
  const isKeeper = useIsKeeper();
  const zxid = (value: string) =>
    isKeeper ? null : tNode('stat.epoch', { epoch: epochOfHex(value), counter: counterOfHex(value) });
  const time = (ms: number) => (ms === 0 ? null : `${formatTimestamp(ms)} · ${formatAge(nowMs - ms, t)}`);
  const rows: readonly (readonly [field: string, label: string, raw: string | number, words?: ReactNode])[] =
    [
      ['czxid', tNode('stat.czxid'), stat.czxid, zxid(stat.czxid)],
      ['mzxid', tNode('stat.mzxid'), stat.mzxid, zxid(stat.mzxid)],
      ['pzxid', tNode(isKeeper ? 'stat.pzxid.keeper' : 'stat.pzxid'), stat.pzxid, zxid(stat.pzxid)],
      ['ctime', tNode('stat.ctime'), stat.ctimeMs, time(stat.ctimeMs)],
      ['mtime', tNode('stat.mtime'), stat.mtimeMs, time(stat.mtimeMs)],
      ['version', tNode('stat.version'), stat.version],
      ['cversion', tNode(isKeeper ? 'stat.cversion.keeper' : 'stat.cversion'), stat.cversion],
      ['aversion', tNode('stat.aversion'), stat.aversion],
      [
        'ephemeralOwner',
        tNode('stat.owner'),
        stat.ephemeralOwner,
        <Owner key="" owner={stat.ephemeralOwner} />,
      ],
      ['dataLength', tNode('stat.length'), stat.dataLength],
      ['numChildren', tNode('stat.children'), stat.numChildren],
    ];
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
    <section className={css.stat} tabIndex={0} aria-label={tNode('tab.stat')}>
      <Facts>
        {rows.map(([field, label, raw, words]) => (
          <Fact key={field} name={`${label} · ${field}`}>
            {words}{' '}
            <span className="mono" data-stat={field}>
              {raw}
            </span>
          </Fact>
        ))}
      </Facts>
    </section>
  );
}

/** Links an ephemeral node to the Sessions page, which finds the owner by the node's path. */
function Owner({ owner }: { readonly owner: string }) {
  const t = useNodeTexts();
  const { path } = useTreeParams();
  if (!sourceHas('sessions') || ownerKind(owner) !== 'session') return ownerText(owner, t);
  return (
    <Link to="/c/$conn/sessions" params={{ conn: currentEnsemble }} search={{ of: path }}>
      {t('tree.ephemeral')}
    </Link>
  );
}

function ownerText(owner: string, t: ReturnType<typeof useNodeTexts>): string {
  const kind = ownerKind(owner);
  if (kind === 'none') return t('stat.permanent');
  if (kind === 'container') return t('stat.container');
  if (kind === 'ttl') return t('stat.ttl', { ms: String(BigInt(owner) & 0xff_ffff_ffffn) });
  return t('tree.ephemeral');
}
