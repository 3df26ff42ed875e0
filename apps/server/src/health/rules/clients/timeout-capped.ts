import { diagnostic } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutEnsemble, type MemberIdentity, namesOf } from '../../engine/subjects.ts';
import { conf } from '../../facts/commands.ts';
import {
  type ServedSettings,
  servedSettings,
  USUAL_MAX_MS,
  USUAL_MIN_MS,
} from '../../facts/served-settings.ts';
import { sessionEnds } from '../../facts/session-ends.ts';
import { status } from '../../facts/status.ts';
import { traffic } from '../../facts/traffic.ts';
import { localize } from './localize.ts';

const LIMITS = ['maxSessionTimeout', 'minSessionTimeout'] as const;
const SEARCH = diagnostic("grep -sE 'sessionTimeout=|negotiated timeout' *.out *.log");

export const timeoutCapped = defineRule({
  id: 'timeout-capped',
  area: 'clients',
  level: 'soon',
  title: localize((t) => t.timeoutCapped.title),
  when: 'sessions have a timeout of exactly `maxSessionTimeout`, and one of them expired while connected; Advice if `maxSessionTimeout` is below 40 s or `minSessionTimeout` is above 10 s',
  needs: { status },
  uses: { traffic, conf, sessionEnds, servedSettings },
  check(
    { traffic: clients, conf: configs, status: { members }, sessionEnds: signs, servedSettings: served = [] },
    { gapsOf },
  ) {
    const gaps = [...gapsOf(traffic), ...gapsOf(conf)];
    if (clients === undefined || configs === undefined) return { findings: granted(served, members), gaps };
    // ClickHouse Keeper names its limits differently.
    if (!configs.some(({ value }) => value.has('maxSessionTimeout'))) return { isUnused: true, gaps };
    const paused = (signs?.expired ?? []).filter(({ wasSilent }) => wasSilent);
    const findings = LIMITS.flatMap((setting): FindingDraft[] => {
      const isMax = setting === 'maxSessionTimeout';
      const limits = new Map(configs.map(({ member, value }) => [member.id, Number(value.get(setting))]));
      const held = clients.filter(({ member, timeoutMs }) => timeoutMs === limits.get(member.id));
      const expired = paused.filter(
        ({ timeoutMs }) => isMax && [...limits.values()].includes(timeoutMs ?? 0),
      );
      const limitMs = (expired[0] ?? held[0])?.timeoutMs ?? null;
      if (limitMs === null) return [];
      if (isMax ? limitMs >= USUAL_MAX_MS && expired.length === 0 : limitMs <= USUAL_MIN_MS) return [];
      const facts = { setting, limitMs, hosts: held.map(({ host }) => host), expired: expired.length };
      return [
        {
          ...aboutEnsemble(members),
          key: setting,
          level: expired.length > 0 ? 'soon' : 'advice',
          value: held.length,
          texts: localize((t) => t.timeoutCapped.found(facts)),
          ...SEARCH,
        },
      ];
    });
    return { findings, gaps };
  },
});

/** Returns the unusual limits that Vivarium's own sessions have met. */
function granted(served: readonly ServedSettings[], members: readonly MemberIdentity[]): FindingDraft[] {
  return LIMITS.flatMap((setting): FindingDraft[] => {
    const [limitMs] = served.flatMap((each) => each[setting] ?? []);
    if (limitMs === undefined) return [];
    const names = namesOf(served.flatMap((each) => (each[setting] === limitMs ? each.member : [])));
    const texts = localize((t) => ({
      ...t.timeoutCapped.found({ setting, limitMs, hosts: [], expired: 0 }),
      ...t.timeoutCapped.granted({ setting, limitMs, names }),
    }));
    return [{ ...aboutEnsemble(members), key: setting, level: 'advice', texts, ...SEARCH }];
  });
}
