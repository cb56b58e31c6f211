import { type EndedRun, type OutcomeTelling, type World, withStatus } from '../../toolkit.ts';
import { lastSent } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';
import { riskIn, tellAllAnswered, timeoutsIn, waitsFor } from './work.ts';

/** With more requests than this, the totals say more than any one timeout. */
const MANY = 20;

export function outcome(world: World, { scenario, trace, verdicts }: EndedRun): OutcomeTelling {
  const { operations } = trace;
  if (operations.length === 0) return { result: 'open', text: strings.noRequest };
  const timeouts = timeoutsIn(trace);
  const isUnnoticed = verdicts.some(({ claim, holds }) => claim === 'silence-noticed' && holds === false);
  const stuck = isUnnoticed && withStatus(world, 'up', scenario.clients).find((id) => waitsFor(id, world));
  if (stuck && timeouts.length === 0) {
    const since = lastSent('Request', trace, ({ from }) => from === stuck)?.at;
    const also = [
      { type: 'Request', from: stuck, since },
      { type: 'Reply', to: stuck, since },
    ];
    return { result: 'allowed', text: strings.endWaiting(stuck), focus: { also }, isKey: true };
  }
  const failed = timeouts.filter(({ isFailed }) => isFailed);
  const wrong = failed.filter(({ isExecuted }) => isExecuted).length;
  if (wrong > 1) return { result: 'allowed', text: strings.endFalseFailures(wrong, failed.length) };
  return {
    result: 'fine',
    text: tellAllAnswered(trace),
    risk: timeouts.length === 0 ? riskIn(world, scenario) : undefined,
    safe: timeouts.length > 0 ? strings.timeoutTellsNothing : undefined,
    isKey: operations.length > MANY || (timeouts.length === 0 && operations.some(({ status }) => status === 'unknown')),
  };
}
