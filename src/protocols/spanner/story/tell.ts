/** The sentences about transfers and leaders. */
import {
  type Fault,
  type MessageQuery,
  MS,
  type ProcessId,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { isDownAtEnd } from '../../common/past-events.ts';
import { isForced } from '../../common/store-work.ts';
import { isInCharge } from '../../raft/algorithm/embedded.ts';
import { ACCOUNTS, accountOf, dollars, GROUPS, otherThan } from '../algorithm/accounts.ts';
import { type Append, recordIn, stepOf, stepsIn, type Transfer, transferText } from '../algorithm/messages.ts';
import { phaseIn, server } from '../algorithm/server.ts';
import { hasLostDisk, isAbout, lastTakeOver, leaderOf, lostCommit, oldLeaderAsked, stepsOfGroup } from './history.ts';
import { type Told, tellAudit, tellAuditBegins, tellRead, tellReadWaits } from './tell-audit.ts';

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'crash') return tellCrash(event.process, world(), past);
  if (event.kind === 'fault') return tellEarlyElection(scenario.faults[event.fault]);
  const step = stepOf(event);
  switch (step?.name) {
    case 'begin-audit':
      return tellAuditBegins(step, scenario);
    case 'read-wait':
      return tellReadWaits(step);
    case 'read':
      return tellRead(step, scenario, past);
    case 'audit':
      return tellAudit(step, scenario, past);
    case 'begin-transfer':
      return tellRetry(step);
    case 'transferred':
      return tellRetryCommitted(step, past);
    case 'lock':
    case 'lock-wait':
    case 'wound':
    case 'expire':
      return tellLock(step, scenario);
    case 'prepared':
      return tellPrepared(step);
    case 'decide':
      return tellDecision(step, scenario, past);
    case 'finish':
      return tellFinish(step, scenario, past);
    case 'take-over':
      return tellTakeOver(step, past);
    case 'ask-again':
      return tellTimeout(step, scenario, past);
    default:
      return undefined;
  }
}

function copiesOfCommit(from: ProcessId): MessageQuery {
  return { type: 'AppendEntries', from, where: (append: Append) => recordIn(append) === 'commit' };
}

function tellCrash(process: ProcessId | undefined, world: World, past: Trace): Telling | undefined {
  const state = stateIn(server, world, process);
  if (state === undefined || !isInCharge(state.member) || leaderOf(past, state.account) !== process) return undefined;
  const asLeader = {
    text: `${process}, its group’s leader, crashes. A new leader needs the votes of 2 of the group’s 3 servers.`,
    title: `${process} crashes`,
  };
  if (state.lock?.transfer.payer !== state.account) return asLeader;
  const other = otherThan(state.account);
  const { transfer, timestamp } = state.lock;
  const isBlocked = GROUPS[other].some(
    (id) => phaseIn(world, id) === 'prepared' && stateIn(server, world, id)?.lock?.transfer.client === transfer.client,
  );
  if (!isBlocked || stepsOfGroup('finish', past, state.account).some(isAbout(transfer))) return asLeader;
  const consequence = `${other}’s account is locked, and waits for the decision.`;
  return {
    text: `${process}, the coordinator, crashes before it reports ${timestamp === undefined ? 'an outcome' : 'the commit'}. ${consequence}`,
    title: 'The coordinator crashes',
    consequence,
  };
}

function tellEarlyElection(fault: Fault | undefined): Telling | undefined {
  if (fault?.kind !== 'trigger' || fault.timer !== 'electionTimeout') return undefined;
  return { text: `The election timer of ${fault.process} fires early.`, title: 'An early election' };
}

function tellRetry({ process, detail }: Told<'begin-transfer'>): Telling | undefined {
  if (!detail.isRetry) return undefined;
  const text = `${process} hears that its attempt was aborted. It tries again to transfer ${transferText(detail.transfer)}.`;
  return { text, title: 'Transfer starts again', focus: { chain: 1 } };
}

function tellRetryCommitted({ process, detail }: Told<'transferred'>, past: Trace): Telling | undefined {
  const [begun] = stepsIn('begin-transfer', past, { process, latest: 2 }).filter(isAbout(detail.transfer));
  if (!begun?.detail.isRetry) return undefined;
  return {
    text: `${process} started again after the abort. It now hears that the new attempt has committed: ${transferText(detail.transfer)}.`,
    title: 'A new attempt commits',
    weight: 'key',
    phrases: { settled: 'has committed' },
    focus: { chain: 1, effects: false },
  };
}

