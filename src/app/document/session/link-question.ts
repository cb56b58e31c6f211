/** The question of the link that opened the run, and the one that is typed for a new link. */
import { create } from 'zustand';
import type { LinkView } from '../../../core/scenario/link/link-view.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { hideResult } from './hide-result.ts';
import { session } from './session.ts';

interface Asked {
  readonly question?: string | undefined;
  /** Nothing has been edited, and the run has not gone past the question's moment. The rest of it is hidden. */
  readonly isOpen?: boolean;
  /** In Share. It takes the place of `question` there. */
  readonly typed?: string;
}

export const useLinkQuestion = create<Asked>(() => ({}));

let stopWatching = () => {};

session.subscribe((now, before) => {
  if (now.opening === before.opening) return;
  stopWatching();
  useLinkQuestion.setState({}, true);
});

/** The question stays until the user closes it, or opens another run. */
export function askLinkQuestion({ at, question, asked }: LinkView): void {
  stopWatching();
  useLinkQuestion.setState({ question: question ?? asked, isOpen: question !== undefined });
  if (at === undefined || question === undefined) return;
  session.play(false);
  hideResult(at + 1);
  stopWatching = session.subscribe((now, before) => {
    if (now.cursor <= at && isSameScenario(now.simulation.scenario, before.simulation.scenario)) return;
    stopWatching();
    useLinkQuestion.setState({ isOpen: false });
  });
}

export function closeLinkQuestion(): void {
  stopWatching();
  useLinkQuestion.setState({ question: undefined, isOpen: false });
}

export function typeQuestion(typed: string): void {
  useLinkQuestion.setState({ typed });
}

/** The address keeps an open question open, so that a reload gives nothing away. */
export function questionPairs({ question, isOpen }: Asked = useLinkQuestion.getState()): LinkView {
  if (question === undefined) return {};
  return isOpen ? { question } : { asked: question };
}

/** The question of a link that Share makes. */
export function sharedQuestion(state: Asked): LinkView {
  return state.typed === undefined || state.typed === state.question ? questionPairs(state) : { question: state.typed };
}
