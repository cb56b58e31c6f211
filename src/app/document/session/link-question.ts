/** The question of the link that opened the run, and the one that is typed for a new link. */
import { create } from 'zustand';
import type { LinkView } from '../../../core/scenario/link/link-view.ts';
import { session, useSession } from './session.ts';

interface Words {
  readonly question?: string | undefined;
  /** In Share. It takes the place of `question` there. */
  readonly typed?: string;
}

/** They belong to one `opening` of the session, so another run has none. */
export const useLinkWords = create<Words & { readonly opening?: number }>(() => ({}));

export function useLinkQuestion(): Words {
  const words = useLinkWords();
  return useSession(({ opening }) => opening === words.opening) ? words : {};
}

function currentWords(): Words {
  const words = useLinkWords.getState();
  return words.opening === session.getState().opening ? words : {};
}

function change(words: Words): void {
  useLinkWords.setState({ ...currentWords(), ...words, opening: session.getState().opening }, true);
}

/** The question stays until the user closes it. Until they edit or play on, the rest of the run is hidden. */
export function askLinkQuestion({ at, question, asked }: LinkView): void {
  change({ question: question ?? asked });
  if (at === undefined || question === undefined) return;
  session.stop();
  session.ask(at);
}

export const closeLinkQuestion = (): void => change({ question: undefined });
export const typeQuestion = (typed: string): void => change({ typed });

/** The address keeps an open question open, so that a reload gives nothing away. */
export function questionPairs(): LinkView {
  const { question } = currentWords();
  if (question === undefined) return {};
  return session.getState().isAsked ? { question } : { asked: question };
}

/** The question of a link that Share makes. */
export function useSharedQuestion(): LinkView {
  const { question, typed } = useLinkQuestion();
  return typed === undefined || typed === question ? questionPairs() : { question: typed };
}
