/** A band for each kind of segment, with its numbers, and the states of RFC 9293 on the lanes. */

import type { RunSoFar, Scenario, Trace, TraceEvent, World } from '../../core/sim/define.ts';
import type { Badge, Phase, PhaseReader, Scene, Send } from '../../draw/scene/parts.ts';
import { messageOf, stepOf } from './messages.ts';
import { connectionScene } from './scene.ts';
import { has } from './segment.ts';

export function connectionPhases(world: World, run: RunSoFar): Scene {
  const roles = Object.fromEntries(run.scenario.processes.map((id) => [id, '']));
  return { ...connectionScene.scene(world, run), phases: { roles, bands } };
}

function bands(_scenario: Scenario, trace: Trace): PhaseReader {
  return { usual: ['SYN', 'SYN-ACK'], phaseOf: (send) => phaseOf(send, trace), badgeOf };
}

function phaseOf(send: Send, trace: Trace): Phase | undefined {
  const message = messageOf(send);
  if (message === undefined) return undefined;
  const { type, payload } = message;
  const ack = has(payload, 'ACK') ? [`ack=${payload.ack}`] : [];
  // Segments of data that travel together differ in their sequence numbers, and share one heading.
  const seq = type === 'Data' || type === 'ACK' ? [] : [`seq=${payload.seq}`];
  const answers = send.cause !== undefined && trace.kind(send.cause) === 'receive' ? trace.word(send.cause) : '';
  // Only the first segment that answers a SYN-ACK completes the handshake.
  const isThird = answers === 'SYN-ACK' && trace.next('send', send.cause ?? 0) === send.id;
  const part =
    has(payload, 'SYN') || isThird
      ? 'Three-way handshake'
      : has(payload, 'FIN') || answers === 'FIN'
        ? 'Closing'
        : undefined;
  return {
    part,
    title: type !== 'Data' ? type : isThird ? 'ACK + data' : 'data',
    says: [...seq, ...ack].join(' '),
    round: type,
    isBad: type === 'RST',
  };
}

function badgeOf(event: TraceEvent): Badge | undefined {
  const step = stepOf(event);
  if (step?.name !== 'state') return undefined;
  const { state } = step.detail;
  if (state === 'CLOSED' && event.at === 0) return undefined;
  return { text: state, tone: state === 'ESTABLISHED' ? 'settled' : undefined };
}
