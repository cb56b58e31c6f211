import { type Incident, reasonTable, type Tolerance } from '../../toolkit.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { sendBehind } from './history.ts';

type Run = Incident<typeof messages, typeof steps>;

export const tolerance: Tolerance = {
  despite: ['no-lease', 'set-on-write', 'delete-before-commit'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { database: DATABASE, cache: CACHE } },
    when({ timer: 'sendDeletes' }).tolerated('A delete only removes a copy, so {database} may send it at any time.'),
    when({ on: 'duplicate', types: ['Set'] })
      .and((run) => handlings(run, 'store') === 1 && handlings(run, 'refuse') > 0)
      .tolerated('A lease allows only one set, so {cache} refuses the second.'),
    when({ on: 'duplicate' }).tolerated({
      Delete: 'A second delete can only remove a copy, which a reader can get from {database} again.',
      Update: '{database} remembers each client’s last request, so it commits the write only once.',
    }),
    when({ on: ['crash', 'wipe'], process: CACHE })
      .and(({ trace }) => trace.steps('give-up').length === 0)
      .tolerated('{cache} holds only copies, and a reader can get the value from {database}.'),
    when({ on: ['crash', 'isolate'], process: DATABASE, notFollowedBy: ['retry'] })
      .and(
        ({ meanwhile }) => meanwhile('hit').length > 0 && meanwhile('miss').length + meanwhile('bypass').length === 0,
      )
      .tolerated('The reads in that time are hits, so they do not need {database}.'),
    when({ on: 'loss', types: ['Set'] }).tolerated(
      'A set only fills {cache}: without it, a later reader just asks {database} again.',
    ),
    when({ on: 'loss', types: ['Delete'] })
      .and((run) => run.from === DATABASE && isBackedUp(run))
      .tolerated('{database} repeats a delete until {cache} confirms it.'),
    when({ on: 'loss', types: ['Delete'] })
      .and(isBackedUp)
      .tolerated('{database} sends its own delete after each write, and that one reaches {cache}.'),
    when({ on: 'loss', types: ['Ack'] })
      .and(({ hit }) => hit().every(({ to }) => to === DATABASE))
      .tolerated('{database} repeats a delete until {cache} confirms it, and a second delete can only remove a copy.'),
    {
      provided: ({ hit, later }) =>
        hit().every(({ from, to }) => later('bypass', from === CACHE ? to : from).length > 0),
    },
    when({ on: 'loss', types: ['Ack'] })
      .and(({ steps, trace, send }) => steps('delete').some(({ id }) => trace.cause(id) === trace.cause(send)))
      .tolerated('{cache} has already handled the delete, so {to} can go on without the confirmation.'),
    when({ on: 'loss', types: ['Get', 'Hit', 'Miss', 'Wait'] }).tolerated(
      'A reader that gets no answer from {cache} times out, and asks {database} instead.',
    ),
  ]),
};

function isBackedUp({ hit, later }: Run): boolean {
  const deletes = later('delete').filter(({ detail }) => detail.by === DATABASE);
  return hit().every((one) => deletes.some(({ id, detail }) => id > one.id && detail.key === one.payload.key));
}
function handlings({ later, trace, send }: Run, name: 'store' | 'refuse'): number {
  return later(name).filter(({ id }) => sendBehind(id, trace) === send).length;
}
