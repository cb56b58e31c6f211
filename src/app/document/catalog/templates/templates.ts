/** Algorithms to start from: whole scenarios with code, each with a claim that can be broken. */
import * as strings from '#strings/code.ts';
import backup from './backup.scenario?raw';
import broadcast from './broadcast.scenario?raw';
import echo from './echo.scenario?raw';
import election from './election.scenario?raw';
import empty from './empty.scenario?raw';
import gossip from './gossip.scenario?raw';
import mutex from './mutex.scenario?raw';
import paxos from './paxos.scenario?raw';
import raftElections from './raft-elections.scenario?raw';
import ring from './ring.scenario?raw';
import shoppingList from './shopping-list.scenario?raw';
import twoPhaseCommit from './two-phase-commit.scenario?raw';

export const TEMPLATES = {
  empty: { title: strings.empty, hint: strings.everyPartOfAnAlgorithm, text: empty },
  echo: { title: strings.echo, hint: strings.s1SendsPings, text: echo },
  broadcast: {
    title: strings.broadcastWithRetry,
    hint: strings.aMessageReachesEverybodyAlthough,
    text: broadcast,
  },
  ring: { title: strings.tokenRing, hint: strings.whoeverHoldsTheTokenMay, text: ring },
  election: { title: strings.leaderElection, hint: strings.aMajorityOfVotesMakes, text: election },
  'raft-elections': {
    title: strings.raftsElectionsTakenApart,
    hint: strings.theRulesOfThePaper,
    text: raftElections,
  },
  backup: {
    title: strings.primaryAndBackup,
    hint: strings.clientsWriteToThePrimary,
    text: backup,
  },
  'two-phase-commit': { title: strings.twoPhaseCommit, hint: strings.allCommitOrAllAbort, text: twoPhaseCommit },
  paxos: { title: strings.paxos, hint: strings.paxosHint, text: paxos },
  'shopping-list': { title: strings.shoppingList, hint: strings.shoppingListHint, text: shoppingList },
  gossip: { title: strings.gossip, hint: strings.newsSpreadsFromProcess, text: gossip },
  mutex: { title: strings.lamportsMutualExclusion, hint: strings.logicalClocksDecideWhoseTurn, text: mutex },
} as const;
