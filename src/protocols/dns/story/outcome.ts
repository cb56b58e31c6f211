/** How a run ended for the clients that looked names up. */

import { say } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import type { EndedRun, OutcomeTelling, Risk, RunSoFar, World } from '../../toolkit.ts';
import { count, joined } from '../../toolkit.ts';
import { addressExpires, answerIsValid } from '../algorithm/cache.ts';
import { AUTHORITY, isResolver } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { replyCounts } from '../algorithm/resolver.ts';

export function outcome(_: World, run: EndedRun): OutcomeTelling {
  const { trace, verdicts } = run;
  const lookups = trace.operations.filter(({ op }) => op === 'read');
  const answers = stepsIn('answer', trace);
  if (hasLostZone(run)) {
    const denials = deniedNames(run);
    const loss = say`${AUTHORITY} lost its disk, and with it the records of its zone.`;
    return {
      result: 'allowed',
      text: joined([loss, denials > 0 && say`Since then, ${count(denials, 'answer')} said “no such name”.`]),
    };
  }
  const old = oldAnswers(run);
  if (old.length > 0) {
    const fault = say`${old.length} of ${count(answers.length, 'answer')} ${old.length === 1 ? 'was' : 'were'} out of date`;
    const risk = run.matches.some(({ situation }) => situation === 'stale-beyond-ttl') ? riskIn(run) : undefined;
    const why =
      verdicts.every(({ holds }) => holds !== false) && old.some(({ detail }) => detail.cached)
        ? say` A cache may keep an answer until its own clock says that the time to live is over.`
        : '';
    return {
      result: 'allowed',
      text: risk ? say`<fault>${fault}</fault>. ${risk.text}` : say`<fault>${fault}</fault>.${why}`,
      risk,
      assumes: [replyCounts, answerIsValid, addressExpires],
      plain: say`${fault}.`,
    };
  }
  if (lookups.length === 0) return { result: 'open', text: 'Nobody has looked up a name.' };
  const cached = answers.filter(({ detail }) => detail.cached).length;
  return {
    result: 'fine',
    safe: answers.length > 0 ? 'No answer was out of date.' : '',
    text: say`<settled>Every answer was up to date when it was sent</settled>. ${cached} of ${count(answers.length, 'answer')} came from the cache.`,
    risk: riskIn(run),
  };
}

/** A slow clock stretches the time to live. That matters only if a name changes, and the resolver answers it later. */
function riskIn({ scenario, trace }: RunSoFar): Risk | undefined {
  for (const fault of scenario.faults) {
    if (fault.kind !== 'drift' || fault.ppm >= 0 || !isResolver(fault.process)) continue;
    const { process } = fault;
    const changes = new Map(stepsIn('change', trace).map(({ at, detail }) => [detail.name, at]));
    const hasLateHit = stepsIn('answer', trace, { process }).some(
      ({ at, detail }) => detail.cached && at > Math.max(fault.at, changes.get(detail.name) ?? Infinity),
    );
    const text = say`The clock of ${process} runs slow, so it can give an old answer after the time to live is over.`;
    if (hasLateHit) return { text, damage: 'stale-beyond-ttl' };
  }
  return undefined;
}

/** The answers that differed from the authority's record when they were sent. */
export function oldAnswers(run: RunSoFar) {
  const changes = stepsIn('change', run.trace);
  const wipe = wipedAt(run, AUTHORITY);
  return stepsIn('answer', run.trace).filter(({ id, at, detail }) => {
    const latest = changes.findLast((change) => change.id < id && change.detail.name === detail.name);
    if (wipe <= at && wipe > (latest?.at ?? -1)) return detail.value !== null;
    return latest !== undefined && latest.detail.value !== detail.value;
  });
}

function deniedNames(run: RunSoFar): number {
  const wipe = wipedAt(run, AUTHORITY);
  return stepsIn('answer', run.trace).filter(({ at, detail }) => at >= wipe && detail.value === null).length;
}

export function hasLostZone(run: RunSoFar): boolean {
  const wipe = wipedAt(run, AUTHORITY);
  return (
    wipe >= 0 &&
    (run.scenario.initial[AUTHORITY] !== undefined || stepsIn('change', run.trace).some(({ at }) => at < wipe))
  );
}
