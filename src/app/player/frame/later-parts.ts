/** The front page draws its picture without these. A prepared run waits for them, because its faults and flaws take room. */
import { extra, lazy } from '../../../views/ui/lazy.tsx';

const parts = () => import('./around-picture.ts');

/** This one reports it if the file cannot be loaded. */
export const FlawBand = lazy(async () => (await parts()).FlawBand);
export const StripFaults = extra(async () => (await parts()).StripFaults);
export const RailLayers = extra(async () => (await parts()).RailLayers);
export const ViewSwitch = extra(async () => (await parts()).ViewSwitch);
/** Nothing waits for it, because it has its room from the start. */
export const ToolBar = extra(async () => (await import('../tool-bar/tool-bar.tsx')).ToolBar);

export function preloadLaterParts(): Promise<unknown> {
  return Promise.all([FlawBand, StripFaults, RailLayers, ViewSwitch].map((part) => part.preload()));
}
