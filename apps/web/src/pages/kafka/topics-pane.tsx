import { Link } from '@tanstack/react-router';
import { useTranslate } from '../../shared/i18n/language.ts';
import { visible } from '../../shared/path.ts';
import plain from '../../shared/ui/plain-table.module.css';
import type { KafkaSearch } from '../../shared/url/page-search.ts';
import { here } from '../../shared/wire/address.ts';
import type { KafkaTranslate } from './en.ts';
import css from './kafka.module.css';
import { NodeLink } from './node-link.tsx';
import { Raw } from './raw.tsx';
import {
  deletedTopics,
  isReassigned,
  lagging,
  type PartitionNode,
  type Registry,
  type TopicNode,
} from './registry.ts';
import { TopicBar } from './topic-bar.tsx';
import { topicState } from './topic-state.ts';
import { useTopic } from './use-registry.ts';

export interface TopicsProps {
  readonly registry: Registry;
  readonly search: KafkaSearch;
  readonly kt: KafkaTranslate;
}

/** Lists a page of topics with their problems, and the partitions of the selected one. */
export function Topics({ registry, search, kt }: TopicsProps) {
  const { topics, topicsTotal } = registry;
  const deleted = deletedTopics(registry);
  const chosen = useTopic(registry, search.topic);
  return (
    <>
      {topicsTotal === 0 ? (
        <p className={css.note}>{kt('topic.none')}</p>
      ) : (
        <TopicBar shown={registry.topicPage} search={search} kt={kt} />
      )}
      {topics.length === 0 ? null : (
        <div key={registry.topicPage.page} className={css.topicList}>
          <table className={`${plain.table} ${css.table}`}>
            <thead>
              <tr className="label">
                <th scope="col">{kt('topic.name')}</th>
                <th scope="col">{kt('topic.partitions')}</th>
                <th scope="col">{kt('topic.replicas')}</th>
                <th scope="col">{kt('topic.state')}</th>
              </tr>
            </thead>
            <tbody>
              {topics.map((topic) => (
                <TopicRow
                  key={topic.name}
                  topic={topic}
                  isChosen={topic === chosen}
                  isDeleted={deleted.has(topic.name)}
                  search={search}
                  kt={kt}
                />
              ))}
            </tbody>
          </table>
        </div>
      )}
      {chosen === null ? <p className={css.note}>{kt('partition.gone')}</p> : null}
      {chosen ? <Partitions topic={chosen} kt={kt} /> : null}
    </>
  );
}

interface TopicRowProps {
  readonly topic: TopicNode;
  readonly isChosen: boolean;
  /** Whether the topic is marked for deletion. */
  readonly isDeleted: boolean;
  readonly search: KafkaSearch;
  readonly kt: KafkaTranslate;
}

function TopicRow({ topic, isChosen, isDeleted, search, kt }: TopicRowProps) {
  const { name, assignment, partitions } = topic;
  const t = useTranslate();
  const { isBad, text } = topicState(topic, kt, t);
  const factors = [
    ...new Set(partitions.map(({ replicas, adding = [] }) => replicas.length - adding.length)),
  ];
  return (
    <tr data-chosen={isChosen}>
      <th scope="row" className="mono">
        <Link
          to="/c/$conn/kafka"
          params={{ conn: here }}
          search={{ ...search, topic: name }}
          aria-current={isChosen ? 'true' : undefined}
        >
          {visible(name)}
        </Link>
        {isDeleted ? <span className={css.deleted}>{kt('topic.deleted')}</span> : null}
      </th>
      <td className="mono">{assignment.is === 'known' ? partitions.length : '—'}</td>
      <td className="mono">{factors.join(', ')}</td>
      <td className={isBad ? css.shrunk : undefined}>{text}</td>
    </tr>
  );
}

function Partitions({ topic, kt }: { readonly topic: TopicNode; readonly kt: KafkaTranslate }) {
  const { name, path, assignment, partitions } = topic;
  return (
    <section aria-label={kt('partition.of', { topic: visible(name) })} className={css.partitions}>
      <h3>
        <NodeLink path={path}>{kt('partition.of', { topic: visible(name) })}</NodeLink>
      </h3>
      {assignment.is === 'raw' ? (
        <Raw text={assignment.text} kt={kt} />
      ) : (
        <table className={`${plain.table} ${css.table}`}>
          <thead>
            <tr className="label">
              <th scope="col">{kt('partition.number')}</th>
              <th scope="col">{kt('partition.leader')}</th>
              <th scope="col">{kt('partition.replicas')}</th>
              <th scope="col">{kt('partition.isr')}</th>
              <th scope="col">{kt('partition.epoch')}</th>
            </tr>
          </thead>
          <tbody>
            {partitions.map((partition) => (
              <PartitionRow key={partition.partition} partition={partition} kt={kt} />
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}

function PartitionRow({ partition, kt }: { readonly partition: PartitionNode; readonly kt: KafkaTranslate }) {
  const { state, path, replicas, adding = [], removing = [] } = partition;
  const t = useTranslate();
  const out = lagging(partition);
  const known = state?.is === 'known' ? state.value : null;
  const told = [
    ...(out.length > 0 ? [kt('partition.shrunk', { ids: out.join(', ') })] : []),
    ...(adding.length > 0 ? [kt('partition.adding', { ids: adding.join(', ') })] : []),
    ...(removing.length > 0 ? [kt('partition.removing', { ids: removing.join(', ') })] : []),
    ...(out.length > 0 || isReassigned(partition) ? [] : [kt('partition.whole')]),
  ];
  return (
    <tr>
      <th scope="row" className="mono">
        <NodeLink path={path}>{partition.partition}</NodeLink>
      </th>
      <td className={`mono ${known !== null && known.leader < 0 ? css.shrunk : ''}`}>
        {known === null ? '—' : known.leader < 0 ? kt('partition.noLeader') : known.leader}
      </td>
      <td>
        <span className={css.replicas}>
          {replicas.map((id) => (
            <span
              key={id}
              className={`mono ${css.replica}`}
              data-in={known === null ? 'unknown' : adding.includes(id) ? 'adding' : !out.includes(id)}
              data-leads={known?.leader === id}
            >
              {id}
            </span>
          ))}
        </span>
      </td>
      <td className={out.length > 0 ? css.shrunk : undefined}>
        {state === null ? (
          kt('partition.noState')
        ) : state.is === 'raw' ? (
          <Raw text={state.text} kt={kt} />
        ) : (
          <>
            <span className={`mono ${css.isr}`}>{`[${state.value.isr.join(', ')}]`}</span>
            {told.join(t('between.clauses'))}
          </>
        )}
      </td>
      <td className="mono">{known === null ? '—' : known.leaderEpoch}</td>
    </tr>
  );
}
