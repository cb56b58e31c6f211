/** Why a changed setting has its effect on this run. */
import { count, lengthText, listOf } from '../../../core/base/words.ts';
import { type FinishedRun, isOriginal, type SettingChange, type Trace } from '../../../core/sim/define.ts';
import { serversOf } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { options, SECOND } from '../algorithm/options.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (!isOriginal(run.scenario)) return undefined;
  if (change.name === 'policy') return ofPolicy(change, run.trace, before.trace);
  if (change.name === 'rate') return ofRate(Number(change.now), run);
  if (change.name !== 'waitDurationInOpenState') return undefined;
  const changes = stepsIn('breaker', run.trace);
  if (changes.length === 0) return 'No breaker opens in this run, so no server is ejected for any time.';
  const wait = lengthText(Number(change.now));
  return changes.some(({ detail }) => detail.phase === 'half-open')
    ? `An open breaker now waits ${wait} instead of ${lengthText(Number(change.before))} before it probes whether its server works again.`
    : `An open breaker waits ${wait} before it probes its server, and this run has no probe by its end.`;
}

function ofPolicy({ now, before }: SettingChange, trace: Trace, old: Trace): string | undefined {
  const forwards = stepsIn('forward', trace);
  if (forwards.length === 0) return undefined;
  if (now === 'leader') {
    const leaders = [...new Set(forwards.map(({ detail }) => detail.server))];
    return `Only a partition’s leader may serve its requests, so they all go to ${listOf(leaders)}.`;
  }
  const [missed = 0, oldMissed = 0] = [trace, old].map(
    (one) => stepsIn('forward', one).filter(({ detail }) => detail.ahead > 0 && detail.idle !== null).length,
  );
  if (missed === oldMissed || before === 'leader') return undefined;
  const looks =
    now === 'least-requests'
      ? 'compares all servers'
      : now === 'two-choices' || now === 'two-draws'
        ? 'compares only two random picks'
        : 'ignores the load';
  return `This policy ${looks}: it picks a busy server although another is idle ${count(missed, 'time')}, instead of ${oldMissed}.`;
}

function ofRate(rate: number, { scenario, trace }: FinishedRun): string | undefined {
  if (Object.keys(scenario.processOptions).length > 0 || scenario.options.policy === 'leader') return undefined;
  const servers = serversOf(scenario).length;
  const capacity = (servers * SECOND) / Number(scenario.options.service ?? options.service.fallback);
  if (rate > capacity)
    return `${count(servers, 'server')} can serve at most ${Math.round(capacity)} requests a second, so at ${rate} the queues grow.`;
  const forwards = stepsIn('forward', trace);
  return forwards.length > 0 && forwards.every(({ detail }) => detail.ahead === 0) && scenario.faults.length === 0
    ? 'At this rate a server has no other open request when it gets the next one.'
    : undefined;
}
