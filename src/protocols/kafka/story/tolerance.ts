/** The controller replaces a leader, and shrinks the in-sync replicas. */
import { say, type Words } from '#say';
import { type Incident, type ProcessId, reasonTable, statesIn, type Tolerance, type World } from '../../toolkit.ts';
import { broker } from '../algorithm/broker.ts';
import { controller, tracksEligible } from '../algorithm/controller.ts';
import { lastStep, type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { isController } from '../algorithm/options.ts';

type Run = Incident<typeof messages, typeof steps>;

const optionsIn = (world: World) => statesIn(broker, world)[0]?.settings.options;
const followerOf = ({ type, from, to }: Run): ProcessId => (type === 'Fetch' ? from : to);

export const tolerance: Tolerance = {
  despite: ['cut-at-high-watermark', 'one-round-of-epochs', 'last-replica-standing', 'read-past-watermark'],
  recoveries: ({ trace, world }) =>
    stepsIn('fence', trace).flatMap(({ at, process, detail: { broker: fenced } }) => {
      const past = trace.prefix(trace.countAt(at));
      const [election, change] = [lastStep('elect', past), lastStep('isr', past)];
      const told = (text: Words) => ({ at, process, without: [fenced], text });
      if (election?.at === at)
        return election.detail.from === 'isr' && statesIn(controller, world).every((state) => tracksEligible(state))
          ? told(say`${election.detail.leader} is in sync, so ${process} makes it the leader in place of ${fenced}.`)
          : [];
      if (change?.at !== at || change.detail.isr.includes(fenced)) return [];
      // With too few replicas in sync, commits go on waiting.
      if (change.detail.isr.length < (statesIn(broker, world)[0]?.settings.minIsr ?? 1)) return [];
      return told(say`${process} takes ${fenced} out of the in-sync replicas, so commits no longer wait for it.`);
    }),
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { follower: followerOf, acks: ({ world }) => optionsIn(world)?.acks } },
    { provided: ({ later }) => later('elect').length === 0 },
    when({ on: 'silence', process: isController }).ifHarmless(
      'Records do not pass through the controller, which only changes the leader and the in-sync set.',
    ),
    when({ on: 'wipe' })
      .and(
        ({ earlier, later, process }) =>
          earlier('replicate', process).length > 0 &&
          later('replicate', process).some(({ detail }) => detail.offset === 0),
      )
      .tolerated('{process} is only a follower, so it fetches the log again from offset 0.'),
    when({ timer: 'heartbeat' }).tolerated('A heartbeat carries no records, so the broker may send it at any time.'),
    {
      provided: (run) =>
        run.later('isr').length === 0 && run.later('replicate', followerOf(run)).some(({ id }) => id > run.send),
    },
    when({ on: 'loss', types: ['Fetch', 'FetchResponse'] }).tolerated(
      'A follower always fetches from the end of its own log, so {follower} catches up with a later fetch.',
    ),
    when({ on: 'delay', types: ['Fetch', 'FetchResponse'] })
      .and((run) => run.earlier('isr').at(-1)?.detail.isr.includes(followerOf(run)) === false)
      .ifHarmless('{follower} does not count as in sync, so no commit waits for it.'),
    when({ on: 'delay', types: ['Fetch', 'FetchResponse'] })
      .and(({ world }) => optionsIn(world)?.acks === 'all')
      .harmful('With acks=all, an ack waits for the slowest replica in sync.'),
    when({ on: 'delay', types: ['Fetch', 'FetchResponse'] }).ifHarmless(
      'With acks={acks}, the producer waits for no follower.',
    ),
  ]),
};
