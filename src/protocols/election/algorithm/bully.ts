/** The Bully algorithm (Garcia-Molina 1982), in the short form of the textbooks: ask upwards, announce downwards. */
import { type Of, send } from './messages.ts';
import { counted, type Next, type Node, rankOf, rule, withLeader } from './state.ts';

export const asks = rule('asks', {
  says: 'It sends Election to each higher node.',
  source: 'Garcia-Molina 1982',
  facts: ['other', 'own'],
  is: 'other > own',
});

export function askHigher(state: Node): Next {
  const asked = state.ranked.filter((id) => id !== state.id && asks(state, { other: rankOf(state, id) }));
  const sends = asked.map((to) => send(to, 'Election', {}));
  return counted(state, sends);
}

export function answer(state: Node, { from }: Of<'Election'>): Next {
  return counted(state, [send(from, 'Answer', {})]);
}

export const yields = rule('yields', {
  says: 'One OK is enough: the node yields, and waits to hear who leads.',
  source: 'Garcia-Molina 1982',
  facts: ['answers', 'higher'],
  is: 'answers >= 1',
});

export function noteAnswer(state: Node, { from }: Of<'Answer'>): Next {
  return [{ ...state, answers: state.ranked.filter((id) => id === from || state.answers.includes(id)) }, []];
}

/**
 * A leader that is asked tells only the asker. Telling all would end the elections under way at once, each late
 * `Election` would then start another, and the messages would grow exponentially with the number of processes.
 */
export function remind(state: Node, { from }: Of<'Election'>): Next {
  return counted(state, [send(from, 'Coordinator', {})]);
}

export function announce(state: Node): Next {
  const lower = state.ranked.slice(0, state.ranked.indexOf(state.id));
  const sends = lower.map((to) => send(to, 'Coordinator', {}));
  return counted(withLeader(state, state.id), sends);
}
