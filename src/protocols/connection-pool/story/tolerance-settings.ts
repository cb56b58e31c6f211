/** Why a changed setting has its effect on this run. */
import { count, lengthText } from '../../../core/base/words.ts';
import { type FinishedRun, isOriginal, type SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const { name } = change;
  const { scenario, trace } = run;
  if (!isOriginal(scenario) || !['pool', 'sockets', 'interval'].includes(name)) return undefined;
  const numberOf = (id: 'msl' | 'sockets' | 'interval' | 'pool') =>
    Number(scenario.options[id] ?? options[id].fallback);
  const timeWait = lengthText(2 * numberOf('msl'));
  const reuses = stepsIn('reuse', trace).length;
  if (name === 'pool') {
    if (change.now === 0)
      return stepsIn('time-wait', trace).length > 0
        ? `Without a pool each request opens and closes a connection, whose socket then stays in TIME-WAIT for ${timeWait}.`
        : undefined;
    if (change.before === 0 && reuses > 0)
      return `The client reuses an open connection for ${count(reuses, 'request')}, which saves a handshake and a new socket each time.`;
    return reuses > 0 && [run, before].every((one) => stepsIn('answer', one.trace).every(({ detail }) => detail.isKept))
      ? 'With either size, the pool has room for every connection that becomes idle.'
      : undefined;
  }
  const sockets = numberOf('sockets');
  const shortages = stepsIn('no-socket', trace);
  if (shortages.length === 0) {
    const most = stepsIn('sockets', trace).reduce(
      (peak, { detail }) => Math.max(peak, detail.states.filter((state) => state !== 'free').length),
      0,
    );
    return `The client never needs more than ${count(most, 'socket')} at once, and it has ${sockets}.`;
  }
  const needed = Math.floor((2 * numberOf('msl')) / numberOf('interval'));
  return numberOf('pool') === 0 && needed >= sockets && shortages.some(({ detail }) => detail.waiting > 0)
    ? `TIME-WAIT holds each socket for ${timeWait}, so a request every ${lengthText(numberOf('interval'))} needs more than ${count(needed, 'socket')}. The client has ${sockets}.`
    : undefined;
}
