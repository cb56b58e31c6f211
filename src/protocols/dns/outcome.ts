/** How a run ended for the clients that looked names up. */

import { count } from '../../base/words.ts';
import type { OutcomeTelling, RunSoFar, Trace, World } from '../../sim/define.ts';
import { wipedAt } from '../common/past-events.ts';

import { AUTHORITY } from './cast.ts';
import { stepsIn } from './messages.ts';

export function outcome(_: World, { trace, scenario }: RunSoFar): OutcomeTelling {
  const lookups = trace.operations.filter(({ op }) => op === 'read');
  const answers = stepsIn('answer', trace);
  const wipe = wipedAt({ trace, scenario }, AUTHORITY);
  const hadRecords = scenario.initial[AUTHORITY] !== undefined || stepsIn('change', trace).some(({ at }) => at < wipe);
  if (wipe >= 0 && hadRecords)
    return { result: 'harm', text: `${AUTHORITY} lost its disk, and with it the records of its zone.` };
  const old = oldAnswers(trace);
  if (old.length > 0) {
    const fault = `${old.length} of ${count(answers.length, 'answer')} ${old.length === 1 ? 'was' : 'were'} out of date`;
    const why =
      scenario.flaws.length === 0 && old.some(({ detail }) => detail.cached)
        ? ' A cache keeps an answer until its own clock says that the time to live is over.'
        : '';
    return { result: 'harm', text: `${fault}.${why}`, phrases: { fault } };
  }
  if (lookups.length === 0) return { result: 'open', text: 'Nobody has looked up a name.' };
  const settled = 'Every answer was up to date when it was sent';
  const cached = answers.filter(({ detail }) => detail.cached).length;
  return {
    result: 'fine',
    safe: answers.length > 0 ? 'No answer was out of date.' : '',
    text: `${settled}. ${cached} of ${count(answers.length, 'answer')} came from the cache.`,
    phrases: { settled },
  };
}

/** The answers that differed from the authority's record when they were sent. */
export function oldAnswers(trace: Trace) {
  const changes = stepsIn('change', trace);
  return stepsIn('answer', trace).filter(({ id, detail }) => {
    const latest = changes.findLast((change) => change.id < id && change.detail.name === detail.name);
    return latest !== undefined && latest.detail.value !== detail.value;
  });
}
