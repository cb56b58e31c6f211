/** The paper's figure 1, drawn from the run: a band for each phase, and the votes that a replica has counted. */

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
import { statesIn } from '../../toolkit.ts';
import { FAKE, liarsAt } from '../algorithm/lies.ts';
import { commandText, isSameProposal, messageOf, stepOf } from '../algorithm/messages.ts';
import { primaryOf } from '../algorithm/quorums.ts';
import { replica } from '../algorithm/replica.ts';
import { isPrimary } from '../algorithm/state.ts';
import { neededBy } from './needed.ts';
import { scene } from './scene.ts';

export function phasesScene(world: World, run: RunSoFar): Scene {
  const liars = liarsAt(run.scenario, world.at);
  const roles = statesIn(replica, world).map((state) => {
    const role = isPrimary(state) && !state.isChanging ? 'primary' : 'backup';
    return [state.self.id, liars.includes(state.self.id) ? `${role}, lies` : role];
  });
  return { ...scene(world, run), phases: { roles: Object.fromEntries(roles), bands } };
}

function bands(scenario: Scenario): PhaseReader {
  return {
    asides: ['reply'],
    usual: ['request', 'pre-prepare', 'prepare', 'commit', 'reply'],
    purposes: { 'pre-prepare': 'the primary numbers it', prepare: 'first vote', commit: 'second vote' },
    phaseOf(send) {
      const phase = phaseOf(send);
      const isLiar = liarsAt(scenario, send.at).some((id) => id === send.process);
      // A liar's arrows are rust, but what it says may be true.
      return phase && { ...phase, isBad: isLiar };
    },
    badgeOf: (event) => badgeOf(event, scenario),
    tallyOf: (inbox) => tallyOf(inbox, scenario),
  };
}

function phaseOf(send: Send): Phase | undefined {
  const message = messageOf(send);
  if (message === undefined) return undefined;
  const { type, payload } = message;
  switch (type) {
    case 'Request':
      return { title: 'request', says: `${payload.op === 'write' ? 'write ' : ''}${commandText(payload)}` };
    case 'PrePrepare':
      return { title: 'pre-prepare', says: `it is request #${payload.seq}`, round: payload.view };
    case 'Prepare':
      return { title: 'prepare', says: `I heard it is #${payload.seq}`, round: payload.view };
    case 'Commit':
      return { title: 'commit', says: 'I am prepared', round: payload.view };
    case 'Reply':
      return { title: 'reply', says: payload.result ?? 'done', round: payload.view };
    case 'ViewChange':
      return { title: 'view change', says: 'replace the primary', round: payload.view };
    case 'NewView':
      return { title: 'new view', says: `I lead view ${payload.view}`, round: payload.view };
    case 'Checkpoint':
      return { title: 'checkpoint', says: `I reached #${payload.seq}` };
    case 'Fetch':
      return { title: 'fetch', says: 'what did I miss?' };
    default:
      return { title: 'state', says: 'these requests' };
  }
}

function badgeOf(event: TraceEvent, { processes }: Scenario): Badge | undefined {
  if (event.kind === 'respond') return { text: 'accepts' };
  const step = stepOf(event);
  switch (step?.name) {
    case 'accept':
      return step.process === primaryOf(processes, step.detail.view)
        ? undefined
        : { text: `#${step.detail.seq} ${commandText(step.detail.command)}` };
    case 'prepared':
      return { text: 'prepared' };
    case 'execute':
      return { text: `executes ${commandText(step.detail.command)}`, tone: 'settled' };
    case 'view-change':
      return step.detail.reason === 'timeout'
        ? { text: 'times out', title: 'timeout', tone: 'fault' }
        : { text: 'joins' };
    case 'new-view':
      return { text: 'new primary' };
    case 'reject':
      return { text: 'rejects', tone: 'fault' };
    default:
      return undefined;
  }
}

function tallyOf(inbox: Inbox, scenario: Scenario): PhaseTally | undefined {
  const latest = messageOf(inbox.latest);
  if (latest?.type === 'Prepare' || latest?.type === 'Commit')
    return votesOf(inbox, latest.type, latest.payload.view, scenario);
  if (latest?.type !== 'Reply') return undefined;
  const needed = neededBy(inbox.process, scenario).Reply;
  const replies = inbox.heard.map(messageOf).flatMap((one) => (one?.type === 'Reply' ? one.payload : []));
  const votes = scenario.processes.map((id) => {
    const reply = replies.find(({ replica, request }) => replica === id && request === latest.payload.request);
    return reply && (reply.result !== FAKE || needed === 1);
  });
  return counted(votes, needed);
}

/** The votes for the proposal that the replica accepted last in this view. A vote for another one does not count. */
function votesOf(inbox: Inbox, type: 'Prepare' | 'Commit', view: number, scenario: Scenario): PhaseTally | undefined {
  const { processes } = scenario;
  const { process, heard, heardInBand, done } = inbox;
  const steps = done.map(stepOf).flatMap((one) => (one?.name === 'accept' || one?.name === 'prepared' ? one : []));
  const last = steps.findLast(({ detail }) => detail.view === view);
  // One tally cannot count the votes for several requests at once.
  if (last === undefined || steps.some(({ at, detail }) => at === last.at && detail.seq !== last.detail.seq))
    return undefined;
  const agrees = (send: Send) => {
    const vote = messageOf(send);
    return vote?.type === type && isSameProposal(last.detail, vote.payload);
  };
  const votes = processes.map((id) => {
    if (id === process) return type === 'Prepare' || last.name === 'prepared' || undefined;
    // The primary's pre-prepare is its vote.
    if (type === 'Prepare' && id === primaryOf(processes, view)) return true;
    if (heard.some((send) => send.process === id && agrees(send))) return true;
    return heardInBand.some((send) => send.process === id) ? false : undefined;
  });
  return counted(votes, neededBy(process, scenario)[type]);
}

function counted(votes: PhaseTally['votes'], needed: number): PhaseTally {
  return { heading: `has ${votes.filter(Boolean).length}, needs ${needed}`, votes };
}
