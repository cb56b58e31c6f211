/** In which orders can a member deliver that has received nothing yet? In all that keep the dependencies. */

import { mixedPossibilities, withDistinctReasons } from '../../common/exam-possibilities.ts';
import { compareNames, exam, joined, type Possibility } from '../../toolkit.ts';
import type { Post } from '../algorithm/messages.ts';
import {
  apparentDependenciesIn,
  dependenciesIn,
  dependencyText,
  independenceText,
  isAcrossMembers,
  isBrokenIn,
} from './dependencies.ts';
import { BROADCASTS, CONVENTIONS, type GroupState, model, namesOf, startWith } from './model.ts';

const LATE = 'S4';

export const lateMember = exam<GroupState>({
  form: 'possible',
  id: 'possible-orders',
  title: 'Which delivery orders are still possible?',
  asks: `Nothing has reached ${LATE} yet. In which of these orders can it deliver the messages?`,
  model: {
    ...model,
    start: () => startWith('causal', 4),
    note: CONVENTIONS,
    actions(run, taken) {
      // Arrivals after the last broadcast would not matter.
      const isOver = taken.filter(({ action }) => action.startsWith('broadcast')).length >= BROADCASTS;
      return model.actions(run, taken).map((one) => (isOver || one.by === LATE ? { ...one, weight: 0 } : one));
    },
  },
  steps: [12, 12],
  shows: 'steps',
  interest(state) {
    const hasTrap = state.waits.some(({ meanwhile }) => meanwhile.length > 0);
    if (!hasTrap || postsIn(state).length < BROADCASTS) return 0;
    const all = withDistinctReasons(candidates(state));
    const open = all.filter(({ whyNot }) => whyNot === undefined).length;
    return Math.min(open, all.length - open) < 2 ? 0 : dependenciesIn(state).filter(isAcrossMembers).length - 1;
  },
  possibilities: (state) => mixedPossibilities(candidates(state)),
});

/** The orders that keep FIFO order and break at most one dependency, where each yes breaks an apparent one. */
function candidates(state: GroupState): readonly Possibility<GroupState>[] {
  const dependencies = dependenciesIn(state);
  const apparent = apparentDependenciesIn(state);
  return permutationsOf(postsIn(state)).flatMap((order): Possibility<GroupState> | [] => {
    const [broken, second] = dependencies.filter((one) => isBrokenIn(order, one));
    if (second || (broken && !isAcrossMembers(broken))) return [];
    const traps = apparent.filter((one) => isBrokenIn(order, one));
    if (!broken && traps.length === 0) return [];
    const words = namesOf(order);
    return {
      words,
      why: joined(traps.map(independenceText)),
      whyNot:
        broken &&
        `${dependencyText(broken)}, so ${LATE} holds ${broken.effect.text} back until it has delivered ${broken.cause.text}.`,
      isReached: ({ members }) => members.some(({ id, delivered }) => id === LATE && namesOf(delivered) === words),
      plan: (take) => order.every(({ text }) => take(`${text} reaches ${LATE}`)),
    };
  });
}

/** In the order of the broadcasts. */
function postsIn({ members }: GroupState): readonly Post[] {
  return members
    .flatMap(({ id, delivered }) => delivered.filter(({ sender }) => sender === id))
    .sort((a, b) => compareNames(a.text, b.text));
}

function permutationsOf(posts: readonly Post[]): readonly (readonly Post[])[] {
  if (posts.length === 0) return [[]];
  return posts.flatMap((first, place) => permutationsOf(posts.toSpliced(place, 1)).map((rest) => [first, ...rest]));
}
