/** The sentences for a grant, and for a client's own judgement of its lease. */

import { joined, lengthText, secondsText } from '../../../core/base/words.ts';
import {
  type MessageQuery,
  type ProcessId,
  type Scenario,
  type StepsOf,
  type Telling,
  type Trace,
  tellObstacles,
  type World,
} from '../../../core/sim/define.ts';
import { resourceOf } from '../algorithm/cast.ts';
import { stillValid } from '../algorithm/holder.ts';
import { type steps, stepsIn } from '../algorithm/messages.ts';
import { nextToken } from '../algorithm/store.ts';
import { forgottenBy } from './owner.ts';
import { afterPause, NO_MESSAGES } from './tell-trouble.ts';

export type Step<Name> = Extract<StepsOf<typeof steps>, { name: Name }>;

export function ofGrant(step: Step<'grant'>, world: () => World, scenario: Scenario, past: Trace): Telling {
  const { id, process, detail } = step;
  const { client, token, ttl } = detail;
  const settled = `grants the lease to ${client}`;
  const also = exchange('Acquire', 'Grant', step);
  const focus = { ...NO_MESSAGES, also, settled: { type: 'Grant' } };
  const told: Telling = {
    text: `${process} ${settled}${lengthOf(ttl, scenario)}, with token ${token}: the number of this grant.`,
    title: `${client} gets token ${token}`,
    weight: 'key',
    phrases: { settled },
    focus,
  };
  const previous = stepsIn('grant', past, { latest: 2 }).find((one) => one.id < id);
  const former = previous?.detail.client;
  if (previous === undefined || former == null) return told;
  if (token <= previous.detail.token && forgottenBy(process, previous.at, world(), { scenario, trace: past })) {
    const now = `gave token ${previous.detail.token} to ${former}`;
    const fault = `gives token ${token} to ${client}`;
    return {
      ...told,
      text: `${process} ${now}, but forgot that in a crash. Now it ${fault}, so ${resourceOf(scenario.processes)} cannot tell which lease is newer.`,
      rule: nextToken,
      weight: 'harm',
      phrases: { now, fault },
      focus: { ...NO_MESSAGES, also: [{ type: 'Grant', to: former, until: previous.at }, ...also], fault: also[1] },
    };
  }
  if (former === client) return told;
  if (past.steps('release', previous.id).length > 0) {
    const now = `${former} has released the lease`;
    return {
      ...told,
      text: `${now}, so ${process} need not wait for it to expire. It ${settled}, with token ${token}.`,
      phrases: { now, settled },
      focus: { ...focus, also: [{ type: 'Release', from: former }, ...also] },
    };
  }
  if (past.steps('expire', previous.id).length === 0) return told;
  const obstacle = tellObstacles(world(), undefined, [former]) || tellObstacles(world(), former, [process]);
  const isSameStore = previous.process === process;
  const fault = `the lease of ${former} expired`;
  return {
    ...told,
    text: joined([
      obstacle,
      `${isSameStore ? 'The store' : 'The new leader'} had to wait until ${fault}. Now it ${settled}, with token ${token}.`,
    ]),
    phrases: { fault, settled },
    focus: {
      ...focus,
      key: 'Grant',
      missing: obstacle && isSameStore ? { type: 'Renew', from: former, words: 'no renewal' } : undefined,
    },
  };
}

export function ofCheck(
  { process, at, detail }: Step<'check'>,
  world: () => World,
  scenario: Scenario,
  past: Trace,
): Telling | undefined {
  const [grant] = stepsIn('grant', past, { latest: 1 });
  const owner = grant?.detail.client ?? process;
  const newer = { type: 'Grant', to: owner };
  const focus = { ...NO_MESSAGES, also: [{ type: 'Grant', to: process }, newer], settled: newer };
  if (!detail.valid) {
    const fault = 'it does not write';
    const settled = owner === process ? undefined : `The lease has gone to ${owner}`;
    const missing = { type: 'Write', from: process, to: resourceOf(scenario.processes), since: at, words: 'no write' };
    return afterPause(process, past, {
      text: joined([`${process} looks at its clock: its lease is over, so ${fault}.`, settled && `${settled}.`]),
      title: `${process} does not write`,
      rule: stillValid,
      weight: 'key',
      phrases: settled ? { fault, settled } : { fault },
      focus: { ...focus, missing },
    });
  }
  if (grant === undefined || owner === process) return undefined;
  const [own] = stepsIn('role', past, { process, latest: 1 });
  const cause = forgottenBy(grant.process, own?.at ?? at, world(), { scenario, trace: past })
    ? `${grant.process} forgot the lease of ${process} in a crash.`
    : ofClock(process, world(), scenario);
  const fault = `${process} still believes that it holds the lease`;
  const isCutOff = tellObstacles(world(), process, [grant.process]) !== '';
  const settled = `has granted it to ${owner}`;
  return {
    text: joined([cause, `${fault}, but ${grant.process} ${settled}.`]),
    title: 'A false holder',
    rule: stillValid,
    weight: 'harm',
    phrases: { fault, settled },
    focus: {
      ...focus,
      missing: isCutOff ? { type: 'Renew', from: process, to: grant.process, words: 'no renewal' } : undefined,
      key: 'Fetch',
      effects: true,
      fault: { type: ['Fetch', 'Write'], from: process },
    },
  };
}

function ofClock(process: ProcessId, { at, processes }: World, { flaws }: Scenario): string | undefined {
  const { drift = 0, reading = at } = processes.find(({ id }) => id === process)?.clock ?? {};
  if (drift < 0) return `The clock of ${process} runs ${-drift / 10_000} % slow.`;
  if (reading >= at || !flaws.includes('trust-local-clock')) return undefined;
  return `The clock of ${process} is ${lengthText(at - reading)} behind.`;
}

export function lengthOf(ttl: number, { flaws }: Scenario): string {
  return flaws.includes('never-expire') ? '' : ` for ${secondsText(ttl)}`;
}

/** A client's request to the store, and the answer of this step. */
export function exchange(
  request: string,
  answer: string,
  { at, process, detail }: Step<'grant' | 'renew' | 'deny'>,
): readonly MessageQuery[] {
  const client = detail.client ?? [];
  return [
    { type: request, from: client, to: process },
    { type: answer, from: process, to: client, since: at },
  ];
}
