import { COSTLY_WORDS, type EnsembleView } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import type { EnsembleRules } from '../../auth/access/rules.ts';
import { requireReveal } from '../../auth/access/visibility.ts';
import { apiError, noRight } from '../../base/faults.ts';
import type { EnsembleAuthorizer } from '../../base/principal.ts';
import type { LoadMeter } from '../../features/load/load-meter.ts';
import type { SessionPages } from '../../features/sessions/session-pages.ts';
import type { SessionRegistry } from '../../features/sessions/session-registry.ts';
import { isLeaderless } from '../../source/ensemble/views/leaderless.ts';
import { answerPairs } from '../../source/four-letter/answer-pairs.ts';
import type { FourLetterClient } from '../../source/four-letter/ask-members.ts';
import { adminPairs, withoutAdminIds, withoutIds } from '../../source/four-letter/command-answer.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';

interface SessionRouteDeps {
  readonly sessions: SessionRegistry;
  readonly sessionPages: SessionPages;
  readonly load: LoadMeter;
  readonly fourLetter: FourLetterClient;
  readonly viewModel: {
    readonly nameOf: (member: number) => string;
    readonly view: () => Pick<EnsembleView, 'standing'>;
  };
  readonly aliases: SessionAliases;
  readonly may: EnsembleAuthorizer;
  readonly rules: () => EnsembleRules;
  readonly wallMs: () => number;
}

export const sessionRoutes = ({
  sessions,
  sessionPages,
  load,
  fourLetter,
  viewModel,
  aliases,
  may,
  rules,
  wallMs,
}: SessionRouteDeps): Routes =>
  implementRoutes('sessions', {
    'GET /api/sessions': ({ principal }) => sessions.list(may(principal, 'operate')),
    'POST /api/sessions/page': async ({ body, principal }) => ({
      ...(await sessionPages.page(body, may(principal, 'operate'))),
      members: fourLetter.members.map(({ id }) => ({ id, name: viewModel.nameOf(id) })),
      isQuorumLost: isLeaderless(viewModel.view().standing),
    }),
    'GET /api/sessions/blast': ({ query, principal }) =>
      sessions.blast(query.alias, may(principal, 'operate')),
    'GET /api/sessions/of': ({ query }) => sessions.ofZnode(query.path),
    'GET /api/sessions/ids': ({ query, principal }) => ({
      ids: query.aliases.split(',').map((alias) => {
        const id = may(principal, 'operate') ? aliases.idOf(alias) : null;
        return id === null ? null : hex64(id);
      }),
    }),
    'POST /api/sessions/close': (request) => {
      const { body } = request;
      // Java and Python print an ID as a signed number, so 64 bits can be written in two ways.
      const id = 'id' in body ? BigInt(body.id) : 0n;
      if (id < -(2n ** 63n) || id >= 2n ** 64n) throw apiError('NO_SUCH_SESSION');
      return sessions.close('id' in body ? aliases.of(id) : body.alias, authorOf(request, body.guard));
    },
    'GET /api/load': ({ query, principal }) => load.view(query, may(principal, 'operate')),
    'GET /api/watches': ({ query }) => sessions.watches(query),
    'GET /api/words': async ({ query, principal }) => {
      const { word } = query;
      const member = Number(query.member);
      if (COSTLY_WORDS.includes(word) && !may(principal, 'inspect')) throw noRight('inspect');
      // The digest of the tree is a sum of checksums of all znodes, so it could confirm a guess of a masked value.
      // The secrets of applications are too long to guess.
      if (word === 'hash') requireReveal(!rules().masksNamesBelow('/') || may(principal, 'reveal'));
      const reply = await fourLetter.ask(member, word);
      if (reply === null) throw apiError('NO_SUCH_MEMBER');
      const { answer, admin, line } = reply;
      const base = { member, word, readAtMs: wallMs(), line };
      // Real session ids are shown only to users who may end sessions. Other users see aliases.
      const isWhole = may(principal, 'operate');
      const aliasOf = (id: bigint): string => aliases.of(id);
      if (admin !== null) {
        const raw = isWhole ? admin.raw : withoutAdminIds(admin.raw, word, aliasOf);
        return { ...base, raw, pairs: adminPairs(word, admin), reason: null, url: admin.url };
      }
      if (answer.outcome !== 'text') {
        return { ...base, raw: null, pairs: [], reason: answer.reason };
      }
      const raw = isWhole ? answer.text : withoutIds(answer.text, word, aliasOf);
      return { ...base, raw, pairs: answerPairs(word, answer.text), reason: null };
    },
  });
