import { enStates, stateClause } from '@vivarium/timeline';
import type { Catalogue, Fill } from '../message.ts';
import { stateMessages } from './state-messages.ts';

/** English words for modes, failovers and durations, which the pages and `vivarium status` share. */
export const enEnsembleMessages = {
  ...stateMessages(enStates),
  'glyph.leader': 'Leader',
  'glyph.follower': 'Follower',
  'glyph.observer': 'Observer',
  'glyph.read-only': 'Read-only',
  'glyph.looking': 'Electing',
  'glyph.syncing': 'Syncing',
  'glyph.isolated': 'Isolated',
  'glyph.discovery': 'Discovery',
  'member.and': ({ others, last }) => `${others} and ${last}`,
  'failover.gapRange': ({ min, max }) => `, between ${min} and ${max}`,
  'failover.gap.about': ({ took }) => `about ${took}`,
  'failover.gap.atLeast': ({ took }) => `at least ${took}`,
  'failover.gap.atMost': ({ took }) => `at most ${took}`,
  'cause.started': () => 'Ensemble startup',
  'cause.killed': ({ name }) => `${name} was killed`,
  'cause.paused': ({ name }) => `${name} was paused`,
  'cause.isolated': ({ name }) => `${name} was isolated`,
  'cause.linkCut': ({ name }) => (name ? `A link to ${name} was cut` : 'Links between members were cut'),
  'cause.restarted': ({ name }) => `${name} was restarted`,
  'cause.unseen': 'An unidentified leader was lost',
  'cause.leaderLost': ({ name }) => stateClause(enStates, 'silent', 'became', String(name)),
  'cause.leaderDeposed': ({ name }) => `${name} lost its followers`,
  'cause.exhausted': ({ name, n }) =>
    n === 0
      ? `${name} exhausted its zxid counter`
      : `${name} stepped down with its zxid counter nearly exhausted`,
  'cause.quorumLost': ({ what }) => (what ? `${what}, and quorum was lost` : 'Quorum was lost'),
  'cause.while': ({ what, before }) => `${what} while ${before}`,
  'cause.silent': ({ what }) => `${what}, and nothing was committed`,
  'cause.silentFor': ({ name, took }) => `${name} did not respond for ${took}`,
  'cause.later': ({ began, what }) => `${began}, then ${what}`,
  'cause.beforeStart': ({ what }) => `${what || 'There was no leader'} when Vivarium started`,
  'cause.regained': ({ began, leader }) => `${began} until ${leader} became leader`,
  'cause.again': ({ began }) => `${began} and was re-elected`,
  'cause.stalled': ({ began }) => `${began}, but no new leader was elected`,
  'cause.unobserved': ({ leader }) =>
    `${leader || 'A leader'} was elected, but the election was not observed`,
  'cause.handedOver': ({ name }) => `${name} handed over leadership`,
  'cause.suspended': ({ took }) => `Vivarium was not running for ${took}`,
  'cause.meanwhile': ({ began, took }) => `${began} (Vivarium was then not running for ${took})`,
  'unobserved.for': ({ took }) => `Not monitored for ${took}`,
  'failover.between': ({ from, to }) => `between ${from} and ${to}`,
  'unobserved.calm': 'no new leader was elected',
  'unobserved.written': 'no new leader was elected; the zxid advanced, but writes may have paused',
  'cause.then': ({ began, leader }) => `${began}; ${leader} became leader`,
  'between.clauses': ', ',
  'between.items': ', ',
  'took.s': ({ s }) => `${s} s`,
  'took.min': ({ min, s }) => `${min} min ${s} s`,
  'took.wholeMin': ({ min }) => `${min} min`,
  'took.h': ({ h, min }) => `${h} h ${min} min`,
} satisfies Catalogue;

export type Translate = (key: keyof typeof enEnsembleMessages, fill?: Fill) => string;
