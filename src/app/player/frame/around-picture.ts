/** The parts of the player that the first load lacks, as one file. `later-parts.ts` loads it. */
export { FlawBand } from '../picture/flaw-band.tsx';
export { RailLayers } from '../strip/rail-layers.tsx';
export { StripFaults } from '../strip/strip-faults.tsx';
export { ViewSwitch } from './view-switch.tsx';
