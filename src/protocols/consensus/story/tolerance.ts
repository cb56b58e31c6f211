import { hasWipe } from '../../common/has-wipe.ts';
import { majorityNeed, type ProcessId, reasonTable, type Scenario, type Tolerance } from '../../toolkit.ts';
import { partOf, those } from '../algorithm/cast.ts';
import type { messages, steps } from '../algorithm/messages.ts';

const plays =
  (part: ReturnType<typeof partOf>) =>
  (id: ProcessId, { processes }: Scenario) =>
    those(part, processes).includes(id);
const isLearner = plays('learner');

export const tolerance: Tolerance = {
  despite: ['forget-promise', 'ignore-accepted', 'invent-value', 'no-back-off', 'accept-is-no-promise'],
  needs({ scenario: { processes, clients } }) {
    const proposers = those('proposer', processes);
    const ballot = majorityNeed(
      those('acceptor', processes),
      'acceptors',
      (count) => `a ballot needs ${count}, a majority`,
    );
    return [
      { ...ballot, by: proposers },
      { among: proposers, count: 1, by: clients, noun: 'proposers', rule: 'a request needs one proposer' },
    ];
  },
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ timer: 'timeout', process: plays('proposer') })
      .and(({ scenario }) => scenario.flaws.every((id) => id === 'no-back-off') && !hasWipe(scenario.faults))
      .ifHarmless('A timeout only starts a higher ballot, and Paxos is safe whenever one starts.'),
    when({ on: 'silence', process: isLearner }).ifHarmless('A learner has no vote, so no ballot waits for it.'),
    when({ on: 'cut' })
      .and(
        ({ fault, scenario }) => fault.kind === 'cut' && [fault.from, fault.to].some((id) => isLearner(id, scenario)),
      )
      .ifHarmless('A learner has no vote, so no ballot needs this link.'),
    when({ on: 'wipe', process: isLearner }).ifHarmless('A learner has no vote, so Paxos does not depend on its disk.'),
    when({ on: 'duplicate' }).ifHarmless({
      Prepare: 'A promise names its ballot, so a repeated prepare promises nothing new.',
      Promise: 'A proposer counts each acceptor’s promise only once.',
      Accept: 'To accept the same value in the same ballot again changes nothing.',
      Accepted: 'Each acceptor counts only once in a ballot, however often its answer arrives.',
      Decided: 'A process decides only once, so the same news changes nothing.',
    }),
    when({ on: 'drop', hits: 'one', types: ['Decided', 'Accepted'] })
      .and(({ type, to, steps }) => (type === 'Decided' || partOf(to) === 'learner') && steps('decide', to).length > 0)
      .ifHarmless('{to} learns the chosen value from other messages.'),
  ]),
};