function tellLock(
  { at, process, name, detail }: Told<'lock' | 'lock-wait' | 'wound' | 'expire'>,
  scenario: Scenario,
): Telling | undefined {
  const { client } = detail.transfer;
  const account = `${accountOf(process)}’s account`;
  const focus = { chain: 1 };
  if (name === 'lock')
    return {
      text: `${client} wants to transfer ${transferText(detail.transfer)}. A transfer first locks each account and reads its balance.`,
      title: 'A transfer takes locks',
      focus: { chain: 0, effects: false, also: [{ type: 'Lock', from: client }] },
    };
  if (name === 'expire')
    return {
      text: `${process} ${isForced(scenario, { process, at }) ? `stops waiting for ${client}` : `has heard nothing from ${client} for too long`}. It has not prepared, so it may unlock ${account}.`,
      title: 'Lock times out',
      weight: 'key',
    };
  if (name === 'lock-wait')
    return {
      text: `${client} must wait: ${detail.holder === client ? 'its earlier attempt still' : 'another transfer'} holds the lock on ${account}.`,
      title: 'Waiting for the lock',
      focus,
    };
  if (detail.by === client) return undefined;
  return {
    text: `The transfer of ${detail.by} is older, so it takes the lock on ${account} from ${client}. This rule, wound-wait, prevents deadlocks.`,
    title: 'The older transfer wins',
    weight: 'key',
    focus,
  };
}

function tellPrepared({ process, detail }: Told<'prepared'>): Telling {
  return {
    text: `${accountOf(process)}’s group is prepared: it has stored the transfer. It keeps its lock until ${detail.transfer.payer}’s group, the coordinator, sends a decision.`,
    title: `${accountOf(process)}’s group prepares`,
    phrases: { now: 'is prepared' },
    focus: { chain: 0 },
  };
}

function tellDecision(
  { at, process, detail: { timestamp, reason, transfer } }: Told<'decide'>,
  { flaws }: Scenario,
  past: Trace,
): Telling {
  if (timestamp === null) {
    const cause =
      reason === 'timeout'
        ? `No vote has come from ${otherThan(transfer.payer)}’s group`
        : whyLockIsLost(transfer, past);
    return {
      text: `${cause}, so ${process} writes an abort to its log.`,
      title: 'Decision: abort',
      weight: 'key',
      focus: { chain: 1 },
    };
  }
  const wait =
    flaws.includes('no-commit-wait') || at > timestamp * MS ? '' : ', and waits until that time is surely past';
  return {
    text: `${process} decides to commit with timestamp ${timestamp}. It sends copies to its group${wait}.`,
    title: wait ? 'Commit wait' : 'Decision: commit',
    weight: wait ? 'key' : 'turn',
    phrases: { now: 'decides to commit' },
    focus: { chain: 1, key: 'AppendEntries' },
  };
}

function whyLockIsLost(transfer: Transfer, past: Trace): string {
  for (const account of ACCOUNTS) {
    const lock = `The transfer’s lock on ${account}’s account`;
    const last = (name: 'lock' | 'expire' | 'wound' | 'prepared') =>
      stepsOfGroup(name, past, account).findLast(isAbout(transfer));
    if (last('prepared')) continue;
    if (last('expire')) return `${lock} has timed out`;
    if (last('wound')) return `${lock} went to another transfer`;
    if ((last('lock')?.id ?? Infinity) < (lastTakeOver(past, account)?.id ?? 0))
      return `${lock} was only in the old leader’s memory`;
  }
  return 'The transfer has lost one of its locks';
}

