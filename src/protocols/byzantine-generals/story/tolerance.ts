/** Whatever goes wrong at one general is no worse than its treason. */
import { say, type Words } from '#say';
import { count, type Incident, type ProcessId, reasonTable, statesIn, type Tolerance } from '../../toolkit.ts';
import { traitorsIn } from '../algorithm/lies.ts';
import { general } from '../algorithm/machine.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { loyalWith } from './outcome.ts';
import { reportsOf } from './reports.ts';
import { excessRisk, faultyIn, shortageRisk } from './risk.ts';

type Run = Incident<typeof messages, typeof steps>;

const commanderIn = ({ world }: Run) => statesIn(general, world)[0];
const isTraitor = (run: Run): boolean => traitorsIn(run.scenario, run.at).has(culpritIn(run) ?? '');
const isPromised = (run: Run): boolean => !excessRisk(run.world, run) && !shortageRisk(run.world);
const disagree = (run: Run): boolean =>
  loyalWith('attack', run.world, run).length > 0 && loyalWith('retreat', run.world, run).length > 0;

export const tolerance: Tolerance = {
  despite: ['three-of-three', 'trust-the-commander', 'accept-unsigned'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { culprit: culpritIn, bound: boundIn } },
    when({ on: 'delay', hits: 'some' })
      .and(
        ({ arrivals, hit, later, trace }) =>
          arrivals.length >= hit().length &&
          !later('late').some((late) => arrivals.some(({ id }) => id === trace.cause(late.id))),
      )
      .tolerated('The message still arrives within its round, and generals act only when a round ends.'),
    { provided: (run) => culpritIn(run) && run.later('decide').length > 0 && run.fault.kind !== 'duplicate' },
    when()
      .and((run) => isSilentBeyondPromise(run) && isTraitor(run) && !disagree(run))
      .tolerated(
        '{culprit} is a traitor anyway, and a message that does not arrive within its round counts as “retreat”.',
      ),
    when().and(isSilentBeyondPromise).harmful('A message that does not arrive within its round counts as “retreat”.'),
    { provided: (run) => isPromised(run) && run.scenario.flaws.every((id) => id === 'three-of-three') },
    when()
      .and((run) => commanderIn(run)?.signed && !faultyIn(run).includes(commanderIn(run)?.id ?? ''))
      .tolerated('Every loyal lieutenant has the commander’s signed order, and nobody can forge another.'),
    when({ on: 'corrupt' }).tolerated('The lieutenants compare what they have heard, and {bound}.'),
    when().and(isTraitor).tolerated('{culprit} is a traitor anyway, and {bound}.'),
    when().tolerated('At worst this makes {culprit} look like a traitor, and {bound}.'),
  ]),
};

function culpritIn(run: Run): ProcessId | undefined {
  return faultyIn(run).find((id) => (run.process ? id === run.process : run.hit().some(({ from }) => from === id)));
}

function boundIn(run: Run): Words {
  const { signed, traitors = 0, processes = [] } = commanderIn(run) ?? {};
  return say`${processes.length} generals ${signed ? 'with signatures tolerate' : 'can outvote'} ${count(traitors, 'traitor')}`;
}

/** Then what a lieutenant does without a message explains the decision. */
function isSilentBeyondPromise(run: Run): boolean {
  if (isPromised(run) || commanderIn(run)?.signed || run.fault.kind === 'corrupt') return false;
  const reports = [...reportsOf(run.trace, run.trace.length).values()].filter(({ from }) => from === culpritIn(run));
  return reports.length === 0 || reports.some(({ outcome }) => outcome !== 'heard');
}
