import { type Incident, type ProcessId, reasonTable, statesIn, type Tolerance } from '../../toolkit.ts';
import { member } from '../algorithm/member.ts';
import { idOf, type messages, type steps } from '../algorithm/messages.ts';

type Run = Incident<typeof messages, typeof steps>;

export const tolerance: Tolerance = {
  despite: ['no-relay', 'deliver-at-once', 'own-message-first', 'deliver-every-copy'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'crash' })
      .and((run) => copiesIn(run).length === 0 && run.received('Post').some((one) => isFromDown(one, run)))
      .tolerated('The copies that {process} has already sent arrive although it is down.'),
    { provided: (run) => copiesIn(run).length > 0 && run.hit('Post', 'Relay').length === run.hit().length },
    { names: { member: (run) => toldCopy(run)?.to, text: (run) => toldCopy(run)?.payload.text } },
    when({ on: 'loss' })
      .and((run) => !run.trace.streams && !isRelaying(run) && copiesIn(run).some(isMissed))
      .harmful('{member} is sent only one copy of "{text}", because nobody relays it.'),
    { provided: (run) => copiesIn(run).every(({ isSpare }) => isSpare) },
    when({ on: ['loss', 'delay'] }).tolerated('Every member relays what it receives, so {member} still gets "{text}".'),
    when({ on: 'delay' }).tolerated('Only spare copies are late: the receiver gets each message another way.'),
    when({ on: 'loss' }).tolerated('Only spare copies are lost: the receiver gets each message another way.'),
  ]),
};

/** Those that the fault hits, each with the first that arrives. A member that stays down is promised nothing. */
function copiesIn({ hit, received, fault, process, restart, scenario }: Run) {
  const arrived = received('Post', 'Relay');
  return hit('Post', 'Relay')
    .filter(({ to }) => fault.kind !== 'crash' || to !== process || restart !== undefined)
    .map((copy) => {
      const first = arrived.find(({ to, payload }) => to === copy.to && idOf(payload) === idOf(copy.payload));
      const origin = copy.payload.position === undefined ? copy.payload.sender : scenario.processes[0];
      return { ...copy, first, isSpare: copy.to === origin || (first !== undefined && first.send !== copy.send) };
    });
}

type Copy = ReturnType<typeof copiesIn>[number];

const isMissed = ({ first, isSpare }: Copy): boolean => !first && !isSpare;
const isRelayed = ({ type, first }: Copy): boolean => type === 'Post' && first?.type === 'Relay';
const toldCopy = (run: Run): Copy | undefined => copiesIn(run).find(isMissed) ?? copiesIn(run).find(isRelayed);
function isFromDown({ from, at }: { readonly from: ProcessId; readonly at: number }, run: Run): boolean {
  return from === run.process && run.at < at && at < (run.restart === undefined ? Infinity : run.trace.at(run.restart));
}

function isRelaying({ scenario, world }: Run): boolean {
  const options = statesIn(member, world)[0]?.setup.options;
  return options?.order !== 'best-effort' && options?.relay === true && !scenario.flaws.includes('no-relay');
}
