/** Why a changed setting has its effect on this run. */
import { count, lengthText } from '../../../core/base/words.ts';
import { type FinishedRun, isOriginal, type SettingChange, type Trace } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const { scenario, trace } = run;
  if (!isOriginal(scenario) || Object.keys(scenario.processOptions).length > 0) return undefined;
  if (change.name === 'retry') return ofRetry(change, run.trace, before.trace);
  if (change.name !== 'capacity' && change.name !== 'timeout') return undefined;
  const longest = stepsIn('enqueue', trace).reduce((most, { detail }) => Math.max(most, detail.length), 0);
  if (change.name === 'capacity' && [run, before].every((one) => stepsIn('drop', one.trace).length === 0))
    return `The queue never holds more than ${count(longest, 'request')}, so this limit drops none.`;
  const work = longest * Number(scenario.options.service ?? options.service.fallback);
  const timeout = Number(scenario.options.timeout ?? options.timeout.fallback);
  const queue = `The queue reaches ${count(longest, 'request')}, or ${lengthText(work)} of work`;
  if (stepsIn('late', trace).length === 0)
    return work < timeout && scenario.faults.length === 0
      ? `${queue}, so a request that gets in is served within the timeout of ${lengthText(timeout)}.`
      : undefined;
  return work >= timeout
    ? `${queue}. With a timeout of ${lengthText(timeout)}, the server then answers tries that have already timed out.`
    : undefined;
}

function ofRetry({ now }: SettingChange, trace: Trace, old: Trace): string | undefined {
  const retries = stepsIn('retry', trace).length;
  const oldRetries = stepsIn('retry', old).length;
  if (retries + oldRetries + stepsIn('wait', trace).length === 0)
    return 'No request is retried in this run, so the way of retrying does not matter.';
  if (now === 'at-once')
    return retries > oldRetries
      ? `Each timeout adds a new try to the load at once, so the retries rise from ${oldRetries} to ${retries}.`
      : undefined;
  return retries < oldRetries
    ? `Senders wait before they retry, which takes load off the server: the retries fall from ${oldRetries} to ${retries}.`
    : undefined;
}
