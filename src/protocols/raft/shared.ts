/** What an embedded group needs beyond `embedded.ts` if it uses PreVote and CheckQuorum, or reads at followers. */
import type { WithReading } from '../toolkit.ts';
import { messages, type Of, steps } from './algorithm/messages.ts';

export { knowsWhatIsCommitted } from './algorithm/reads.ts';

export const stabilityMessages = { PreVote: messages.PreVote, PreVoteReply: messages.PreVoteReply };
export const stabilitySteps = { 'step-down': steps['step-down'] };
export type StabilityEvent = Of<'PreVote' | 'PreVoteReply' | 'checkQuorum'> & WithReading;
