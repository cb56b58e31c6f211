/** How a run ended for the data that the lease protects. */

import { say, type Words } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import type { EndedRun, EventId, OutcomeTelling, ProcessId, Risk, RunSoFar, Trace, World } from '../../toolkit.ts';
import { count, eventsOfKind, listOf, statesIn } from '../../toolkit.ts';
import { resourceOf, storesOf } from '../algorithm/cast.ts';
import { leaseEnd, stillValid } from '../algorithm/holder.ts';
import { lastStep, losesUpdate, payloadAt, stepsIn, type WriteStep } from '../algorithm/messages.ts';
import { isCurrentToken, isCurrentVersion, resourceMachine } from '../algorithm/resource.ts';
import { keepsToken, nextToken } from '../algorithm/store.ts';
import { DIFFERENT_LENGTHS, TOO_MUCH_DRIFT } from '../claims/claims.ts';
import { isForged } from './owner.ts';

const DAMAGE = 'lost-lease-trusted';

/** The risk of each premise that can fail, by the claim's message about it. */
const RISKS: ReadonlyMap<string, Risk> = new Map([
  [
    TOO_MUCH_DRIFT,
    { text: 'The clocks drift more than assumed, so a holder can trust an expired lease.', damage: DAMAGE },
  ],
  [
    DIFFERENT_LENGTHS,
    { text: 'The clients disagree on the length of a lease, so one can take it too early.', damage: DAMAGE },
  ],
]);

/** Only `lease` has the claim with these premises: fencing tokens need no clocks. */
export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const told = ofData(world, run);
  if (told.result !== 'fine') return told;
  const [risk] = run.verdicts.flatMap(({ message }) => RISKS.get(message) ?? []);
  if (risk === undefined) return { ...told, risk: riskOfWipe(run) };
  const [grant, check] = run.matches.find(({ situation }) => situation === DAMAGE)?.events ?? [];
  if (grant === undefined || check === undefined) return { ...told, risk };
  const plain = say`<fault>${run.trace.lanes[run.trace.lane(check)]} trusted its lease when another client had it</fault>, but no update is lost.`;
  return { ...told, result: 'allowed', text: say`${plain} ${risk.text}`, plain, risk };
}

function riskOfWipe(run: RunSoFar): Risk | undefined {
  const [store, other] = storesOf(run.scenario.processes);
  const grant = stepsIn('grant', run.trace)[0];
  if (!store || other || !grant || wipedAt(run, store) < grant.at) return undefined;
  return { text: say`${store} lost its disk and forgot its grants, so it can grant a lease or a token twice.` };
}

function ofData(world: World, run: RunSoFar): OutcomeTelling {
  const { scenario, trace } = run;
  const writes = stepsIn('write', trace).map(({ detail }) => detail);
  const accepted = writes.filter((one) => one.accepted);
  const late = accepted.find(losesUpdate);
  if (late !== undefined) {
    const fault = say`An update is lost`;
    const overwritten = accepted[accepted.indexOf(late) - 1];
    return {
      result: 'allowed',
      text: say`<fault>${fault}</fault>: ${tellLoss(late, overwritten, trace)}.`,
      assumes: [nextToken, keepsToken],
      plain: say`${fault}: ${late.client} overwrote a value that it had not read.`,
    };
  }
  const [skipped] = skippedWrites(run);
  if (skipped !== undefined)
    return {
      result: 'allowed',
      text: say`An update is lost: ${skipped} used a token that had been used before, and its write was taken for a copy.`,
    };
  const lost = lostUpdates(world, trace);
  const resource = resourceOf(scenario.processes);
  if (lost > 0 && wipedAt(run, resource) >= 0)
    return { result: 'allowed', text: say`${resource} lost its disk, and with it ${count(lost, 'update')}.` };
  if (accepted.length === 0)
    return { result: 'open', safe: '', text: 'The run ends before the resource has accepted a write.' };
  const settled = say`No update is lost`;
  const writers = [...new Set(accepted.map(({ client }) => client))];
  const who = writers.length > 3 ? count(writers.length, 'client') : listOf(writers);
  const refused = writes.length - accepted.length;
  const isLate = lastStep('forge', trace) === undefined;
  const summary = (noun: string) =>
    say`<settled>${settled}</settled>. The resource accepted ${count(accepted.length, 'write')} from ${who}${refused > 0 ? say`, and refused ${count(refused, noun)}` : ''}.`;
  return {
    result: 'fine',
    safe: say`${settled}.`,
    text: summary(isLate ? 'late write' : 'write'),
    assumes: [isCurrentToken, isCurrentVersion, nextToken, keepsToken, leaseEnd, stillValid],
    plain: summary('write'),
    // A late write sets the value that is there already.
    toleratesFlaws: scenario.options.update === 'idempotent' && scenario.flaws.join() === 'no-check-at-store',
  };
}

function tellLoss(write: WriteStep, overwritten: WriteStep | undefined, trace: Trace): Words {
  if (isForged(write, trace)) return say`${write.client} forged token ${write.token} and overwrote a newer value`;
  return overwritten && (overwritten.token < write.token || isForged(overwritten, trace))
    ? say`${write.client} overwrote a late write from ${overwritten.client}, which it had not read`
    : say`a late write from ${write.client} overwrote a newer value`;
}

export function acceptedWrites(trace: Trace) {
  return stepsIn('write', trace).filter(({ detail }) => detail.accepted);
}

/** An increment adds one, so the value shows how many are missing. */
export function lostUpdates(world: World, trace: Trace): number {
  const writes = acceptedWrites(trace);
  const [resource] = statesIn(resourceMachine, world);
  const value = resource?.value ?? 0;
  if (resource?.isIdempotent) {
    const isLastGone = value !== (writes.at(-1)?.detail.value ?? value);
    return writes.filter(({ detail }) => losesUpdate(detail)).length + Number(isLastGone);
  }
  return Math.min(writes.length, Math.max(0, (writes[0]?.detail.value ?? 0) - 1 + writes.length - value));
}

/** The senders of writes that were confirmed but never handled, because their token and number had been seen before. */
export function skippedWrites({ scenario, trace }: RunSoFar): readonly ProcessId[] {
  const handled = new Set(trace.steps('write').map((id) => trace.address(trace.cause(id))));
  return eventsOfKind(trace, 'receive')
    .filter((id) => trace.word(id) === 'Write' && !handled.has(trace.address(id)))
    .filter((id) => scenario.options.update !== 'idempotent' || !findsItsValue(id, trace))
    .map((id) => trace.lanes[trace.from(id)] ?? '');
}

function findsItsValue(arrival: EventId, trace: Trace): boolean {
  const last = lastStep('write', trace.prefix(arrival), ({ detail }) => detail.accepted);
  return last?.detail.value === payloadAt('Write', trace, trace.cause(arrival))?.value;
}
