import type { MemberView, NodeView } from '@vivarium/contract';
import { isOut } from '@vivarium/timeline';
import type { ReactNode } from 'react';
import { formatAge } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { ownerKind } from '../../../shared/owner-kind.ts';
import { displayPath, nameOf, visibleName } from '../../../shared/path.ts';
import { sourceHas } from '../../../shared/source.ts';
import { useServerNowMs } from '../../../shared/stores/clock.ts';
import { useShortenNames } from '../../../shared/stores/member-names.ts';
import { useStream } from '../../../shared/stores/stream-store.ts';
import { useNodeTexts } from '../en.ts';
import { PathBar } from '../workbench/path-bar.tsx';
import css from './node-head.module.css';

/** The title may have no room for a longer name. */
const LONG_CHARS = 48;
/** A follower of a busy leader is always a few transactions behind. */
const USUAL_LAG_TXNS = 10;

export interface NodeHeadProps {
  readonly path: string;
  readonly caption?: ReactNode;
  /** Buttons that act on the znode. */
  readonly children?: ReactNode;
}

/** Header of the node pane: the path and, if that shortens the znode's name, all of it. A URL shows its parameters. */
export function NodeHead({ path, caption, children }: NodeHeadProps) {
  const name = nameOf(path);
  const parts = displayPath(name).split(/(?=[?&])/);
  return (
    <>
      <header className={css.head}>
        <PathBar />
        <span className="label unseen-on-phone">{caption}</span>
        {children}
      </header>
      {name.length <= LONG_CHARS ? null : (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
        <p className={`mono ${css.whole}`} tabIndex={0} title={visibleName(name)} data-testid="node-name">
          {parts.map((part) => (
            <span key={part}>
              {part.replace(/=.*/, '=')}
              <b>{/=(.*)/.exec(part)?.[1]}</b>
            </span>
          ))}
        </p>
      )}
    </>
  );
}

/** The kind of a znode, as far as the server reveals it. */
export function NodeCaption({ node: { stat, kindKnown } }: { readonly node: NodeView }) {
  const t = useNodeTexts();
  const kind = ownerKind(stat.ephemeralOwner);
  if (kind === 'session') return t('tree.ephemeral');
  if (kind === 'container') return t('stat.container');
  return kindKnown === true && BigInt(stat.ephemeralOwner) === 0n ? t('node.persistent') : null;
}

interface NodeFactsProps {
  readonly node: NodeView;
  /** Names the source of the read even if it is a usual one. */
  readonly namesSource?: boolean;
}

/** The version of a znode and its age. It says where the znode was read if the value could be an old one. */
export function NodeFacts({ node, namesSource = false }: NodeFactsProps) {
  const t = useTranslate();
  const tNode = useNodeTexts();
  const nowMs = useServerNowMs();
  const { version, mtimeMs } = node.stat;
  return (
    <span className={`row label ${css.facts}`}>
      <span data-testid="node-version">{tNode('node.version', { version })}</span>
      {/* Znodes that ZooKeeper created itself have an mtime of 0, so show no age. */}
      {mtimeMs === 0 ? null : <span>{tNode('node.changed', { age: formatAge(nowMs - mtimeMs, t) })}</span>}
      {sourceHas('status') ? <ReadFrom node={node} namesSource={namesSource} /> : null}
    </span>
  );
}

/** Whether a member is known to be down, an observer, without a leader or behind it. */
function mayBeBehind(member: MemberView | undefined): boolean {
  if (member === undefined) return false;
  const isVoting = member.mode === 'leader' || member.mode === 'follower' || member.mode === 'standalone';
  return isOut(member) || (member.mode !== null && !isVoting) || (member.lagTxns ?? 0) > USUAL_LAG_TXNS;
}

export function ReadFrom({ node: { readFrom, server }, namesSource }: NodeFactsProps) {
  const t = useNodeTexts();
  const shorten = useShortenNames();
  const member = useStream(({ ensemble }) => {
    const at = (address?: string) => ensemble?.members.find((member) => member.address === address);
    // A host name can stand for several members, so the address that it resolved to comes first.
    return at(server?.resolved) ?? at(server?.address);
  });
  const isReadOnly = useStream(({ ensemble }) => ensemble?.client.isReadOnly === true);
  if (readFrom === 'replica')
    return (
      <span data-testid="read-from" title={t('read.copyHint')}>
        {t('read.copy')}
      </span>
    );
  if (server === undefined || !(namesSource || isReadOnly || mayBeBehind(member))) return null;
  const addresses = [...new Set([server.address, server.resolved])].join(' = ');
  return (
    <span data-testid="read-from" title={t('read.memberHint', { address: addresses })}>
      {t('read.member', { name: shorten(member?.name ?? server.resolved) })}
    </span>
  );
}
