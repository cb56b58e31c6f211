/** What a fault can change in Paxos, and what its processes wait for. */

import { say } from '#say';
import { roleIn } from '../../common/leader.ts';
import { currentOperation } from '../../common/retries.ts';
import type { ProcessId, RunResult, RunSoFar, Wait, World } from '../../toolkit.ts';
import { count, countMeasure, inReach, listOf, stateIn } from '../../toolkit.ts';
import { ballotText } from '../algorithm/ballot.ts';
import { those } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { proposer } from '../algorithm/proposer.ts';
import { quorumsOf } from '../algorithm/quorum.ts';
import { chosenValues } from './chosen.ts';

export function measures(_world: World, run: RunSoFar): readonly RunResult[] {
  const values = chosenValues(run).map(({ value }) => value);
  const informed = new Set(stepsIn('decide', run.trace).map(({ process }) => process));
  return [
    {
      name: 'The choice',
      text: listOf(values) || 'no value',
      harm: Math.max(1, values.length),
    },
    countMeasure('informed', 'The number of proposers and learners that learn the result', informed.size),
    countMeasure('proposals', 'The number of ballots that propose a value', stepsIn('propose', run.trace).length),
  ];
}

export function waitsFor(process: ProcessId, world: World, { scenario }: RunSoFar): Wait | undefined {
  const { processes } = scenario;
  if (currentOperation(world, process) !== undefined) {
    const proposers = those('proposer', processes);
    const [wait] = inReach(world, process, proposers)
      .filter((id) => stateIn(proposer, world, id)?.waiting.some(({ client }) => client === process))
      .flatMap((id) => proposerWait(id, world) ?? []);
    return wait ?? { text: say`${process} waits for an answer from a proposer.`, needs: proposers };
  }
  if (roleIn(world, process) !== 'learning') return proposerWait(process, world);
  return { text: say`${process} waits to hear that a value is chosen.`, needs: those('acceptor', processes) };
}

function proposerWait(via: ProcessId, world: World): Wait | undefined {
  const state = stateIn(proposer, world, via);
  if (!state?.ballot) return undefined;
  const role = roleIn(world, via);
  const ballot = say`ballot ${ballotText(state.ballot)}`;
  if (role === 'refused') return { text: say`${via} was refused in ${ballot}, and waits before it tries again.`, via };
  if (role !== 'preparing' && role !== 'proposing') return undefined;
  const answers = role === 'preparing' ? state.promises : state.acceptances;
  const needed = quorumsOf(state.rules, state.acceptors.length)[role === 'preparing' ? 'promises' : 'accepts'];
  if (needed > state.acceptors.length) return undefined;
  return {
    text: say`${via} has ${count(answers.length, role === 'preparing' ? 'promise' : 'acceptance')} for ${ballot}, and needs ${needed}.`,
    needs: state.acceptors.filter((id) => !answers.includes(id)),
    via,
  };
}
