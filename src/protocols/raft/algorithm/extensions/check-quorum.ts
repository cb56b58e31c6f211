/**
 * CheckQuorum, with both of the rules that etcd has under this name. A leader that no majority answers steps down
 * (Ongaro's dissertation, §6.2). And a server that hears a leader ignores requests for its vote (§4.2.3).
 */
import { chartExtension, startTimer } from '../../../toolkit.ts';
import { hearsLeader, stepDown } from '../election.ts';
import type { Of, RaftEvent } from '../messages.ts';
import { confirmedRound } from '../reads.ts';
import { longestTimeout, type Next, type RaftContext, rule } from '../state.ts';

/** Within an election timeout a majority must answer a heartbeat that is sent from now on. */
function startCheck(context: RaftContext): Next {
  return [{ ...context, checkedRound: context.round }, [startTimer('checkQuorum', longestTimeout(context))]];
}

export const stepsDownAlone = rule('steps-down', {
  says: 'It steps down, so that its heartbeats no longer prevent an election.',
  source: 'Ongaro’s dissertation §6.2',
  is: 'true',
});

export const ignoresCandidate = rule('ignores-candidate', {
  says: 'While it hears a leader, it ignores the request and its term.',
  source: 'Ongaro’s dissertation §4.2.3',
  facts: ['hearsLeader'],
  is: 'hearsLeader',
});

export const checkQuorum = chartExtension<RaftContext, RaftEvent>('checkQuorum')({
  guards: {
    isUnchecked: (state) => state.checkedRound === null && state.self.options.checkQuorum,
    lostMajority: (state) => confirmedRound(state) <= (state.checkedRound ?? 0) && stepsDownAlone(state),
    hearsLeader: (state, event: Of<'RequestVote'>) =>
      state.self.options.checkQuorum && ignoresCandidate(state, { hearsLeader: hearsLeader(state, event) }),
  },
  actions: { startCheck, stepDown: (state) => stepDown(state, 'no majority') },
  states: {
    follower: { on: { RequestVote: { guard: 'hearsLeader' } } },
    leader: {
      always: { guard: 'isUnchecked', actions: 'startCheck' },
      on: {
        checkQuorum: [{ guard: 'lostMajority', target: 'follower', actions: 'stepDown' }, { actions: 'startCheck' }],
        RequestVote: { guard: 'hearsLeader' },
      },
    },
  },
});