function tellFinish(
  { id, at, process, detail: { transfer, version } }: Told<'finish'>,
  { flaws }: Scenario,
  past: Trace,
): Telling | undefined {
  const account = accountOf(process);
  if (version === null)
    return {
      text: `The attempt is aborted. ${process} unlocks the account, which is unchanged.`,
      title: `${account} is unlocked`,
      focus: { chain: 0 },
    };
  if (stepsOfGroup('finish', past, account).some((one) => one.id < id && isAbout(transfer)(one))) return undefined;
  const settled = `${account} has ${dollars(version.balance)}`;
  const result = `${settled} from timestamp ${version.timestamp} on`;
  const told = { title: settled, phrases: { settled }, focus: { chain: 0 } };
  if (account === transfer.payer) {
    if (flaws.includes('unreplicated-decision'))
      return {
        ...told,
        weight: 'key',
        text: `${process} reports the commit without checking that its group has a copy.`,
        phrases: {},
      };
    if (at < version.timestamp * MS)
      return {
        ...told,
        weight: 'key',
        text: `${process} reports the commit: ${result}. But that time is still in the future.`,
      };
    return {
      ...told,
      text: `A majority has stored the decision. ${process} reports the commit: ${result}.`,
    };
  }
  const decider = stepsOfGroup('decide', past, transfer.payer).find(isAbout(transfer))?.process;
  const reporter = stepsOfGroup('finish', past, transfer.payer).find(isAbout(transfer))?.process;
  const decision = { type: 'Decision', to: process };
  if (decider === undefined || reporter === undefined || decider === reporter)
    return {
      ...told,
      text: `${account}’s group commits too, and unlocks: ${result}. The old version is kept.`,
      focus: { chain: 0, also: [decision] },
    };
  const unlocked = `${account}’s account is unlocked`;
  return {
    text: `The coordinator ${isDownAtEnd(past, decider) ? 'crashed' : 'was replaced'}, but ${reporter} had a copy of its decision and took over. The transfer commits, and ${unlocked}.`,
    title: 'No longer blocked',
    weight: 'key',
    phrases: { now: 'a copy of its decision', settled: unlocked },
    focus: { chain: 0, also: [copiesOfCommit(decider), decision], settled: decision },
  };
}

function tellTakeOver(
  { process, detail: { term, resumes, version } }: Told<'take-over'>,
  past: Trace,
): Telling | undefined {
  const account = accountOf(process);
  const lost = lostCommit(past, account);
  if (lost) {
    const other = otherThan(account);
    const applied = stepsOfGroup('finish', past, other).find(isAbout(lost.detail.transfer));
    const fault = `${account} is back at ${dollars(version.balance)}`;
    const rest = applied?.detail.version
      ? `, although ${other} has ${other === applied.detail.transfer.payer ? 'paid' : 'received'} the ${dollars(applied.detail.transfer.amount)}`
      : '';
    const cause = hasLostDisk(past, account)
      ? `After the loss of a disk, ${process} leads without a copy of a commit.`
      : `${lost.process} reported a commit, but its successor has no copy of it.`;
    const also = [copiesOfCommit(lost.process), { type: 'Decision', from: lost.process, to: GROUPS[other] }];
    return {
      text: `${cause} ${fault}${rest}.`,
      title: 'A commit is lost',
      weight: 'harm',
      phrases: { fault },
      focus: { chain: 0, effects: false, also },
    };
  }
  if (term === 1 && process === GROUPS[account][0]) return undefined;
  const isOpen = resumes !== null && !stepsOfGroup('finish', past, account).some(isAbout(resumes.transfer));
  const record =
    resumes?.transfer.payer === account
      ? 'the decision to commit'
      : 'the prepared transfer, so it keeps the account locked';
  const rest =
    resumes?.transfer.payer === account ? 'the last commit, which it must announce again' : 'no unfinished transfer';
  return {
    text: `${process} is elected as its group’s leader. In its log it finds ${isOpen ? record : `the balance ${dollars(version.balance)}, and ${rest}`}.`,
    title: `${process} leads`,
    weight: 'key',
    focus: {
      chain: 0,
      effects: false,
      counted: {
        type: 'RequestVoteReply',
        where: (vote: { term: number; granted: boolean }) => vote.term === term && vote.granted,
      },
    },
  };
}

function tellTimeout(
  { id, process, detail: { silent } }: Told<'ask-again'>,
  { clients }: Scenario,
  past: Trace,
): Telling {
  const old = clients.includes(process) ? oldLeaderAsked(past, id, silent) : undefined;
  if (old)
    return {
      text: `${process} asked ${old}, which has been replaced as leader. It has no answer at its timeout, and asks the whole group.`,
      title: `${process} seeks the leader`,
      weight: 'key',
    };
  const groups = silent.length === 1 ? `${silent[0]}’s group` : 'either group';
  return clients.includes(process)
    ? {
        text: `${process} has no answer from ${groups}. It asks again, and includes the followers in case the leader has changed.`,
        title: `${process} asks again`,
        weight: 'key',
      }
    : {
        text: `${process} is prepared and may not decide alone. It keeps its lock, and asks all of ${groups} for the decision.`,
        title: `${accountOf(process)} is still locked`,
      };
}
