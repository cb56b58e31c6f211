import { optionsGiven, reasonTable, type Tolerance } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { informedIn } from './work.ts';

export const tolerance: Tolerance = {
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { teacher: ({ later, process }) => later('learn', process).at(-1)?.detail.from } },
    when({ on: 'silence', process: 0 })
      .and(({ steps, until }) => steps('learn').every(({ at }) => at >= until))
      .harmful('Only {process} knows the rumor, so no node can learn it while {process} is out of reach.'),
    {
      provided: ({ world }) =>
        world.processes.every(({ id, status }) => status === 'crashed' || informedIn(world).includes(id)),
    },
    when({ on: 'wipe' }).tolerated('The other nodes go on gossiping, so {process} hears the rumor from {teacher}.'),
    { provided: ({ fault }) => fault.kind !== 'wipe' && fault.kind !== 'skew' },
    when({ notFollowedBy: ['learn'] })
      .and(({ world, scenario }) => informedIn(world).length === scenario.processes.length)
      .tolerated('Every node already knows the rumor by then, so later messages bring nothing new.'),
    { provided: ({ later }) => later('learn').length > 0 },
    when({ on: ['drift', 'trigger'] }).tolerated(
      'Gossip needs no common rounds: each node calls its partners by its own timer.',
    ),
    when({ on: 'duplicate' }).tolerated('A node needs the rumor only once, and ignores further copies.'),
    when({ on: 'silence' })
      .and(
        ({ later, process, until }) =>
          later('learn').at(-1)?.process === process && (later('learn').at(-1)?.at ?? 0) >= until,
      )
      .tolerated('{process} hears no gossip in that time, and learns the rumor from {teacher} afterwards.'),
    {
      provided: ({ scenario }) =>
        scenario.processes.length > 2 && scenario.processes.every((id) => !optionsGiven(scenario, id).stopAfter),
    },
    when({ on: 'silence' })
      .and(({ later, process, until }) => later('learn', process).every(({ at }) => at < until))
      .tolerated(spare('node')),
    when({ on: ['drop', 'delay'] }).tolerated(spare('message')),
    when({ on: ['cut', 'degrade'], hits: 'some' }).tolerated(spare('link')),
  ]),
};

function spare(what: string): string {
  return `Nodes pick new random partners in every round, so the rumor does not depend on any one ${what}.`;
}
