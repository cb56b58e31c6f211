/** Why a changed setting has its effect on this run. */
import { count } from '../../../core/base/words.ts';
import { eventsOfKind, type FinishedRun, type SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export function ofSetting(change: SettingChange, run: FinishedRun): string | undefined {
  const { scenario, trace } = run;
  if (change.name === 'processes')
    return scenario.options.targets === 'random'
      ? undefined
      : `Each node still probes only one node in a period, so it takes ${count(scenario.processes.length - 1, 'period')} to probe all others.`;
  if (change.name !== 'suspicionPeriods' || scenario.flaws.includes('ignore-incarnations')) return undefined;
  const suspicions = stepsIn('suspect', trace);
  if (suspicions.length === 0) return 'No node is suspected in this run, so no node needs time to refute.';
  const periods = count(Number(change.now), 'period');
  const removals = stepsIn('remove', trace).filter(({ detail }) => detail.from === null);
  const crashed = eventsOfKind(trace, 'crash').map((id) => trace.lanes[trace.lane(id)]);
  const wrong = removals.find(({ detail }) => !crashed.includes(detail.member));
  if (wrong)
    return `No refutation reaches ${wrong.process} within ${periods}, so it removes ${wrong.detail.member}, which has not crashed.`;
  if (removals.length > 0)
    return eventsOfKind(trace, 'restart').length === 0
      ? `A crashed node cannot refute, so it stays in the list until a suspicion has lasted ${periods}.`
      : undefined;
  const news = stepsIn('alive', trace);
  const isRefuted = suspicions.every((one) =>
    news.some(
      ({ id, process, detail }) => id > one.id && process === one.process && detail.member === one.detail.member,
    ),
  );
  return isRefuted
    ? `Every node that suspects another hears the refutation before its limit of ${periods} is over.`
    : undefined;
}
