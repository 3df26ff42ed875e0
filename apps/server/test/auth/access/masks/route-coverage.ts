import { roleGrants } from '../../../../src/auth/access/roles.ts';
import type { Who } from './masked-team.ts';
import { ALL_ROUTES, type Answer } from './sweep.ts';

/** Routes of which a sweep may see only refusals, by the reason. Every other route must succeed for those with its right. */
const REFUSED = {
  'A team of this test has no files, demo, saved connections, alerts or shared login.': [
    /^\w+ \/api\/files(\/(copy|report|repair|repair-plan))?$/,
    /^POST \/api\/demo\/(switch|pause|remove|scenario)$/,
    /^POST \/api\/server\/ensembles\/(find|read|kube|kube\/login\/cancel|add|edit|switch|remove)$/,
    /^POST \/api\/(alerts\/test|backups\/schedule|identity)$/,
  ],
  'The ensemble must keep its leader, members and sessions.': [
    /^POST \/api\/(ensemble\/control|ensemble\/members|sessions\/close)$/,
  ],
  'It reads no znode, and an answer takes several seconds of polls.': [/^GET \/api\/status\/stop$/],
  'It needs a failover, a running job or one that awaits approval.': [
    /^GET \/api\/ensemble\/failover$/,
    /^POST \/api\/jobs\/(cancel|approve|resume)$/,
  ],
  'The masks stop it for most roles, or it needs the ID or digest of one particular earlier answer.': [
    /^\w+ \/api\/backups\/(file|pin|accept|delete)$/,
    /^POST \/api\/bulk\/(delete|copy|replace|edit|cleanup)$/,
    /^POST \/api\/(past\/restore|transfer\/choose-differences|maintenance\/end|quota)$/,
  ],
};

/** Returns the routes that a sweep has not really exercised, each with the statuses that it got. */
export function uncoveredRoutes(who: Who, answers: readonly Answer[]): string[] {
  const byRoute = Map.groupBy(answers, ({ route }) => route);
  const patterns = Object.values(REFUSED).flat();
  return ALL_ROUTES.flatMap(([key, { right }]) => {
    const statuses = [...new Set(byRoute.get(key)?.map(({ status }) => status))];
    const wanted = [200];
    if (right === 'open' || !roleGrants(who, right)) wanted.push(403, 404, 409);
    else if (patterns.some((pattern) => pattern.test(key))) wanted.push(400, 403, 404, 409);
    return statuses.some((status) => wanted.includes(status)) ? [] : `${key}: ${statuses.join(' ')}`;
  });
}
