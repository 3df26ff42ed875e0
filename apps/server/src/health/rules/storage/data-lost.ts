import { diagnostic } from '../../engine/diagnostic-command.ts';
import { localizeCommon } from '../../engine/localize.ts';
import { defineRule } from '../../engine/rule.ts';
import { aboutEnsemble } from '../../engine/subjects.ts';
import { status } from '../../facts/status.ts';
import { localize } from './localize.ts';

/** Needs an earlier view of the tree, so `doctor` reports only a loss that happens while it watches. */
export const dataLost = defineRule({
  id: 'data-lost',
  area: 'data',
  level: 'now',
  title: localize((t) => t.dataLost.title),
  when: 'the servers have a different tree than the one Vivarium saw before',
  alert: { forMs: 0, resolveAfterMs: 0 },
  procedure: 'restore',
  needs: { status },
  check({ status: { members, standing, client } }, context) {
    const { otherTree } = standing;
    if (otherTree !== undefined) {
      const texts = localize((t) => t.dataLost.found(otherTree.expectedZxid, otherTree.foundZxid));
      const folders = diagnostic("grep -E '^data(Log)?Dir' zoo.cfg");
      return { findings: [{ ...aboutEnsemble(members), sinceMs: otherTree.sinceMs, texts, ...folders }] };
    }
    // Trees are compared when a session is established.
    if (client.state !== 'connected')
      return { gaps: [{ code: 'noSession', reason: localizeCommon((t) => t.noSession) }] };
    return { summary: localize((t) => t.dataLost.summary(context.roughNowMs - context.startedMs)) };
  },
});
