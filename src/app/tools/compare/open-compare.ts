/** Opens Compare for the current run. */
import { encodeLink } from '../../../core/scenario/link.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { mapFaultOf, mapFigureId } from '../../../story/map/map-figure.ts';
import { compareAddress } from '../../base/addresses/compare-address.ts';
import { currentPage, showPage } from '../../document/open/open.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { compare } from './compare.ts';

/** Compares the current run with its unedited version, else with its counterpart in the gallery, else with itself. */
export function openCompare(): void {
  session.play(false);
  const { simulation, reference, past, cursor } = session.getState();
  const at = Math.round(cursor);
  const map = mapFaultOf(useUi.getState().figure);
  const view = { at, ...(map && { view: mapFigureId(map) }) };
  const linkOf = ({ scenario, protocol }: Subject) => encodeLink(scenario, protocol, view).slice(1);
  const here = linkOf(simulation);
  const before = reference === undefined ? past[0] : subjectOf(reference.simulation);
  const page = currentPage();
  const beside = page.kind === 'workbench' ? page.gallery?.run.beside : undefined;
  if (before === undefined && beside !== undefined) return location.assign(compareAddress(here, beside));
  // Both runs are in memory, so they are neither decoded from the address nor computed again.
  history.pushState(null, '', compareAddress(before === undefined ? here : linkOf(before), here));
  compare(before ?? subjectOf(simulation), subjectOf(simulation), at, map);
  showPage({ kind: 'compare' });
}

function subjectOf(simulation: Simulation): Subject {
  return { scenario: simulation.scenario, protocol: simulation.protocol, simulation };
}
