/** The Bully algorithm (Garcia-Molina 1982), in the short form of the textbooks: ask upwards, announce downwards. */
import { type Of, send } from './messages.ts';
import { counted, higherThan, type Next, type Node, withLeader } from './state.ts';

export function askHigher(state: Node): Next {
  return counted(
    state,
    higherThan(state).map((to) => send(to, 'Election', {})),
  );
}

export function answer(state: Node, { from }: Of<'Election'>): Next {
  return counted(state, [send(from, 'Answer', {})]);
}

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
  return counted(
    withLeader(state, state.id),
    lower.map((to) => send(to, 'Coordinator', {})),
  );
}
