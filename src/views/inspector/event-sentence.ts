/** Describes an event in a sentence: the protocol's own if it has one, otherwise a generic one. */

import * as strings from '#strings/events.ts';
import { unreachable } from '../../core/base/assert.ts';
import { abridged, lengthText, signed } from '../../core/base/words.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { operationText } from '../../core/model/trace/operation-text.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId, LossReason, TraceEvent } from '../../core/model/trace/trace-event.ts';
import { printFaultLine } from '../../core/scenario/text/print.ts';
import { isTransportStep } from '../../core/sim/network/transport/steps.ts';
import { promptNamed } from '../../core/sim/protocol/runtime.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { isUnresolved } from '../../core/sim/staging/written.ts';
import { strokeWords } from '../../core/sim/strokes/stroke-lines.ts';
import { withLabels } from '../../story/message-labels.ts';
import { namedRun, withNames } from '../../story/names.ts';
import type { NamedRun } from '../../story/user-texts.ts';
import { transportSentence } from './transport-sentence.ts';

export type Speaker = Pick<
  ProtocolDefinition,
  'caption' | 'sentence' | 'timers' | 'prompts' | 'logicalClock' | keyof NamedRun['protocol']
>;

/** The parts of a protocol that the event list needs. */
export type Narrator = Speaker & Pick<ProtocolDefinition, 'messages' | 'roles'>;

/** The maximum sentence length in characters. */
const LONGEST = 400;

const LOSSES: Readonly<Record<LossReason, string>> = {
  loss: strings.onTheWay,
  cut: strings.cutLink,
  dropped: strings.droppedByHand,
  crashed: strings.receiverIsDown,
  overflow: strings.queueIsFull,
  refused: strings.refusedByTransport,
};

/** The sentence for display: truncated, and with process names instead of ids. */
export function eventSentence(
  trace: Trace,
  id: EventId,
  protocol: Speaker,
  scenario?: Pick<Scenario, 'faults'> & NamedRun['scenario'],
): string {
  const named = scenario ? { protocol, scenario } : namedRun(protocol, trace.lanes);
  return abridged(withNames(named, wholeSentence(trace, id, protocol, scenario)), LONGEST);
}

export function wholeSentence(
  trace: Trace,
  id: EventId,
  protocol: Speaker,
  scenario?: Pick<Scenario, 'faults' | 'labels'>,
): string {
  const event = trace.event(id);
  if (event.kind === 'step' && isTransportStep(trace, id)) return transportSentence(event);
  const sentence = protocol.sentence(event) ?? genericSentence(event, trace, withLabels(protocol, scenario), scenario);
  const words = scenario && strokeWords({ trace, scenario }, id);
  return words ? `“${words}”: ${sentence}` : sentence;
}

/** If this `fault` event prompts a process to act (to take a local step, say), returns that process. */
export function promptedBy(
  trace: Trace,
  id: EventId,
  { prompts }: Speaker,
  scenario?: Pick<Scenario, 'faults'>,
): string | undefined {
  const fault = trace.kind(id) === 'fault' ? scenario?.faults[trace.subject(id)] : undefined;
  if (fault?.kind !== 'trigger') return undefined;
  const offered = prompts?.(fault.process, trace.lanes.slice(0, trace.serverCount)) ?? [];
  return promptNamed(offered, fault.timer) ? fault.process : undefined;
}

function genericSentence(
  event: TraceEvent,
  trace: Trace,
  protocol: Speaker,
  scenario: Pick<Scenario, 'faults'> | undefined,
): string {
  const who = event.process ?? strings.theWorld;
  switch (event.kind) {
    case 'send':
      return strings.sends(who, protocol.caption(event.type, event.payload), event.to);
    case 'receive':
      return strings.receives(who, protocol.caption(event.type, event.payload), event.from, event.copy);
    case 'lost':
      return strings.isLost(event.message, event.copy, LOSSES[event.reason]);
    case 'queued':
      return strings.joinsQueue(event.message, event.length);
    case 'astray':
      return strings.acknowledgementLost(event.from, event.to, LOSSES[event.reason]);
    case 'timer':
      return timerSentence(who, event, trace, protocol);
    case 'step':
      return `${who}: ${event.name}${detailText(event.detail)}`;
    case 'crash':
      return strings.crashes(who);
    case 'restart':
      return event.wiped ? strings.restartsWiped(who) : strings.restarts(who);
    case 'pause':
      return strings.isPaused(who);
    case 'resume':
      return strings.resumes(who);
    case 'clock':
      return strings.clockRuns(who, clockText(event));
    case 'invoke':
      return strings.startsOperation(who, operationText(trace.asked(event.operation)));
    case 'respond':
      return strings.getsAnswer(who, operationText(trace.asked(event.operation)));
    case 'fault': {
      const asked = promptedBy(trace, event.id, protocol, scenario);
      if (asked !== undefined) return strings.isAskedToAct(asked);
      return event.phase === 'begin'
        ? strings.begins(faultText(trace.subject(event.id), scenario))
        : strings.ends(faultText(trace.subject(event.id), scenario));
    }
    case 'moot':
      return strings.hasNoTarget(faultText(trace.subject(event.id), scenario));
    default:
      return unreachable(event);
  }
}

function detailText(detail: Readonly<Record<string, unknown>>): string {
  const parts = Object.entries(detail).map(
    ([name, value]) => `${name} ${typeof value === 'object' ? JSON.stringify(value) : String(value)}`,
  );
  return parts.length === 0 ? '' : ` ${parts.join(', ')}`;
}

function clockText({ offset, drift }: { readonly offset: number; readonly drift: number }): string {
  const ahead = offset === 0 ? '' : strings.clockError(lengthText(Math.abs(offset)), offset > 0);
  const rate = drift === 0 ? '' : strings.atPpm(signed(drift));
  return [ahead, rate].filter((part) => part !== '').join(', ') || strings.onTime;
}

function faultText(index: number, scenario: Pick<Scenario, 'faults'> | undefined): string {
  const fault = scenario?.faults[index];
  if (fault === undefined) return strings.faultNumber(index + 1);
  if (isUnresolved(fault) || (fault.staged && 'message' in fault)) return printFaultLine(fault);
  switch (fault.kind) {
    case 'partition':
      return `partition ${fault.groups.map((group) => group.join(' ')).join(' / ')}`;
    case 'cut':
    case 'degrade':
      return `${fault.kind} ${fault.from}${fault.bothWays ? '–' : '→'}${fault.to}`;
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'deliver':
    case 'lose':
      return `${fault.kind} ${fault.message}`;
    case 'hold':
      return 'hold';
    default:
      return `${fault.kind} ${fault.process}`;
  }
}

type Timeout = Extract<TraceEvent, { kind: 'timer' }>;

function timerSentence(who: string, event: Timeout, trace: Trace, { timers, prompts }: Speaker): string {
  const { timer, cause } = event;
  const byHand = cause !== undefined && trace.kind(cause) === 'fault';
  const prompt = byHand ? promptNamed(prompts?.(who, trace.lanes.slice(0, trace.serverCount)) ?? [], timer) : undefined;
  if (prompt !== undefined) return strings.promptedByHand(who, prompt.title);
  return strings.expires(who, timers.find(({ name }) => name === timer)?.title ?? timer);
}
