import type { ConfigurationVersion, GroupFacts } from '@vivarium/contract';
import { formatAge, formatTime } from '../../shared/i18n/format.ts';
import { useLanguage, useTranslate } from '../../shared/i18n/language.ts';
import { visible } from '../../shared/path.ts';
import { SessionName } from '../../shared/ui/links.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import type { KafkaTranslate } from './en.ts';
import css from './kafka.module.css';
import { NodeLink } from './node-link.tsx';
import { Raw } from './raw.tsx';
import type { BrokerNode, Registry } from './registry.ts';
import { MASKED } from './registry-json.ts';
import { leftBrokers } from './use-registry.ts';

export interface BrokersPaneProps {
  readonly registry: Registry;
  /** Brokers that joined and left since observation began; null if unknown. */
  readonly group: GroupFacts | null;
  /** Observed versions of the `controller_epoch` znode. */
  readonly epochs: readonly ConfigurationVersion[];
  readonly nowMs: number;
  readonly kt: KafkaTranslate;
}

/** Shows the controller and its changes, and a card for each broker, including those that left. */
export function BrokersPane({ registry, group, epochs, nowMs, kt }: BrokersPaneProps) {
  const { brokers, controller, migration } = registry;
  // A broker that restarts in KRaft mode leaves ZooKeeper without going offline.
  const isKraft = migration?.stage === 'kraft';
  const controllerId = !isKraft && controller?.broker.is === 'known' ? String(controller.broker.value) : null;
  const cards = [
    ...brokers.map((broker) => ({ id: broker.id, broker, leftAtMs: 0 })),
    ...(group === null || isKraft ? [] : leftBrokers(group))
      .filter(({ id }) => brokers.every((broker) => broker.id !== id))
      .map(({ id, atMs }) => ({ id, broker: null, leftAtMs: atMs })),
  ].sort((a, b) => Number(a.id) - Number(b.id));
  return (
    <Pane title={kt('brokers')} className={css.brokers}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
      <div className={css.scroll} tabIndex={0}>
        <Controller registry={registry} epochs={epochs} kt={kt} />
        <Migration registry={registry} kt={kt} />
        {cards.length === 0 && !isKraft ? <p className={css.note}>{kt('broker.none')}</p> : null}
        <ul className={css.cards}>
          {cards.map(({ id, broker, leftAtMs }) =>
            broker === null ? (
              <Gap key={id} id={id} atMs={leftAtMs} kt={kt} />
            ) : (
              <BrokerCard
                key={id}
                broker={broker}
                isController={id === controllerId}
                session={group?.members.find((member) => member.id === id)?.session ?? null}
                nowMs={nowMs}
                kt={kt}
              />
            ),
          )}
        </ul>
      </div>
    </Pane>
  );
}

type ControllerProps = Pick<BrokersPaneProps, 'registry' | 'epochs' | 'kt'>;

function Controller({ registry: { controller, controllerEpoch, migration }, epochs, kt }: ControllerProps) {
  const isPast = usePastMoment() !== null;
  const language = useLanguage();
  return (
    <div className={css.controller}>
      {controller === null ? (
        <p className={css.shrunk}>{kt('controller.none')}</p>
      ) : controller.broker.is === 'raw' && controller.broker.text === MASKED ? (
        <p>
          <NodeLink path={controller.path}>{kt('controller.masked')}</NodeLink>
        </p>
      ) : controller.broker.is === 'raw' ? (
        <Raw text={controller.broker.text} kt={kt} />
      ) : (
        <p>
          <NodeLink path={controller.path}>
            <strong>
              {kt(migration?.stage === 'kraft' ? 'controller.kraft' : 'controller.is', {
                id: controller.broker.value,
              })}
            </strong>
          </NodeLink>
          <span className={`mono ${css.epoch}`}>
            {controllerEpoch === null ? '' : kt('controller.epoch', { epoch: controllerEpoch })}{' '}
            {kt('controller.since', { time: formatTime(controller.sinceMs, language) })}
          </span>
        </p>
      )}
      {isPast ? null : epochs.length < 2 ? (
        <p className="label">{kt('controller.noMoves')}</p>
      ) : (
        <>
          <p className="label">{kt('controller.moves')}</p>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
          <ol className={css.ribbon} tabIndex={0} aria-label={kt('controller.moves')}>
            {epochs.map(({ version, atMs, text, isMasked }) => (
              <li key={version} className="mono">
                {kt('controller.epoch', { epoch: text ?? (isMasked ? kt('topic.masked') : '?') })}
                <span className="label">{formatTime(atMs, language)}</span>
              </li>
            ))}
          </ol>
        </>
      )}
    </div>
  );
}

/** Explains the stage of a migration to KRaft, and warns of two causes of a failed rollback or second attempt. */
function Migration({ registry: { migration, controllerEpoch }, kt }: Omit<ControllerProps, 'epochs'>) {
  if (migration === null) return null;
  // After a rollback, brokers ignore a controller whose epoch is not above the last one they saw (KAFKA-20488).
  const isEpochLow =
    migration.stage === 'kraft' && controllerEpoch !== null && controllerEpoch <= migration.epoch;
  return (
    <>
      <p className={`${css.note} ${migration.stage === 'leftover' ? css.shrunk : ''}`}>
        {kt(`migration.${migration.stage}`)}
      </p>
      {isEpochLow ? (
        <p className={`${css.note} ${css.shrunk}`}>
          {kt('migration.epoch', { epoch: controllerEpoch, kraft: migration.epoch })}
        </p>
      ) : null}
    </>
  );
}

interface BrokerCardProps {
  readonly broker: BrokerNode;
  readonly isController: boolean;
  readonly session: string | null;
  readonly nowMs: number;
  readonly kt: KafkaTranslate;
}

function BrokerCard({
  broker: { id, path, broker, sinceMs },
  isController,
  session,
  nowMs,
  kt,
}: BrokerCardProps) {
  const t = useTranslate();
  const language = useLanguage();
  return (
    <li className={css.card}>
      <p className={css.cardHead}>
        <NodeLink path={path}>
          <strong>{kt('broker.id', { id: visible(id) })}</strong>
        </NodeLink>
        {isController ? <span className={css.tag}>{kt('broker.controller')}</span> : null}
        {broker.is === 'known' ? (
          <span className="label">
            {broker.value.rack === null
              ? kt('broker.noRack')
              : kt('broker.rack', { rack: visible(broker.value.rack) })}
          </span>
        ) : null}
      </p>
      {broker.is === 'raw' ? (
        <Raw text={broker.text} kt={kt} />
      ) : (
        broker.value.endpoints.map((endpoint) => (
          <p key={endpoint} className={`mono ${css.endpoint}`}>
            {visible(endpoint)}
          </p>
        ))
      )}
      <p className="label">
        {session === null ? null : (
          <>
            {kt('broker.session')} <SessionName session={session}>{session}</SessionName>{' '}
          </>
        )}
        {kt('broker.since', {
          time: formatTime(sinceMs, language),
          age: formatAge(nowMs - sinceMs, t),
        })}
      </p>
    </li>
  );
}

function Gap({ id, atMs, kt }: { readonly id: string; readonly atMs: number; readonly kt: KafkaTranslate }) {
  const language = useLanguage();
  return (
    <li className={`${css.card} ${css.gap}`}>
      <p className={css.cardHead}>
        <strong>{kt('broker.left', { id: visible(id) })}</strong>
      </p>
      <p className="label">{kt('broker.leftAt', { time: formatTime(atMs, language) })}</p>
    </li>
  );
}
