import type { EnsembleCard } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { filtered } from '../../../src/pages/ensembles/list-filter.ts';
import { shownState } from '../../../src/shared/ensembles/card-sentence.ts';
import { worstFirst } from '../../../src/shared/ensembles/use-ensembles.ts';

const card = (name: string, state: EnsembleCard['state'], sinceMs: number, tag: string | null = null) =>
  ({
    name,
    title: name,
    state,
    sinceMs,
    tag,
    members: [{ name: `${name}-zk1` }],
    uses: ['kafka'],
  }) as EnsembleCard;
const names = (cards: readonly EnsembleCard[]) => cards.map(({ name }) => name).join(' ');
const all = [
  card('dev', 'well', 5, 'DEV'),
  card('prod', 'well', 9, 'PROD'),
  card('late', 'noQuorum', 200),
  card('soon', 'soon', 1),
  card('early', 'noQuorum', 100),
  card('bare', 'well', 1),
];

describe('the list of all ensembles', () => {
  it('sorts by worst state, then by longest-lasting problem, then by tag', () => {
    expect(names(worstFirst(all))).toBe('early late soon prod dev bare');
  });

  it('puts an ensemble that is starting after the problems, and a failed one among them', () => {
    const starting = { ...card('starting', 'unknown', 1), startup: 'starting' } as const;
    const failed = { ...card('failed', 'unknown', 1), startup: 'failed' } as const;
    expect(names(worstFirst([starting, failed, ...all]))).toBe(
      'early late failed soon starting prod dev bare',
    );
  });

  it('filters by the version of any member', () => {
    const versions = [['3.8.4'], ['3.8.4', '3.9.6'], ['3.9.6'], []];
    const cards = versions.map((each, index) => ({ ...card(`e${index}`, 'well', 1), versions: each }));
    expect(names(filtered(cards, { version: '3.8.4' }, String))).toBe('e0 e1');
    expect(names(filtered(cards, { q: '3.9' }, String))).toBe('e1 e2');
  });

  it('filters by tag, use and each word of the text', () => {
    const found = (search: Parameters<typeof filtered>[1]) =>
      names(filtered(all, search, () => 'Apache Kafka'));
    expect(found({ tag: 'PROD' })).toBe('prod');
    expect(found({ tag: 'none', q: 'zk1 kafka' })).toBe('late soon early bare');
    expect([found({ use: 'solr' }), found({ use: 'kafka', q: 'DEV-zk' })]).toEqual(['', 'dev']);
  });
});

it('shows no check mark for an ensemble whose checks have not settled', () => {
  const shown = (state: EnsembleCard['state'], health: string) =>
    shownState({ ...card('prod', state, 0), health: { state: health } } as EnsembleCard);
  expect([shown('well', 'checking'), shown('well', 'healthy'), shown('noQuorum', 'checking')]).toEqual([
    'checking',
    'well',
    'noQuorum',
  ]);
});
