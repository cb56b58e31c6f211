/** Finds the time at which an action's fault has a target: the playhead, or else the nearest time that has one. */
import * as strings from '#strings/topic-controls.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import type { Fault, TrueTime } from '../../../core/model/scenario.ts';
import { faultsOnSend, sendsHitBy } from '../../../core/model/trace/fault-hits.ts';
import { advance, rewind, type Simulation, worldAt } from '../../../core/sim/engine/simulation.ts';
import { messagesIn, startingAt } from '../../../core/sim/staging/lines.ts';
import { withRolesResolved } from '../../../core/sim/staging/roles.ts';
import { isSameLine, isUnresolved, staged, writtenOf } from '../../../core/sim/staging/written.ts';
import { momentAfter } from '../../../store/edit-moment.ts';
import { addFault } from '../../../store/edits.ts';
import { whyExcluded } from '../../../story/excluded-fault.ts';
import { afterGoOn } from '../../../story/longer-run.ts';
import { titleOf } from '../offers/fault-title.ts';
import { type EditPoint, faultOffer, type Offer } from '../offers/offer.ts';
import { parseLine } from '../offers/parse-line.ts';
import { holdersAmong } from './holders-among.ts';

export interface TimedOffer extends Offer {
  /** When it takes effect. That is the playhead, unless a fault finds no target there. */
  readonly at: TrueTime;
}

/** The runs that look for a target are computed within the press. */
const MAX_WORK = 200_000;
/** Each change of role that is looked at needs a replay. */
const MAX_ROLE_CHANGES = 100;

/** So many messages of one type are a stream. */
const STREAM = 12;

/** It allows every fault. The run's own model judges the fault once that has its time. */
const ANY_FAULT = { timing: 'asynchronous', process: 'arbitrary' } as const;

/** `text`: a line without its time, or one with `when` or `@`. */
export function placeFault(run: Simulation, point: EditPoint, text: string): Result<TimedOffer, string> {
  const lenient = { ...point, scenario: { ...point.scenario, model: ANY_FAULT } };
  const parsed = parseLine(lenient, /^(when |@)/.test(text) ? text : `@0s ${text}`);
  const [fault] = parsed.ok ? parsed.value.faults : [];
  if (fault === undefined) return fail(parsed.ok ? text : parsed.error);
  const { line, condition } = writtenOf(fault);
  if (text.startsWith('@') || condition !== undefined) return firstThatHits(run, [fault], strings.neverHappens);
  const messages = messagesIn(line);
  if (messages === undefined) return atRole(run, point, line);
  // After the last such message, the action goes back.
  const tries = [point.at, ...middleOfStream(run, messages), 0].map((at) =>
    staged({ line: startingAt(line, at) }, run.scenario),
  );
  return firstThatHits(run, tries, strings.noSuchMessage);
}

/** The time of the middle one, if many messages have this type. The first of a stream is seldom typical. */
function middleOfStream({ trace }: Simulation, messages: string): readonly TrueTime[] {
  const words = messages.split(' ');
  const times: TrueTime[] = [];
  for (let id = trace.next('send', 0); id < trace.length; id = trace.next('send', id + 1))
    if (words.includes(trace.word(id))) times.push(trace.at(id));
  const middle = Math.floor(times.length / 2);
  return times.length < STREAM ? [] : times.slice(middle, middle + 1);
}

/** If nobody has the role now, the fault waits for the next process that gets it. */
function atRole(run: Simulation, point: EditPoint, line: Fault): Result<TimedOffer, string> {
  const { protocol, scenario } = run;
  const offerAt = ({ world, at }: Pick<EditPoint, 'world' | 'at'>): Result<TimedOffer, string> => {
    const servers = world.processes.filter(({ client }) => !client);
    const holders = holdersAmong(protocol, servers);
    const plain = withRolesResolved(startingAt(line, at), { holders, clients: scenario.clients, it: undefined });
    if (!plain.ok)
      return fail(strings.nobodyIs(protocol.roles.find(({ id }) => id === plain.error)?.title ?? plain.error));
    const offer = faultOffer({ ...point, world, at }, '', plain.value);
    // A fault that the model has shortened would not be what the action's title says.
    return ok({ ...offer, obstacle: offer.obstacle ?? offer.note, at });
  };
  const now = offerAt(point);
  if (now.ok) return now;
  const longer = advance(rewind(run, afterGoOn(scenario))[0], Number.POSITIVE_INFINITY, MAX_WORK);
  for (const change of longer.trace.steps('role', longer.trace.countAt(point.world.at)).slice(0, MAX_ROLE_CHANGES)) {
    const time = longer.trace.at(change);
    const later = offerAt({ world: worldAt(longer, time), at: momentAfter(longer, time) });
    if (later.ok) return ok(withRoom(later.value, run, longer));
  }
  return now;
}

function firstThatHits(run: Simulation, faults: readonly Fault[], reason: string): Result<TimedOffer, string> {
  const index = run.scenario.faults.length;
  for (const fault of faults) {
    if (run.scenario.faults.some((one) => isSameLine(one, fault))) return fail(strings.isDoneAlready);
    const excluded = whyExcluded(fault, run.scenario);
    if (excluded !== undefined) return fail(excluded);
    const edit = addFault(fault);
    const tried = advance(rewind(run, edit(afterGoOn(run.scenario)))[0], Number.POSITIVE_INFINITY, MAX_WORK);
    const at = timeOfHit(tried, index);
    if (at !== undefined && hitsLostMessage(tried, index)) {
      const later = staged({ line: startingAt(writtenOf(fault).line, at + 1) }, run.scenario);
      return firstThatHits(run, [later, ...faults.slice(faults.indexOf(fault) + 1)], reason);
    }
    const label = titleOf(tried, tried.scenario.faults[index] ?? fault);
    if (at !== undefined) return ok(withRoom({ title: label, label, edit, at }, run, tried));
  }
  return fail(reason);
}

/** Whether its only message is one that the run drops by its address, so that the press would change nothing. */
function hitsLostMessage({ scenario, trace }: Simulation, index: number): boolean {
  const [send, second] = sendsHitBy(trace, index);
  if (send === undefined || second !== undefined || scenario.faults[index]?.staged?.condition) return false;
  return faultsOnSend(trace, scenario, send).some((one) => one.kind === 'drop' && one.staged === undefined);
}

function timeOfHit({ scenario, trace }: Simulation, index: number): TrueTime | undefined {
  const fault = scenario.faults[index];
  if (fault === undefined || isUnresolved(fault)) return undefined;
  if (fault.staged?.messages === undefined) return fault.at;
  const [send] = sendsHitBy(trace, index);
  return send === undefined ? undefined : trace.at(send);
}

/** A target after the end of the run makes the run longer. */
function withRoom(offer: TimedOffer, run: Simulation, longer: Simulation): TimedOffer {
  if (offer.at < run.scenario.duration || longer.scenario.duration === run.scenario.duration) return offer;
  return { ...offer, edit: (before) => offer.edit(afterGoOn(before)) };
}
