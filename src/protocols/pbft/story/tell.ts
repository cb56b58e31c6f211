/** The sentence of the moment: the three phases, and each stage of a view change. */

import { count, joined } from '../../../core/base/words.ts';
import {
  type FoundStep,
  type ProcessId,
  type Scenario,
  stateIn,
  statesIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { isInForce } from '../../../draw/scene/partitions.ts';
import { receivedSince } from '../../common/past-events.ts';
import { tellRetry } from '../../common/retries.ts';
import {
  commandText,
  type Entry,
  isSameCommand,
  isSameProposal,
  messageOf,
  type Proposal,
  payloadAt,
  type Reply,
  stepOf,
  stepsIn,
} from '../algorithm/messages.ts';
import { primaryOf, quorumOf, replyQuorumOf, toleratedLiars } from '../algorithm/quorums.ts';
import { replica } from '../algorithm/replica.ts';
import { isPrimary, slotOf } from '../algorithm/state.ts';
import { FAKE, liarsAt } from './lies.ts';

interface Context {
  readonly who: ProcessId;
  readonly event: TraceEvent;
  readonly scenario: Scenario;
  readonly past: Trace;
  readonly quorum: number;
  readonly liars: readonly ProcessId[];
}

const RECENT = { latest: 60 };

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  const { processes, flaws } = scenario;
  const { process: who = '' } = event;
  const quorum = quorumOf(processes.length, flaws);
  const context = { who, event, scenario, past, quorum, liars: liarsAt(scenario, event.at) };
  const retry = tellRetry(event, world, past);
  if (retry !== undefined) return retry;
  if (event.kind === 'respond') return ofAnswer(context);
  const fault = event.kind === 'fault' && event.phase === 'begin' ? scenario.faults[event.fault] : undefined;
  if (fault?.kind === 'corrupt')
    return {
      text: `${fault.process} begins to lie. The others do not know which replica they can trust.`,
      title: `${fault.process} lies`,
      weight: 'key',
    };
  const step = stepOf(event);
  switch (step?.name) {
    case undefined:
      return undefined;
    case 'accept':
      return who === primaryOf(processes, step.detail.view)
        ? ofProposal(context, step.detail)
        : ofPrePrepare(context, step.detail, world());
    case 'prepared':
      return ofPrepared(context, step.detail, world());
    case 'execute':
      return ofExecution(context, step.detail);
    case 'view-change': {
      if (isSilent(context)) return undefined;
      const { view, reason } = step.detail;
      const why = reason === 'timeout' ? 'times out' : 'joins the others';
      return {
        text: `${who} ${why} and asks for view ${view}, in which ${primaryOf(processes, view)} is the primary.`,
        title: `Call for view ${view}`,
        phrases: { now: `asks for view ${view}` },
        focus: { chain: 0 },
      };
    }
    case 'new-view':
      return ofNewView(context, step.detail.view, step.detail.kept);
    case 'reject':
      return {
        text: `${who} rejects view ${step.detail.view}: the new primary has left out a prepared request.`,
        title: 'New view rejected',
        weight: 'key',
        focus: { chain: 1 },
      };
    default:
      return {
        text: `${who} learns that ${quorum} replicas have executed everything up to number ${step?.detail.seq}: a stable checkpoint.`,
        title: 'Stable checkpoint',
        focus: { chain: 0, counted: { type: 'Checkpoint' } },
      };
  }
}

function isSilent({ who, scenario, event }: Context): boolean {
  return scenario.faults.some(
    (one) => one.kind === 'corrupt' && one.process === who && one.behaviour === 'silent' && isInForce(one, event.at),
  );
}

function triggerOf({ event, past }: Context): ReturnType<typeof messageOf> {
  const cause = event.cause === undefined ? undefined : past.seen(event.cause);
  return cause?.kind === 'receive' ? messageOf(cause) : undefined;
}

function ofProposal({ who }: Context, { seq, command }: Proposal): Telling {
  const now = `gives ${commandText(command)} the number ${seq}`;
  return {
    text: `${who}, the primary, ${now}. Replicas execute requests in the order of their numbers.`,
    title: 'Primary orders',
    phrases: { now },
    focus: { chain: 1, key: 'PrePrepare' },
  };
}

