/** The vote and the decision as bands, with the coordinator's tally. Three-phase commit adds its own to these. */

import type {
  Badge,
  Inbox,
  Phase,
  PhaseReader,
  PhaseTally,
  RunSoFar,
  Scenario,
  Scene,
  Send,
  TraceEvent,
  World,
} from '../../toolkit.ts';
import { messageOf, stepOf } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import { scene } from './scene.ts';

export function phasesScene(world: World, run: RunSoFar): Scene {
  return { ...scene(world, run), phases: { bands: (scenario) => commitBands(scenario, 2) } };
}

export function commitBands(scenario: Scenario, lastPhase: number): Required<Omit<PhaseReader, 'key'>> {
  return {
    hasParts: true,
    usual: ['request', 'prepare', 'vote', 'decision'],
    asides: ['request', 'reply', 'ack', 'ask'],
    purposes: { prepare: 'ask every database', vote: 'yes or no', decision: 'commit or abort' },
    phaseOf: (send) => phaseOf(send, `Phase ${lastPhase}: complete`),
    badgeOf,
    tallyOf: (inbox) => tallyOf(inbox, scenario),
  };
}

function phaseOf(send: Send, deciding: string): Phase | undefined {
  const message = messageOf(send);
  if (message === undefined) return undefined;
  const { type, payload } = message;
  const voting = 'Phase 1: vote';
  switch (type) {
    case 'Request':
      return { title: 'request', says: `write ${payload.key}=${payload.value}` };
    case 'Reply':
      return { title: 'reply', says: payload.outcome === 'commit' ? 'done' : 'failed', part: deciding };
    case 'Prepare':
      return { title: 'prepare', says: 'can you commit?', round: payload.txn, part: voting };
    case 'Vote':
      return { title: 'vote', says: payload.yes ? 'yes' : 'no', isBad: !payload.yes, round: payload.txn, part: voting };
    case 'Decision':
      return { title: 'decision', says: payload.outcome, round: payload.txn, part: deciding };
    case 'Ack':
      return { title: 'ack', says: 'got it', round: payload.txn, part: deciding };
    default:
      return { title: 'ask', says: 'what was decided?', round: payload.txn };
  }
}

function badgeOf(event: TraceEvent): Badge | undefined {
  const step = stepOf(event);
  if (step?.name === 'vote' && step.detail.yes) return { text: 'votes yes', note: 'locks data' };
  if (step?.name === 'vote') return { text: 'votes no' };
  if (step?.name !== 'decide') return undefined;
  const { outcome } = step.detail;
  return {
    text: `${outcome}s`,
    tone: outcome === 'commit' ? 'settled' : 'fault',
    title: 'timeout',
  };
}

function tallyOf({ latest, heard }: Inbox, { processes }: Scenario): PhaseTally | undefined {
  const last = messageOf(latest);
  if (last?.type !== 'Vote') return undefined;
  const votes = processes
    .filter((id) => !isCoordinator(id))
    .map((id) => {
      const sent = heard.filter(({ process }) => process === id).map(messageOf);
      const vote = sent
        .flatMap((one) => (one?.type === 'Vote' ? one.payload : []))
        .find(({ txn }) => txn === last.payload.txn);
      return vote?.yes;
    });
  return {
    heading: votes.includes(false) ? 'not all yes' : `${votes.filter(Boolean).length} of ${votes.length} yes`,
    votes,
  };
}
