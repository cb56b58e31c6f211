/** Can these Sent lists follow each other? A list's end shows what its server has, and its start what is acknowledged. */

import { type ExamAction, exam, type HeldRun, type TakenStep } from '../../toolkit.ts';
import { actions, reweighted } from './actions.ts';
import { model, startWith } from './model.ts';
import { excusesFor, isEmpty, type Sighting, sightingText, TAIL, violationIn } from './sightings.ts';
import { MAX_UPDATES, serversIn } from './state.ts';

/** After so many steps, the next one looks at a server. */
const LOOKS_AFTER = [2, 5, 7, 9];

export const sentLists = exam<readonly Sighting[]>({
  form: 'occur',
  id: 'occur-sent',
  title: 'Can these Sent lists occur?',
  asks: 'Can the observations of each list be made in this order?',
  model: {
    ...model,
    start: () => startWith('S1,S2,S3,S4'),
    note: 'The head orders the updates 1, 2, 3, …, and no server fails. A server forwards updates and acks at once. Sent holds the updates that it keeps for resending. Each list is a run of its own, which goes on between the observations.',
    actions(run, taken) {
      const isDue = LOOKS_AFTER.includes(taken.length);
      const moves = reweighted(actions(run, taken), { crash: 0, read: 0, pass: 2, next: 2, ack: 2 });
      return [
        ...moves.map((one) => (isDue ? { ...one, weight: 0 } : one)),
        ...reweighted(looks(run, taken), { look: Number(isDue) }),
      ];
    },
    read: (_, taken) => sightingsIn(taken),
    show: (seen) => [
      {
        columns: [{ title: '' }],
        rows: seen.map((one, place) => ({ name: String(place + 1), cells: [sightingText(one)] })),
      },
    ],
  },
  steps: [10, 10],
  interest(seen) {
    if (new Set(seen.map(sightingText)).size < LOOKS_AFTER.length || seen.filter(isEmpty).length > 1) return 0;
    // A contradiction between neighbouring lines, or on one server, is too easy to see.
    const isBlatant = seen.some(
      ({ server }, place) =>
        violationIn(seen.slice(place, place + 2)) ?? violationIn(seen.filter((one) => one.server === server)),
    );
    return isBlatant || !seen.slice(1, -1).some(isEmpty) ? 0 : excusesFor(seen).length;
  },
  alter(seen, random) {
    const place = random.within(0, seen.length - 1);
    const server = random.within(1, TAIL);
    const newest = random.within(1, Math.min(MAX_UPDATES, place + 2));
    const mayBeEmpty = place > 0 && place < seen.length - 1;
    return seen.with(place, {
      server,
      newest,
      acked: server === TAIL ? newest : random.within(0, newest - Number(!mayBeEmpty)),
    });
  },
  violated: violationIn,
  explain: (seen) => excusesFor(seen).slice(0, 2).join(' '),
});

/** A look leaves no event in the trace, so its id holds what it sees. */
function looks(run: HeldRun, taken: readonly TakenStep[]): readonly ExamAction[] {
  const seen = sightingsIn(taken);
  const wantsEmpty = [1, 2].includes(seen.length) && !seen.some(isEmpty);
  return serversIn(run).map(({ id, history, acked }, place) => {
    const one = { server: place + 1, acked: place + 1 === TAIL ? history.length : acked, newest: history.length };
    const isDull = isEmpty(one)
      ? !wantsEmpty
      : one.newest === 0 ||
        (seen.length === 0 && one.server === TAIL) ||
        seen.some(({ server }) => server === one.server);
    return {
      id: `look ${one.server} ${one.acked} ${one.newest}`,
      by: id,
      weight: isDull ? 0.02 : 1 + 12 * Number(isEmpty(one)),
      play: () => `Now ${sightingText(one)}.`,
    };
  });
}

function sightingsIn(taken: readonly TakenStep[]): readonly Sighting[] {
  return taken
    .filter(({ action }) => action.startsWith('look'))
    .map(({ action }) => {
      const [, server = 0, acked = 0, newest = 0] = action.split(' ').map(Number);
      return { server, acked, newest };
    });
}
