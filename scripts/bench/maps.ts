/** How often a random place of a finished map differs from the run made there. With `names`: the runs that it uses. */
import { atOnce } from '../../src/core/base/at-once.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { loadScenario } from '../../src/node/cli/load.ts';
import { loadAll } from '../../src/protocols/loading.ts';
import { faultMap } from '../../src/story/map/fault-map.ts';
import { MAP_FAULTS } from '../../src/story/map/map-figure.ts';
import { randomPlaces } from '../../tests/support/map-places.ts';

const PLACES_PER_MAP = 20;

const names = (await loadAll())
  .filter(({ id }) => id !== 'skeleton')
  .map(({ id, gallery }) => `${id}/${gallery[0]?.path}`);
console.log(JSON.stringify(process.argv[2] === 'names' ? names : await countMisses()));

async function countMisses(): Promise<Record<string, number>> {
  const figures: Record<string, number> = {};
  for (const fault of MAP_FAULTS) {
    const places = [];
    for (const name of names) {
      const { scenario, protocol } = await loadScenario([`#/${name}`]);
      const run = runToEnd(scenario, protocol);
      places.push(...randomPlaces(run, atOnce(faultMap(run, fault)), PLACES_PER_MAP, 1));
    }
    figures[`${fault}: places`] = places.length;
    figures[`${fault}: shown as not tried`] = places.filter(({ shown }) => shown === undefined).length;
    figures[`${fault}: with another effect`] = places.filter(({ shown, real }) => shown && shown !== real).length;
  }
  return figures;
}
