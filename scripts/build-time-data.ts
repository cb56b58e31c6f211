/** What the build computes from all protocols, so that the page need not load them (`contents.ts`). */
import { advance, begin, passingWorld } from '../src/core/sim/engine/simulation.ts';
import { type FormName, formNameOf } from '../src/draw/scene/form-name.ts';
import { contentOf } from '../src/draw/scene/input/content.ts';
import { protocols } from '../src/protocols/catalog.ts';
import { sceneNamed } from '../src/story/figure-titles.ts';
import { galleryScenario } from '../src/story/origin.ts';

export { contents } from '../src/teach/contents.ts';
export { heads } from '../src/teach/heads.ts';
export { withFrontPage } from './first-screen.tsx';

export function firstForms(): readonly (readonly [string, FormName])[] {
  return protocols.flatMap((protocol) => {
    const runs = protocol.gallery.flatMap((one) => {
      const [scenario, figure] = [galleryScenario(one, protocol), sceneNamed(protocol, one.view)];
      if (scenario === undefined || figure === undefined) return [];
      const run = advance(begin(scenario, protocol), 0);
      return [[`${protocol.id}/${one.path}`, formNameOf(contentOf(run, passingWorld(run, 0), figure).scene)] as const];
    });
    const first = runs[0]?.[1];
    return first === undefined ? [] : [[protocol.id, first] as const, ...runs.filter(([, form]) => form !== first)];
  });
}
