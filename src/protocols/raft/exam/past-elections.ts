/** Why logs that can occur do not violate the election restriction. */

import { type HeldRun, joined } from '../../toolkit.ts';
import { detailOf } from '../algorithm/messages.ts';
import type { ServerRow } from './actions.ts';
import { compareLogs, idsOf, lastTerm, logText, type Terms } from './logs.ts';
import { serversIn } from './model.ts';
import * as strings from './strings.ts';

export interface Voter extends ServerRow {
  /** The terms in which it voted for the winner. */
  readonly votedIn: Terms;
}

/** For runs in which every candidate wins that gets another server's vote. */
export function votersIn(run: HeldRun): readonly Voter[] {
  const { trace } = run;
  const votes = trace.steps('vote').flatMap((id) => {
    const event = trace.seen(id);
    const vote = detailOf('vote', event);
    return vote && vote.candidate !== event.process ? { term: vote.term, ids: [vote.candidate, event.process] } : [];
  });
  return serversIn(run).map((one) => ({
    ...one,
    votedIn: votes.filter(({ ids }) => ids.includes(one.id)).map(({ term }) => term),
  }));
}

/** Explains the election that most logs seem to speak against. */
export function explainElection(servers: readonly Voter[]): string {
  const elections = servers.flatMap(({ log }) =>
    log.map((term) => {
      const elected = log.filter((one) => one < term);
      const ahead = servers.filter((one) => lastTerm(one.log) < term && compareLogs(one.log, elected) > 0);
      return { term, elected, ahead };
    }),
  );
  const { term, elected, ahead } = elections.reduce((most, one) =>
    one.ahead.length >= most.ahead.length ? one : most,
  );
  const voters = servers.filter(({ votedIn }) => votedIn.includes(term));
  const late = ahead.filter((one) => voters.includes(one));
  return joined([
    strings.winsWith(term, logText(elected), idsOf(voters)),
    late.length > 0 ? strings.aheadAfterVote(idsOf(late)) : ahead.length > 0 && strings.needsNoVote(idsOf(ahead)),
  ]);
}
