/** A link can carry a question. This stores the question of the opened link, and the one typed for a new link. */
import { create } from 'zustand';
import type { LinkView } from '../../../core/scenario/link/link-view.ts';
import { session, useSession } from './session.ts';

interface LinkQuestions {
  readonly question?: string | undefined;
  /** The text typed in the Share dialog. In the new link it replaces `question`. */
  readonly typed?: string;
}

/** The questions are valid only for the session's `opening` stored with them, so opening another run drops them. */
export const useLinkWords = create<LinkQuestions & { readonly opening?: number }>(() => ({}));

export function useLinkQuestion(): LinkQuestions {
  const questions = useLinkWords();
  return useSession(({ opening }) => opening === questions.opening) ? questions : {};
}

function currentQuestions(): LinkQuestions {
  const questions = useLinkWords.getState();
  return questions.opening === session.getState().opening ? questions : {};
}

function change(questions: LinkQuestions): void {
  useLinkWords.setState({ ...currentQuestions(), ...questions, opening: session.getState().opening }, true);
}

/** Shows a link's question until the user closes it. The rest of the run is hidden until they edit or play on. */
export function askLinkQuestion({ at, question, asked }: LinkView): void {
  change({ question: question ?? asked });
  if (at === undefined || question === undefined) return;
  session.stop();
  session.ask(at);
}

export const closeLinkQuestion = (): void => change({ question: undefined });
export const typeQuestion = (typed: string): void => change({ typed });

/**
 * The question's parameters for the address: `question` while the rest of the run is hidden, so that a reload does not
 * reveal the answer, and `asked` afterwards.
 */
export function questionLinkParams(): LinkView {
  const { question } = currentQuestions();
  if (question === undefined) return {};
  return session.getState().isAsked ? { question } : { asked: question };
}

/** The question's parameters for a link made in the Share dialog. */
export function useSharedQuestion(): LinkView {
  const { question, typed } = useLinkQuestion();
  return typed === undefined || typed === question ? questionLinkParams() : { question: typed };
}
