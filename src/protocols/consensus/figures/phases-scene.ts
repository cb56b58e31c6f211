/** Each ballot as four bands, with the acceptors between the proposers. Clients and learners are on the cards. */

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
  Trace,
  TraceEvent,
  World,
} from '../../toolkit.ts';
import { stateIn } from '../../toolkit.ts';
import { acceptor } from '../algorithm/acceptor.ts';
import { ballotText, isSame } from '../algorithm/ballot.ts';
import { those } from '../algorithm/cast.ts';
import { messageOf, stepOf } from '../algorithm/messages.ts';
import { proposer } from '../algorithm/proposer.ts';
import { wasRequested } from '../story/chosen.ts';
import { scene } from './scene.ts';

export function phasesScene(world: World, run: RunSoFar): Scene {
  const { processes, clients, faults, workload } = run.scenario;
  // Unless something fails, each client asks only its own proposer, or the one that its request names.
  const proposers = those('proposer', processes).filter(
    (id, index) =>
      index < clients.length ||
      faults.length > 0 ||
      workload.some(({ via }) => via === id) ||
      stateIn(proposer, world, id)?.requested,
  );
  const lanes = proposers.toSpliced(1, 0, ...those('acceptor', processes));
  const roles = lanes.map((id) => {
    const wanted = stateIn(proposer, world, id)?.requested;
    const held = stateIn(acceptor, world, id)?.accepted?.value;
    return [id, wanted ? `wants ${wanted}` : held ? `has ${held}` : ''];
  });
  return { ...scene(world, run), groups: [], phases: { lanes, roles: Object.fromEntries(roles), bands } };
}

function bands(scenario: Scenario, trace: Trace): PhaseReader {
  return {
    hasParts: true,
    usual: ['prepare', 'promise', 'accept', 'accepted'],
    purposes: {
      prepare: 'start a ballot',
      promise: 'refuse lower ballots',
      accept: 'propose a value',
      accepted: 'a majority chooses it',
    },
    key: 'Ballots are numbered attempts: 1.P1 < 1.P2 < 2.P1',
    phaseOf,
    badgeOf: (event) => badgeOf(event, { scenario, trace }),
    tallyOf: (inbox) => tallyOf(inbox, scenario),
  };
}

function phaseOf(send: Send): Phase | undefined {
  const message = messageOf(send);
  if (message === undefined || !('ballot' in message.payload)) return undefined;
  const round = ballotText(message.payload.ballot);
  const ballot = {
    round,
    part: `Ballot ${round}: attempt ${message.payload.ballot.round} of ${message.payload.ballot.process}`,
  };
  const { type, payload } = message;
  switch (type) {
    case 'Prepare':
      return { ...ballot, title: 'prepare', says: 'promise me' };
    case 'Promise':
      return {
        ...ballot,
        title: 'promise',
        says: payload.accepted ? `yes; I took ${payload.accepted.value}` : 'yes',
      };
    case 'Accept':
      return { ...ballot, title: 'accept', says: `take ${payload.value}` };
    case 'Accepted':
      return { ...ballot, title: 'accepted', says: `I took ${payload.value}` };
    case 'Refuse':
      return { ...ballot, title: 'refuse', says: `I promised ${ballotText(payload.promised)}`, isBad: true };
    default:
      return undefined;
  }
}

function badgeOf(event: TraceEvent, run: RunSoFar): Badge | undefined {
  const step = stepOf(event);
  if (step?.name === 'accept') return { text: step.detail.value };
  if (step?.name === 'propose' && step.detail.adopted !== null) return { text: `picks ${step.detail.value}` };
  if (step?.name === 'propose' && !wasRequested(step.detail.value, run))
    return { text: 'invents a value', tone: 'fault' };
  return step?.name === 'decide' ? { text: `${step.detail.value} won`, title: 'learn' } : undefined;
}

function tallyOf({ latest, heard }: Inbox, { processes }: Scenario): PhaseTally | undefined {
  const last = messageOf(latest);
  if (last?.type !== 'Promise' && last?.type !== 'Accepted') return undefined;
  const answers = heard.filter((send) => {
    const message = messageOf(send);
    return message?.type === last.type && isSame(message.payload.ballot, last.payload.ballot);
  });
  const votes = those('acceptor', processes).map((id) => answers.some(({ process }) => process === id) || undefined);
  return { heading: `${votes.filter(Boolean).length} of ${votes.length}`, votes };
}
