/** The processes and clients that can be added or removed. */
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { normalEdit } from '../../../core/scenario/normal.ts';
import type { Cast } from '../../../core/scenario/validate/cast.ts';
import { resizingsOf, setCast } from '../../../store/cast-edits.ts';
import { inEnglish } from '../../../store/in-english.ts';
import { nameOf } from '../../../story/names.ts';
import type { EditPoint, Offer } from './offer.ts';

type Run = Pick<EditPoint, 'protocol' | 'scenario'>;

/** One row for each kind of process. */
export function castOffers(run: Run): readonly (readonly Offer[])[] {
  const { scenario, protocol } = run;
  return resizingsOf(scenario, protocol).map(({ larger, smaller }) => [
    ...(larger ? [castOffer(run, strings.addProcesses(namesOnlyIn(larger, scenario, run)), larger)] : []),
    ...(smaller ? [castOffer(run, strings.removeProcesses(namesOnlyIn(scenario, smaller, run)), smaller)] : []),
  ]);
}

function castOffer({ scenario, protocol }: Run, title: string, cast: Cast): Offer {
  const edit = setCast(cast, protocol);
  const edited = normalEdit(scenario, edit(scenario), protocol);
  const [problem] = edited.ok ? [] : edited.error;
  const obstacle = problem?.path.startsWith('initial')
    ? strings.startNeedsTheseProcesses
    : problem && inEnglish(problem.message);
  return { title, label: title, edit, obstacle };
}

function namesOnlyIn(cast: Cast, other: Cast, { scenario, protocol }: Run): string {
  const idsOf = ({ processes, clients }: Cast) => [...processes, ...clients];
  const describe = (id: ProcessId) => {
    const name = nameOf({ protocol, scenario: { ...scenario, ...cast } }, id);
    // A name such as "Carol" or "C2" does not say what kind of process it is.
    const isOfKind = protocol.names?.C !== undefined && name.startsWith(protocol.names.C);
    if (cast.clients.includes(id)) return isOfKind ? name : strings.clientNamed(name);
    return name === id && /^S\d/.test(id) ? strings.serverNamed(id) : name;
  };
  return idsOf(cast)
    .filter((id) => !idsOf(other).includes(id))
    .map(describe)
    .join(', ');
}
