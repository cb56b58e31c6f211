/** Why a changed setting has its effect on this run. */
import { count } from '../../../core/base/words.ts';
import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name === 'mode') return ofMode(change, run, before);
  const longest = longestRoute(run);
  if (change.name === 'links') {
    if (hasBadNews(run) || hasBadNews(before)) return undefined;
    const [now = 0, old = 0] = [run, before].map(({ trace }) =>
      Math.max(
        0,
        ...new Map(stepsIn('route', trace).map(({ process, detail }) => [process, detail.hops ?? 0])).values(),
      ),
    );
    return now === old
      ? undefined
      : `A route spreads one hop with each update, and the longest route now has ${count(now, 'hop')} instead of ${old}.`;
  }
  if (change.name !== 'infinity') return undefined;
  const limit = Number(change.now);
  if (longest + 1 < Math.min(limit, Number(change.before)))
    return `No route ever has more than ${count(longest, 'hop')}, so no distance reaches this limit.`;
  return (countsUp(run) || countsUp(before)) &&
    stepsIn('route', run.trace).some(({ detail }) => detail.reason === 'infinity')
    ? `Routers in a loop add one hop with each update, and give the route up only when they reach ${limit}.`
    : undefined;
}

function ofMode({ now }: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (!hasBadNews(run) && !hasBadNews(before))
    return 'No route breaks in this run, so there is no loop for an announcement to prevent.';
  if (countsUp(run))
    return now === 'distance'
      ? 'A distance does not show that a route leads back through the router itself, so routers count each other up.'
      : undefined;
  if (!countsUp(before) || now === 'distance') return undefined;
  return now === 'path'
    ? 'A router rejects every path that contains itself, so no loop can count up.'
    : 'A router announces ∞ to its own next hop, so that neighbor does not take the broken route back.';
}

function longestRoute({ trace }: FinishedRun): number {
  return stepsIn('route', trace).reduce((most, { detail }) => Math.max(most, detail.hops ?? 0), 0);
}

/** Only a loop makes a route as long as the number of routers. */
function countsUp(run: FinishedRun): boolean {
  return longestRoute(run) >= run.scenario.processes.length;
}

function hasBadNews({ scenario, trace }: FinishedRun): boolean {
  return (
    scenario.faults.length > 0 ||
    stepsIn('route', trace).some(({ detail }) => (detail.hops ?? Infinity) > (detail.oldHops ?? Infinity))
  );
}
