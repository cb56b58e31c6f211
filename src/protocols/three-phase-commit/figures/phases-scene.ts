/** The bands of two-phase commit, with the precommit phase between them, and the takeover by a database. */

import type { Badge, Phase, PhaseReader, RunSoFar, Scenario, Scene, Send, TraceEvent, World } from '../../toolkit.ts';
import { commitBands, isCoordinator } from '../../two-phase-commit/shared.ts';
import { messageOf, stepOf } from '../algorithm/messages.ts';
import { scene } from './scene.ts';

export function phasesScene(world: World, run: RunSoFar): Scene {
  return { ...scene(world, run), phases: { lanes: run.scenario.processes, bands } };
}

function bands(scenario: Scenario): PhaseReader {
  const shared = commitBands(scenario, 3);
  return {
    ...shared,
    hasParts: true,
    usual: ['prepare', 'vote', 'precommit', 'ack', 'decision'],
    asides: ['ack', 'elect'],
    phaseOf: (send) => phaseOf(send) ?? shared.phaseOf(send),
    badgeOf: (event) => badgeOf(event) ?? shared.badgeOf(event),
  };
}

function phaseOf(send: Send): Phase | undefined {
  const message = messageOf(send);
  if (message === undefined || !('txn' in message.payload)) return undefined;
  const second = { round: message.payload.txn, part: 'Phase 2: precommit' };
  const takeover = { ...second, part: 'Takeover' };
  switch (message.type) {
    case 'PreCommit':
      return { ...second, title: 'precommit', says: 'all voted yes' };
    case 'Ack':
      return { ...second, title: 'ack', says: 'got it' };
    case 'Elect':
      return { ...takeover, title: 'elect', says: 'take over' };
    case 'StateRequest':
      return { ...takeover, title: 'ask', says: 'how far are you?' };
    case 'State':
      return { ...takeover, title: 'state', says: message.payload.state };
    case 'Recovering':
      return { ...takeover, title: 'state', says: 'I restarted too' };
    default:
      return undefined;
  }
}

function badgeOf(event: TraceEvent): Badge | undefined {
  const step = stepOf(event);
  if (step?.name === 'precommit' && !isCoordinator(step.process)) return { text: 'precommits', title: 'timeout' };
  return step?.name === 'take-over' ? { text: 'takes over', title: 'timeout' } : undefined;
}
