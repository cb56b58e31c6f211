import { type Incident, reasonTable, statesIn, type Tolerance } from '../../toolkit.ts';
import { coordinatorOf } from '../algorithm/central.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';

type Run = Incident<typeof messages, typeof steps>;

const algorithmIn = ({ world }: Run): string | undefined => statesIn(node, world)[0]?.options.algorithm;

export const tolerance: Tolerance = {
  despite: ['no-tie-break', 'no-fifo', 'forget-queue', 'second-token'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    // These reasons explain a wait, but not why two nodes are inside.
    { provided: (run) => !hasOverlap(run) },
    when({ on: 'delay', arrives: true, unless: 'any flaw' }).tolerated(
      'The algorithm has no timeouts, so a late message can only make a node wait.',
    ),
    when({ on: 'duplicate', types: ['Reply', 'Grant'] }).tolerated(
      'A permission names the request that it answers, so its copy cannot let a node in again.',
    ),
    when({ on: 'pause' })
      .and(({ earlier, process }) => earlier('enter', process).length > earlier('exit', process).length)
      .harmful('{process} is in the critical section, and no other node can enter until {process} leaves it.'),
    when({ on: 'silence' })
      .and((run) => algorithmIn(run) === 'token-ring')
      .harmful('The token must pass every node of the ring, {process} too.'),
    when({ on: 'silence' })
      .and((run) => algorithmIn(run) !== 'central' && isAwaited(run))
      .harmful('A node enters only with a reply from every other node, {process} too.'),
    { provided: (run) => algorithmIn(run) === 'central' },
    when({ on: 'silence' })
      .and(({ world, process }) => statesIn(node, world).some((state) => coordinatorOf(state) === process))
      .harmful('{process} is the coordinator, and every entry needs its grant.'),
    when({ on: 'silence' })
      .and(({ meanwhile, process }) => meanwhile('enter').some((one) => one.process !== process))
      .ifHarmless('A node needs only the coordinator’s grant, and no permission from {process}.'),
  ]),
};

/** Another node asks the silent one before the fault ends, and has not entered when it begins. */
function isAwaited({ sent, earlier, process, until }: Run): boolean {
  const requests = sent('Request').filter(({ to, at }) => to === process && at < until);
  return requests.some(({ id, from }) => earlier('enter', from).every((entry) => entry.id < id));
}

/** A node enters before the previous one has left. */
function hasOverlap({ steps }: Run): boolean {
  const exits = steps('exit');
  return steps('enter').some(({ id, process }, index, entries) => {
    const previous = entries[index - 1];
    return previous && previous.process !== process && !exits.some((exit) => previous.id < exit.id && exit.id < id);
  });
}
