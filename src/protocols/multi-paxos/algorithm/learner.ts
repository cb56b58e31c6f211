/** A server as learner: it hears of chosen values in any order, and applies them in the order of their slots. */

import { applyEntry, lastRequest } from '../../smr/algorithm/state-machine.ts';
import { andThen } from '../../toolkit.ts';
import { follow } from './acceptor.ts';
import { type Entry, type Of, send, step } from './messages.ts';
import { BATCH, type Next, rule, type Server } from './state.ts';

export function learn(state: Server, entry: Entry): Next {
  if (state.chosen.get(entry.slot) !== undefined) return [state, []];
  const chosen = state.chosen.set(entry.slot, entry);
  const ready: Entry[] = [];
  for (let one = chosen.get(state.applied + 1); one !== undefined; one = chosen.get(one.slot + 1)) ready.push(one);
  const applications = ready.map((one) => (latest: Server) => apply(latest, one));
  return andThen<Server>([{ ...state, chosen }, [step('learn', entry)]], applications);
}

export function learnAll(state: Server, { payload: { entries } }: Of<'Chosen'>): Next {
  const updates = entries.map((entry) => (latest: Server) => learn(latest, entry));
  return andThen([state, []], updates);
}

export const isNew = rule('is-new', {
  says: 'A command takes effect only if it is newer than its client’s last one.',
  source: 'van Renesse, Altinbuken 2015',
  facts: ['request', 'last'],
  is: 'request > last',
});

/** A retried command can be chosen for a second slot. The client's session then gives the first result again. */
function apply(state: Server, entry: Entry): Next {
  const { slot, command } = entry;
  if (command === null) return [{ ...state, applied: slot }, [step('apply', entry)]];
  const { client, request } = command;
  const takesEffect = isNew(state, { request, last: lastRequest(state.machine, client) });
  // The slot serves as the state machine's time: it is the same on every server.
  const { state: machine, result } = applyEntry(state.machine, command, slot, takesEffect);
  const done = step(takesEffect ? 'apply' : 'skip', entry);
  if (state.waiting.get(client) !== request) return [{ ...state, applied: slot, machine }, [done]];
  return [
    { ...state, applied: slot, machine, waiting: state.waiting.set(client, 0) },
    [done, send(client, 'Reply', { request, result })],
  ];
}

/** A heartbeat shows a server that it has missed chosen values. */
export function handleHeartbeat(state: Server, { from, payload: { ballot, applied } }: Of<'Heartbeat'>): Next {
  return [follow(state, ballot), applied > state.applied ? [send(from, 'CatchUp', { first: state.applied + 1 })] : []];
}

export function sendChosen(state: Server, { from, payload: { first } }: Of<'CatchUp'>): Next {
  const entries = state.chosen.slice(first, first + BATCH).filter((entry) => entry !== undefined);
  return [state, [send(from, 'Chosen', { entries })]];
}
