/** The sentences about transfers and leaders. */

import { say } from '#say';
import { isDownAtEnd } from '../../common/recent-history.ts';
import { isInCharge } from '../../raft/algorithm/embedded.ts';
import type { MessageQuery, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { MS, narration, stateIn } from '../../toolkit.ts';
import { ACCOUNTS, accountOf, dollars, GROUPS, otherThan } from '../algorithm/accounts.ts';
import { client } from '../algorithm/client.ts';
import { commitTimestamp, hasPassed, waitsForCopies } from '../algorithm/commit.ts';
import { wounds } from '../algorithm/locks.ts';
import { type Append, lastStep, type messages, recordIn, type steps, transferText } from '../algorithm/messages.ts';
import { phaseIn, server } from '../algorithm/server.ts';
import { type At, isRetry, lastAbout, lastTakeOver, leaderOf, lostCommit } from './history.ts';
import { ofAudit, ofAuditStart, ofRead, ofWaitingRead } from './tell-audit.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    'begin-audit': ofAuditStart,
    'read-wait': ofWaitingRead,
    read: ofRead,
    audit: ofAudit,
    'begin-transfer': ofRetry,
    transferred: ofRetryCommitted,
    lock: ({ detail: { transfer } }) => ({
      text: say`${transfer.client} wants to transfer ${transferText(transfer)}. A transfer first locks each account and reads its balance.`,
      title: 'A transfer takes locks',
      despite: [wounds],
      focus: { chain: 0, effects: false, also: [{ type: 'Lock', from: transfer.client }] },
    }),
    'lock-wait': ({ who, detail: { transfer, holder } }) => ({
      text: say`${transfer.client} must wait: a transfer of ${holder} holds the lock on ${accountOf(who)}’s account.`,
      title: 'Waiting for the lock',
      despite: [wounds],
      focus: { chain: 1 },
    }),
    wound: ofWound,
    expire: ofExpiry,
    prepared: ({ who, detail }) => ({
      text: say`${accountOf(who)}’s group <now>is prepared</now>: it has stored the transfer. It keeps its lock until ${detail.transfer.payer}’s group, the coordinator, sends a decision.`,
      title: `${accountOf(who)}’s group prepares`,
      focus: { chain: 0 },
    }),
    decide: (at) => (at.detail.timestamp === null ? ofAbort(at) : ofCommit(at)),
    finish: ofFinish,
    'take-over': (at) => ofLostCommit(at) ?? ofTakeOver(at),
    'ask-again': ofTimeout,
  },
  events: { crash: ofCrash },
});

function ofRetry({ who, detail }: At<'begin-transfer'>): Telling | undefined {
  const text = say`${who} hears that its attempt was aborted. It tries again to transfer ${transferText(detail.transfer)}.`;
  return detail.isRetry ? { text, title: 'Transfer starts again', focus: { chain: 1 } } : undefined;
}

function ofRetryCommitted({ who, detail: { transfer }, past }: At<'transferred'>): Telling | undefined {
  if (!isRetry(transfer, past)) return undefined;
  const text = say`${who} hears that its new attempt <settled>has committed</settled>: ${transferText(transfer)}.`;
  const focus = { chain: 1, effects: false };
  return { text, title: 'A new attempt commits', weight: 'key', focus };
}

function ofWound({ who, detail: { transfer, by } }: At<'wound'>): Telling | undefined {
  if (by === transfer.client) return undefined;
  const text = say`The transfer of ${by} is older, so it takes the lock on ${accountOf(who)}’s account from ${transfer.client}. This rule, wound-wait, prevents deadlocks.`;
  return {
    text,
    title: 'The older transfer wins',
    weight: 'key',
    rule: wounds,
    assumes: [wounds],
    focus: { chain: 1 },
  };
}

function ofExpiry({ who, detail: { transfer } }: At<'expire'>): Telling {
  const text = say`${who} times out and stops waiting for ${transfer.client}. It has not prepared, so it may unlock ${accountOf(who)}’s account.`;
  return { text, title: 'Lock times out', weight: 'key' };
}

function ofAbort({ who, detail: { reason, transfer }, past }: At<'decide'>): Telling {
  const forgotten = ACCOUNTS.find(
    (account) =>
      (lastAbout('lock', transfer, past, account)?.id ?? Infinity) < (lastTakeOver(past, account)?.id ?? 0) &&
      !lastAbout('prepared', transfer, past, account),
  );
  const loss = forgotten
    ? say`The transfer’s lock on ${forgotten}’s account was only in the old leader’s memory`
    : say`The transfer has lost one of its locks`;
  const cause = reason === 'timeout' ? say`No vote has come from ${otherThan(transfer.payer)}’s group` : loss;
  const text = say`${cause}, so ${who} writes an abort to its log.`;
  return { text, title: 'Decision: abort', weight: 'key', focus: { chain: 1 } };
}

function ofCommit({ event, who, detail: { timestamp }, decided }: At<'decide'>): Telling {
  const text = say`${who} <now>decides to commit</now> with timestamp ${timestamp}. It sends copies to its group`;
  const usual = {
    despite: [commitTimestamp],
    focus: { chain: 1, key: 'AppendEntries' },
  };
  const isPast = event.at > (timestamp ?? 0) * MS;
  if (isPast || decided(hasPassed)?.result) return { ...usual, text: say`${text}.`, title: 'Decision: commit' };
  const wait = say`and waits until that time is surely past`;
  return { ...usual, text: say`${text}, ${wait}.`, title: 'Commit wait', weight: 'key', rule: hasPassed };
}

