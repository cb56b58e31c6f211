/** The built-in exercises: scenarios whose code sets a task. */
import * as strings from '#strings/code.ts';
import type { BuiltInScenario } from '../built-in-scenario.ts';
import broadcast from './broadcast.scenario?raw';
import causal from './causal.scenario?raw';
import commit from './commit.scenario?raw';
import echo from './echo.scenario?raw';
import election from './election.scenario?raw';
import log from './log.scenario?raw';
import register from './register.scenario?raw';
import tickets from './tickets.scenario?raw';
import twoLeaders from './two-leaders.scenario?raw';

/** Algorithms to write, from the easiest to the hardest. */
const RUNGS: Readonly<Record<string, BuiltInScenario>> = {
  echo: { title: strings.echo, hint: strings.answerEachClient, text: echo },
  tickets: { title: strings.eachRequestCountsOnce, hint: strings.handOutTickets, text: tickets },
  broadcast: { title: strings.aBroadcastThatLosesMessages, hint: strings.mendItSoThatEverybody, text: broadcast },
  causal: { title: strings.noReplyBeforeItsQuestion, hint: strings.deliverInCausalOrder, text: causal },
  election: { title: strings.writeAnElection, hint: strings.oneLeaderATerm, text: election },
  commit: { title: strings.commitEverywhereOrNowhere, hint: strings.writeTwoPhaseCommit, text: commit },
  register: { title: strings.aRegisterOnThreeServers, hint: strings.makeReadsAndWritesLinearizable, text: register },
  log: { title: strings.aReplicatedLog, hint: strings.addRaftsLog, text: log },
};

export const LADDER: Readonly<Record<string, BuiltInScenario>> = Object.fromEntries(
  Object.entries(RUNGS).map(([id, rung], index) => [id, { ...rung, title: `${index + 1}. ${rung.title}` }]),
);

export const EXERCISES: Readonly<Record<string, BuiltInScenario>> = {
  ...LADDER,
  'two-leaders': { title: strings.twoLeadersAtOnce, hint: strings.addFaultsToARun, text: twoLeaders },
};

/** Whether a scenario with this title is that exercise. */
export function hasTitle({ text }: BuiltInScenario, title: string): boolean {
  return text.includes(`\ntitle "${title}"\n`);
}

/** The exercise after the one whose scenario has this title, if both are on the ladder. */
export function nextOnLadder(title: string): BuiltInScenario | undefined {
  const rungs = Object.values(LADDER);
  const index = rungs.findIndex((rung) => hasTitle(rung, title));
  return index < 0 ? undefined : rungs[index + 1];
}