function ofPrePrepare(context: Context, { view, seq, command }: Proposal, world: World): Telling | undefined {
  const { who, past, liars, scenario } = context;
  // A loyal primary that has lost its disk can also give a number twice.
  const deed = liars.includes(primaryOf(scenario.processes, view)) ? 'lies' : 'contradicts itself';
  for (const other of statesIn(replica, world)) {
    const { proposal } = slotOf(other, seq);
    if (proposal?.view === view && !isPrimary(other) && !isSameCommand(proposal.command, command))
      return {
        text: `The primary ${deed}: it tells ${other.self.id} that number ${seq} is ${commandText(proposal.command)}, and ${who} that it is ${commandText(command)}.`,
        title: `Primary ${deed}`,
        weight: 'harm',
        phrases: { fault: `The primary ${deed}` },
        focus: {
          chain: 0,
          effects: false,
          also: [{ type: 'PrePrepare', where: (one: Proposal) => one.seq === seq && one.view === view }],
        },
      };
  }
  if (liars.includes(who)) return undefined;
  const now = 'tells the others what it heard';
  return {
    text: `${who} hears that ${commandText(command)} is number ${seq}. The primary might lie, so it ${now}.`,
    title: 'Backups compare',
    weight: isFollowed(context, view, stepsIn('accept', past, RECENT)) ? 'turn' : 'detail',
    phrases: { now },
    focus: { chain: 1, key: 'Prepare' },
  };
}

/** Of replicas that take a step together, the story follows the first loyal backup. */
function isFollowed(
  { who, scenario, liars, event }: Context,
  view: number,
  steps: readonly { process: ProcessId; at: number }[],
): boolean {
  const backups = scenario.processes.filter((id) => id !== primaryOf(scenario.processes, view) && !liars.includes(id));
  return backups.find((id) => steps.some(({ process, at }) => process === id && at === event.at)) === who;
}

function ofPrepared(context: Context, proposal: Proposal, world: World): Telling {
  const { who, quorum, past } = context;
  const state = stateIn(replica, world, who);
  const slot = state && slotOf(state, proposal.seq);
  const isAlone = slot?.committed === null && slot.commits.every((vote) => vote.replica === who);
  const now = `${who} has at least ${count(quorum, 'vote')}`;
  return {
    text: `${now} for ${commandText(proposal.command)} as number ${proposal.seq}. It is prepared${isAlone ? ', but does not know who else is' : ''}.`,
    title: 'First vote',
    weight: isFollowed(context, proposal.view, stepsIn('prepared', past, RECENT)) ? 'turn' : 'detail',
    phrases: { now },
    focus: {
      chain: 0,
      effects: false,
      counted: { type: 'Prepare', where: (vote: Proposal) => isSameProposal(vote, proposal) },
    },
  };
}

function ofExecution(context: Context, { seq, command }: Entry): Telling {
  const { who, quorum, past, liars, scenario } = context;
  const trigger = triggerOf(context);
  const settled = `executes ${commandText(command)}`;
  if (trigger?.type === 'State')
    return {
      text: `A checkpoint shows ${who} that it is behind. It fetches the requests that it missed, and ${settled} as number ${seq}.`,
      title: `${who} catches up`,
      weight: 'key',
      phrases: { settled: 'executes' },
      focus: { chain: 2, effects: false },
    };
  const skips = scenario.flaws.includes('no-commit-phase');
  const view = trigger && 'view' in trigger.payload ? trigger.payload.view : 0;
  const where = (vote: Proposal) => isSameProposal(vote, { view, seq, command });
  const focus = { chain: 0, effects: false, counted: { type: skips ? 'Prepare' : 'Commit', where } };
  const executions = stepsIn('execute', past, RECENT).filter(
    ({ process, detail }) => detail.seq === seq && !liars.includes(process),
  );
  const rival = executions.find(({ process, detail }) => process !== who && !isSameCommand(detail.command, command));
  if (rival !== undefined && !liars.includes(who)) return ofDisagreement(context, command, rival);
  const now = `${who} has at least ${count(quorum, 'commit vote')}`;
  const f = toleratedLiars(scenario.processes.length);
  const reason =
    quorum === 2 * f + 1 && f > 0
      ? ` In PBFT, ${quorum} of ${scenario.processes.length} votes are enough even if ${f === 1 ? 'one replica lies' : `${f} replicas lie`}.`
      : '';
  const isIdea = view === 0 && seq === 1;
  return {
    text: skips
      ? `${who} is prepared and ${settled} at once, without asking who else is prepared.`
      : `${now}, and ${settled}.${reason}`,
    title: skips ? 'No second vote' : 'Second vote',
    weight: isFollowed(context, view, executions) ? (isIdea ? 'key' : 'turn') : 'detail',
    phrases: skips ? { settled: 'executes' } : { now, settled: 'executes' },
    focus,
  };
}

