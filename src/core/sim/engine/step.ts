/** The event loop: takes the next item that is due and executes it. Nothing else advances a run. */
import { present } from '../../base/assert.ts';
import type { MessageInFlight } from '../network/message.ts';
import { settle } from './by-hand.ts';
import { beginFault, endFault, finishWipe } from './fault.ts';
import { arrive, ensureStarted, handOver, request, wake } from './process.ts';
import type { ProcessRecord } from './process-record.ts';
import type { SimulationState } from './simulation-state.ts';

/** The time of the next step; Infinity if nothing is pending. */
export function nextAt(state: SimulationState): number {
  if (state.handovers.length > 0) return state.now;
  const phase = state.script.phases[state.phases]?.at ?? Number.POSITIVE_INFINITY;
  const requestAt = state.script.requests.at(state.requests);
  const message = nextArrival(state)?.at ?? Number.POSITIVE_INFINITY;
  let due = message;
  for (const record of state.records) {
    if (record.next !== undefined && record.next.dueAt < due) due = record.next.dueAt;
  }
  return Math.min(phase, requestAt, Math.max(due, earliest(state)));
}

/** The time from which messages and timers can be handled. They wait for a fault that comes right after an event. */
function earliest({ now, events, script: { interruptions } }: SimulationState): number {
  return interruptions.size > 0 && (interruptions.get(now + 1) ?? events) < events ? now + 1 : now;
}

/** Applies the faults at time 0, then starts every process that is up. */
export function startAll(state: SimulationState): void {
  for (let phase = state.script.phases[0]; phase?.at === 0; phase = state.script.phases[state.phases])
    carryOutPhase(state, phase);
  for (const record of state.records) ensureStarted(state, record);
  if (state.holds > 0) settle(state);
  state.resolver?.afterStep();
}

export function step(state: SimulationState): void {
  state.steps += 1;
  executeNext(state);
  if (state.holds > 0) settle(state);
  state.resolver?.afterStep();
}

function nextArrival({ holds, inFlight }: SimulationState): MessageInFlight | undefined {
  return holds > 0 ? undefined : inFlight.first;
}

/** Ties go to faults, then client requests, then messages and timers in order of creation. */
function executeNext(state: SimulationState): void {
  if (state.handovers.length > 0) {
    const { first } = state.handovers;
    return first?.kind === 'restart' ? finishWipe(state, first) : handOver(state);
  }
  const message = nextArrival(state);
  let at = message?.at ?? Number.POSITIVE_INFINITY;
  let sequence = message?.sequence ?? 0;
  let due: ProcessRecord | undefined;
  for (const record of state.records) {
    const timer = record.next;
    if (timer === undefined || timer.dueAt > at || (timer.dueAt === at && timer.sequence > sequence)) continue;
    due = record;
    at = timer.dueAt;
    sequence = timer.sequence;
  }
  // Items that waited for a paused process or the end of a hold are overdue and run now.
  at = Math.max(at, earliest(state));
  const phase = state.script.phases[state.phases];
  const requestAt = state.script.requests.at(state.requests);
  if (phase !== undefined && phase.at <= at && phase.at <= requestAt) return carryOutPhase(state, phase);
  if (requestAt <= at) return carryOutRequest(state, requestAt);
  state.now = at;
  if (due !== undefined) return wake(state, due);
  arrive(state, present(state.inFlight.pop(), 'message that is due'));
}

function carryOutPhase(
  state: SimulationState,
  { at, fault, phase }: SimulationState['script']['phases'][number],
): void {
  state.now = at;
  state.phases += 1;
  if (phase === 'end') return endFault(state, fault);
  state.resolver?.begin(present(state.scenario[phase === 'request' ? 'workload' : 'faults'][fault], 'line'));
  if (phase === 'begin') beginFault(state, fault);
}

function carryOutRequest(state: SimulationState, at: number): void {
  state.now = at;
  const index = state.requests++;
  const client = state.script.requests.client(index);
  const record = present(state.records[present(state.laneOf.get(client), 'lane of a client')], 'client');
  if (record.status === 'paused') record.requests = record.requests.push(index);
  else if (record.status === 'up') request(state, record, index);
}