function ofFinish({ event, who, detail: { transfer, version }, past, decided }: At<'finish'>): Telling | undefined {
  const account = accountOf(who);
  if (version === null) {
    const text = say`The attempt is aborted. ${who} unlocks the account, which is unchanged.`;
    return { text, title: `${account} is unlocked`, focus: { chain: 0 } };
  }
  if (lastAbout('finish', transfer, past.prefix(event.id), account)) return undefined;
  const settled = say`${account} has ${dollars(version.balance)}`;
  const result = say`<settled>${settled}</settled> from timestamp ${version.timestamp} on`;
  const usual = { title: settled, focus: { chain: 0 } };
  const decision = lastAbout('decide', transfer, past, transfer.payer);
  if (account === transfer.payer) {
    const reports = say`${who} reports the commit`;
    if (decision?.process === who && decided(waitsForCopies, decision.id)?.departs)
      return { ...usual, text: say`${reports} without checking that its group has a copy.`, weight: 'key' };
    if (event.at < version.timestamp * MS)
      return { ...usual, text: say`${reports}: ${result}. But that time is still in the future.`, weight: 'key' };
    return { ...usual, text: say`A majority has stored the decision. ${reports}: ${result}.` };
  }
  const reporter = lastAbout('finish', transfer, past, transfer.payer)?.process;
  const report = { type: 'Decision', to: who };
  if (decision === undefined || reporter === undefined || decision.process === reporter) {
    const text = say`${account}’s group commits too, and unlocks: ${result}. The old version is kept.`;
    return { ...usual, text, focus: { chain: 0, also: [report] } };
  }
  const unlocked = say`${account}’s account is unlocked`;
  return {
    text: say`The coordinator ${isDownAtEnd(past, decision.process) ? 'crashed' : 'was replaced'}, but ${reporter} had <now>a copy of its decision</now> and took over. The transfer commits, and <settled>${unlocked}</settled>.`,
    title: 'No longer blocked',
    weight: 'key',
    focus: { chain: 0, also: [copiesOfCommit(decision.process), report], settled: report },
  };
}

function copiesOfCommit(from: ProcessId): MessageQuery {
  return { type: 'AppendEntries', from, where: (append: Append) => recordIn(append) === 'commit' };
}

function ofLostCommit({ who, detail: { version }, past }: At<'take-over'>): Telling | undefined {
  const account = accountOf(who);
  const lost = lostCommit(past, account);
  if (lost === undefined) return undefined;
  const { transfer } = lost.detail;
  const other = otherThan(account);
  const rest = lastAbout('finish', transfer, past, other)?.detail.version
    ? say`, although ${other} has ${other === transfer.payer ? 'paid' : 'received'} the ${dollars(transfer.amount)}`
    : '';
  const text = say`${lost.process} reported a commit, but the new leader has no copy of it. <fault>${account} is back at ${dollars(version.balance)}</fault>${rest}.`;
  const also = [copiesOfCommit(lost.process), { type: 'Decision', from: lost.process, to: GROUPS[other] }];
  const focus = { chain: 0, effects: false, also };
  return { text, title: 'A commit is lost', weight: 'harm', focus };
}

function ofTakeOver({ who, detail: { term, resumes, version }, past }: At<'take-over'>): Telling | undefined {
  const account = accountOf(who);
  if (term === 1 && who === GROUPS[account][0]) return undefined;
  const isOpen = resumes !== null && !lastAbout('finish', resumes.transfer, past, account);
  const record =
    resumes?.transfer.payer === account
      ? say`the decision to commit`
      : say`the prepared transfer, so it keeps the account locked`;
  const where = (vote: { term: number; granted: boolean }) => vote.term === term && vote.granted;
  return {
    text: say`${who} is elected as its group’s leader. In its log it finds ${isOpen ? record : say`the balance ${dollars(version.balance)}`}.`,
    title: `${who} leads`,
    weight: 'key',
    focus: { chain: 0, effects: false, counted: { type: 'RequestVoteReply', where } },
  };
}

function ofTimeout({ who, detail: { silent }, past, world }: At<'ask-again'>): Telling {
  const groups = silent.length === 1 ? say`${silent[0]}’s group` : 'either group';
  const known = stateIn(client, world(), who)?.leaders;
  if (known === undefined) {
    const text = say`${who} is prepared and may not decide alone. It keeps its lock, and asks all of ${groups} for the decision.`;
    return { text, title: `${accountOf(who)} is still locked` };
  }
  const outdated = silent.flatMap((account) => (known[account] === leaderOf(past, account) ? [] : known[account]));
  const old = outdated.find((id) => lastStep('take-over', past, ({ process }) => process === id));
  const text = old
    ? say`${who} has no answer from ${old}, which has been replaced as leader. It asks the whole group.`
    : say`${who} has no answer from ${groups}. It asks again, and includes the followers in case the leader has changed.`;
  return { text, title: old ? `${who} seeks the leader` : `${who} asks again`, weight: 'key' };
}

function ofCrash({ who, world, past }: Occasion): Telling | undefined {
  const state = stateIn(server, world(), who);
  if (state === undefined || !isInCharge(state.member) || leaderOf(past, state.account) !== who) return undefined;
  const { account, lock } = state;
  const other = otherThan(account);
  const blocks =
    lock?.transfer.payer === account &&
    phaseIn(world(), leaderOf(past, other)) === 'prepared' &&
    !lastAbout('finish', lock.transfer, past, account);
  if (!blocks) {
    const text = say`${who}, its group’s leader, crashes. A new leader needs the votes of 2 of the group’s 3 servers.`;
    return { text, title: `${who} crashes` };
  }
  const consequence = say`${other}’s account is locked, and waits for the decision.`;
  const text = say`${who}, the coordinator, crashes before it reports ${lock.timestamp === undefined ? 'an outcome' : 'the commit'}. ${consequence}`;
  return { text, title: 'The coordinator crashes', consequence };
}
