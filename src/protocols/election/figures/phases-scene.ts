/** Every message of an election, wave by wave. Of the routine ones, only pings to a crashed leader are drawn. */

import type { Badge, Phase, PhaseReader, RunSoFar, Scenario, Scene, Send, TraceEvent, World } from '../../toolkit.ts';
import { isInForce } from '../../toolkit.ts';
import { messageOf, stepOf } from '../algorithm/messages.ts';
import { scene } from './scene.ts';

export function phasesScene(world: World, run: RunSoFar): Scene {
  const { crowd: _, ...cards } = scene(world, run);
  return { ...cards, phases: { lanes: run.scenario.processes.toReversed(), bands } };
}

function bands(scenario: Scenario): PhaseReader {
  return { usual: [], phaseOf: (send) => phaseOf(send, scenario), badgeOf };
}

function phaseOf(send: Send, { faults }: Scenario): Phase | undefined {
  const message = messageOf(send);
  switch (message?.type) {
    case 'Ping':
      return faults.some((fault) => fault.kind === 'crash' && fault.process === send.to && isInForce(fault, send.at))
        ? { title: 'ping', says: 'alive?' }
        : undefined;
    case 'Election':
      return { title: 'election', says: 'anyone higher?' };
    case 'Answer':
      return { title: 'OK', says: 'I take over' };
    case 'Coordinator':
      return { title: 'result', says: 'I lead' };
    case 'Candidate':
      return { title: 'election', says: `elect ${message.payload.id}` };
    case 'Elected':
      return { title: 'result', says: `${message.payload.id} leads` };
    default:
      return undefined;
  }
}

function badgeOf(event: TraceEvent): Badge | undefined {
  const step = stepOf(event);
  if (step?.name === 'suspect') return { text: 'starts', title: 'timeout' };
  if (step?.name === 'skip') return { text: `skips ${step.detail.successor}`, title: 'timeout' };
  if (event.kind !== 'step' || event.name !== 'role' || event.at === 0) return undefined;
  if (event.detail.role === 'waiting') return { text: 'yields' };
  return event.detail.role === 'leader' ? { text: 'leads', tone: 'settled', title: 'timeout' } : undefined;
}
