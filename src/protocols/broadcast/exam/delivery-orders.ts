/** Can the members deliver in these orders, under FIFO or causal broadcast? */

import { exam, type ViolatedClaim } from '../../toolkit.ts';
import { member } from '../algorithm/member.ts';
import { dependenciesIn, dependencyText, isAcrossMembers, isBrokenIn } from './dependencies.ts';
import { actionsWith, BROADCASTS, CONVENTIONS, type GroupState, model, namesOf, startWith } from './model.ts';

export const deliveryOrders = exam<GroupState>({
  form: 'occur',
  id: 'occur-orders',
  title: 'Can these delivery orders occur?',
  asks: 'For each table: is there a run in which the members deliver in these orders?',
  model: {
    ...model,
    start: (random) => startWith(random.chance(0.7) ? 'causal' : 'fifo'),
    situation: ({ options }) =>
      `Three members use ${options.order === 'fifo' ? 'FIFO' : 'causal'} broadcast. The broadcasts of S1 are called a1, a2 and so on. Those of S2 begin with b, and those of S3 with c.`,
    note: CONVENTIONS,
    // These names do not give away the order of the broadcasts.
    actions: (run) =>
      actionsWith(run, (id) => `${'abc'[run.scenario.processes.indexOf(id)]}${run.stateOf(member, id).sent + 1}`),
    show: ({ members }) => [
      {
        columns: [{ title: 'delivers, in order' }],
        rows: members.map(({ id, delivered }) => ({ name: id, cells: [namesOf(delivered)] })),
      },
    ],
  },
  // Each message is broadcast once and arrives twice.
  steps: [3 * BROADCASTS, 3 * BROADCASTS],
  interest(state) {
    const { members, order } = state;
    const repliers = new Set(
      dependenciesIn(state)
        .filter(isAcrossMembers)
        .map(({ effect }) => effect.sender),
    );
    const orders = new Set(members.map(({ delivered }) => namesOf(delivered)));
    // Under causal order, a no should need that order. Under FIFO order, a yes should not be causal too.
    const isDoubtful = order === 'causal' ? !cycleIn(state) : causalBreach(state) !== undefined;
    return Number(isDoubtful && repliers.size > 1 && orders.size === members.length);
  },
  /** Swaps two deliveries, but keeps FIFO order, whose violation is seen at a glance. */
  alter(state, random) {
    const changed = random.oneOf(state.members);
    const place = random.within(0, changed.delivered.length - 2);
    const pair = changed.delivered.slice(place, place + 2);
    if (pair[0]?.sender === pair[1]?.sender) return state;
    const delivered = changed.delivered.toSpliced(place, 2, ...pair.toReversed());
    return { ...state, members: state.members.map((one) => (one === changed ? { ...one, delivered } : one)) };
  },
  violated: (state) => (state.order === 'causal' ? causalBreach(state) : cycleIn(state)),
  explain(state) {
    const breach = causalBreach(state);
    if (breach) return `${breach.because} FIFO broadcast allows that, because the two have different senders.`;
    return `The members disagree only on concurrent messages: ${disputedPairs(state).join('; ')}. In each pair, neither sender delivers the other message before its own, and causal order is not total order.`;
  },
});

function disputedPairs({ members }: GroupState): readonly string[] {
  const posts = members[0]?.delivered ?? [];
  return posts.flatMap((cause, place) =>
    posts
      .slice(place + 1)
      .filter((effect) => members.some(({ delivered }) => isBrokenIn(delivered, { cause, effect })))
      .map((effect) => `${cause.text} and ${effect.text}`),
  );
}

function causalBreach(state: GroupState): ViolatedClaim | undefined {
  for (const one of dependenciesIn(state)) {
    const early = state.members.find(({ delivered }) => isBrokenIn(delivered, one));
    if (early)
      return {
        claim: 'Causal order',
        because: `${dependencyText(one)}, but ${early.id} delivers ${one.effect.text} before ${one.cause.text}.`,
      };
  }
  return undefined;
}

function cycleIn(state: GroupState): ViolatedClaim | undefined {
  const all = dependenciesIn(state);
  for (const one of all) {
    const back = all.find(({ cause, effect }) => cause.text === one.effect.text && effect.text === one.cause.text);
    if (back)
      return {
        claim: 'No delivery before the broadcast',
        because: `${dependencyText(one)}, and ${dependencyText(back)}. So each is broadcast before the other.`,
      };
  }
  return undefined;
}