/** Of the numbers that a replica executes at one instant, the first disagreement is the one to tell. */
function ofDisagreement(
  { who, event, past, scenario, quorum }: Context,
  command: Entry['command'],
  rival: FoundStep<Entry>,
): Telling {
  const { seq } = rival.detail;
  const [own, other] = [who, rival.process].map((process) =>
    stepsIn('execute', past, { process, ...RECENT }).findLast(({ detail }) => detail.seq === seq - 1),
  );
  const isSequel = own?.at === event.at && other && !isSameCommand(own.detail.command, other.detail.command);
  const fault = 'Two loyal replicas disagree';
  return {
    text: joined([
      `${fault}: ${who} executes ${commandText(command)} as number ${seq}, but ${rival.process} executed ${commandText(rival.detail.command)}.`,
      scenario.flaws.includes('small-quorums') && `Each needed only ${quorum} of ${scenario.processes.length} votes.`,
      scenario.flaws.includes('no-commit-phase') && 'Neither waited for commit votes.',
    ]),
    title: 'Replicas disagree',
    weight: isSequel ? 'turn' : 'harm',
    phrases: { fault },
    focus: {
      chain: 1,
      effects: false,
      notes: [
        { event: event.id, words: `#${seq} is ${commandText(command)}`, tone: 'fault' },
        { event: rival.id, words: `#${seq} is ${commandText(rival.detail.command)}`, tone: 'fault' },
      ],
    },
  };
}

function ofNewView({ who, event, quorum, past }: Context, view: number, kept: number): Telling {
  const since = past.steps('stable').length > 0 ? ' after their last checkpoint' : '';
  const now = `${quorum} replicas ask for a view change`;
  const report =
    kept === 0
      ? `None reports a prepared request${since}`
      : `They report ${count(kept, 'prepared request')}${since}, which it must keep in place`;
  return {
    text: `${now}, so ${who} is the new primary. ${report}.`,
    title: `${who} takes over`,
    weight: 'key',
    phrases: { now },
    focus: {
      chain: 0,
      effects: false,
      notes: kept > 0 ? [{ event: event.id, words: `keeps ${count(kept, 'request')}`, tone: 'settled' }] : [],
      key: 'ViewChange',
      counted: { type: 'ViewChange', where: (one: Pick<Proposal, 'view'>) => one.view === view },
    },
  };
}

function ofAnswer(context: Context): Telling | undefined {
  const { who, scenario, liars, past } = context;
  const trigger = triggerOf(context);
  if (trigger?.type !== 'Reply') return undefined;
  const { request, result } = trigger.payload;
  const needed = replyQuorumOf(scenario.processes.length, scenario.flaws);
  const now = needed === 1 ? 'takes the first reply' : `has at least ${needed} equal replies`;
  const lies = receivedSince(past, who, 'Reply', stepsIn('accept', past, RECENT)[0]?.at ?? 0).filter((one) => {
    const reply = payloadAt('Reply', past, one.id);
    return reply?.request === request && reply.result === FAKE;
  });
  const focus = {
    notes: lies.map(({ id }) => ({ event: past.cause(id), words: 'fake reply', tone: 'fault' }) as const),
    chain: 0,
    effects: false,
    counted: { type: 'Reply', where: (one: Reply) => one.request === request && one.result === result },
  };
  if (result === FAKE)
    return {
      text: `${who} ${now}, and believes a result that a liar made up.`,
      title: 'Client is fooled',
      weight: 'harm',
      phrases: { fault: 'a liar made up' },
      focus,
    };
  return {
    text: `${lies[0] ? `${lies[0].from} sent a fake reply. ` : ''}${who} ${now}, and accepts ${result ?? 'the result'}.${needed > 1 ? ' One liar alone cannot fool it.' : ''}`,
    title: result === null ? 'Client accepts' : 'Client reads',
    weight: liars.length > 0 && result !== null ? 'key' : 'turn',
    phrases: { settled: now, ...(lies[0] && { fault: 'a fake reply' }) },
    focus: { ...focus, settled: focus.counted },
  };
}
