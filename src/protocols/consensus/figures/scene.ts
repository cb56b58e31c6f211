/** Proposers on both sides of the acceptors: what each has promised and accepted, and the majority that chooses. */

import type { Card, Group, ProcessId, ProcessState, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, clientCard, colored, stateOf } from '../../toolkit.ts';
import { type Acceptor, acceptor, durableFields } from '../algorithm/acceptor.ts';
import { ballotText } from '../algorithm/ballot.ts';
import { those } from '../algorithm/cast.ts';
import { learner } from '../algorithm/learner.ts';
import { type Proposer, proposer } from '../algorithm/proposer.ts';
import { quorumsOf } from '../algorithm/quorum.ts';
import { chosenValues } from '../story/chosen.ts';

export function scene(world: World, run: RunSoFar): Scene {
  const { processes, clients } = run.scenario;
  const proposers = those('proposer', processes);
  const withClients = (one: ProcessId, place: number) => [
    ...clients.filter((_, index) => index % proposers.length === place),
    one,
  ];
  const side = (parity: number) =>
    proposers.flatMap((one, place) => (place % 2 === parity ? withClients(one, place) : []));
  return {
    layout: { columns: [side(0), those('acceptor', processes), [...side(1), ...those('learner', processes)]] },
    cards: cardsOf(world, (process) => cardOf(process, run)),
    groups: chosen(run),
  };
}

function cardOf(process: ProcessState, { trace }: RunSoFar): Card {
  const { snapshot, status, stable } = process;
  const [proposing, accepting] = [stateOf(proposer, snapshot), stateOf(acceptor, snapshot)];
  if (proposing !== undefined) return proposerCard(proposing, String(snapshot.value));
  // Of a crashed acceptor only its disk is left.
  if (accepting !== undefined)
    return acceptorCard(status === 'crashed' ? Object.assign({ ...accepting }, stable) : accepting);
  if (!process.client) {
    const value = stateOf(learner, snapshot)?.decided?.value;
    return { role: '', rows: [{ label: 'has learned', cells: colored(value, 'solid') }] };
  }
  return clientCard(process, trace, (asked) =>
    asked?.answer === undefined
      ? [{ label: 'asks for', cells: colored(asked?.value) }]
      : [{ label: 'is told', cells: colored(String(asked.answer.result), 'solid') }],
  );
}

function acceptorCard(state: Acceptor): Card {
  const { promised, accepted } = state;
  const durable = durableFields(state);
  const cells = accepted === null ? [] : [...colored(accepted.value, 'solid'), ballotText(accepted.ballot)];
  return {
    role: '',
    tone: 'following',
    rows: [
      { label: 'promised', value: promised && ballotText(promised), stable: durable.promised },
      { label: 'accepted', cells, stable: durable.accepted },
    ],
  };
}

function proposerCard(state: Proposer, role: string): Card {
  const { ballot, requested, proposal, decided, promises, acceptances } = state;
  const needed = quorumsOf(state.rules, state.acceptors.length);
  const value = decided?.value ?? proposal?.value;
  const dropped = value !== undefined && requested !== value ? colored(requested, 'struck') : [];
  return {
    role: role === 'choosing' ? 'preparing' : undefined,
    tone: role === 'decided' ? 'following' : undefined,
    rows: [
      { label: ballot === null ? 'ballot' : `round ${ballot.round}, ballot`, value: ballot && ballotText(ballot) },
      value === undefined
        ? { label: 'wants', cells: colored(requested) }
        : {
            label: decided === null ? 'proposes' : 'decided',
            cells: [...dropped, ...colored(value, decided === null ? undefined : 'solid')],
          },
      proposal === null
        ? { label: 'promises', cells: [{ text: `${promises.length}, needs ${needed.promises}` }] }
        : { label: 'accepts', cells: [{ text: `${acceptances.length}, needs ${needed.accepts}` }] },
    ],
    note: noteOf(state, role),
  };
}

function noteOf({ requested, proposal, highestAccepted: reported }: Proposer, role: string): string | undefined {
  if (role === 'refused') return 'outbid: must try again';
  if (role === 'decided' || reported === null || reported.value === requested) return undefined;
  if (proposal !== null && proposal.value !== reported.value) return `ignores ${reported.value}`;
  return `hears of ${reported.value}: must propose it`;
}

/** For each value that is chosen, the acceptors of the first ballot that chose it. More than one is a violation. */
function chosen({ trace, scenario }: RunSoFar): readonly Group[] {
  const acceptors = those('acceptor', scenario.processes).length;
  return chosenValues({ trace, scenario }, { latest: 200 })
    .slice(0, 2)
    .map(({ value, of }, index) =>
      index === 0
        ? { of, label: `${of.length > acceptors / 2 ? 'majority' : 'minority'}: ${value} is chosen`, tone: 'leading' }
        : { of, label: `${value} is chosen too`, tone: 'fault' },
    );
}
