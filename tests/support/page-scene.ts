/** A scene as the page draws it, and the edits that must not move its processes. */

import { exampleOperations, requestOffer } from '../../src/app/player/offers/request-offers.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { normalScenario } from '../../src/core/scenario/normal.ts';
import { passingWorld, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { arrangeScene, withNeedsOf } from '../../src/draw/scene/forms.ts';
import { placesIn } from '../../src/draw/scene/layout/places.ts';
import { resizingsOf, setCast } from '../../src/store/cast-edits.ts';
import { pageNeeds, sceneAt } from '../../src/tell/still-scene.ts';
import { withClicks } from './random-clicks.ts';
import { momentTimes } from './scenes.ts';

export function pageScene(run, at, size, figure?, moment?) {
  return pageDrawer(run, size, figure)(at, moment);
}

/** For many pictures of one run. As on the page, the layout changes only when a picture needs more room. */
export function pageDrawer(run, size, figure?) {
  const whole = atOnce(pageNeeds(run, figure));
  const arranged = (needs) => arrangeScene(needs, size, placesIn(run, figure));
  let usual: ReturnType<typeof arranged> | undefined;
  return (at, moment?) => {
    const input = { ...sceneAt(run, passingWorld(run, at), figure, moment), isInteractive: true };
    const needs = withNeedsOf(whole, input);
    if (needs === whole) usual ??= arranged(whole);
    return { ...(needs === whole ? usual : arranged(needs))(input), input };
  };
}

/** Each process's box, in pixels. */
export function boxesOf({ cards, frame, scale }) {
  return new Map(
    cards.map(({ content, box: { x, y, width, height } }) => [
      content.id,
      { x: (x - frame.x) * scale, y: (y - frame.y) * scale, width: width * scale, height: height * scale },
    ]),
  );
}

/** One to three faults, or a request from an old or a new client. */
export function withRandomEdit(run, pick) {
  const kind = pick(['faults', 'faults', 'request', 'client']);
  return (kind !== 'faults' && withRequest(run, pick, kind === 'client')) || withClicks(run, pick);
}

/** A request of the last client. undefined: the protocol offers none. */
export function withRequest(run, pick, isNewClient) {
  const { protocol } = run;
  const cast = isNewClient && resizingsOf(run.scenario, protocol)[0]?.larger;
  const hasNewClient = cast && cast.clients.length > run.scenario.clients.length;
  const scenario = hasNewClient ? setCast(cast, protocol)(run.scenario) : run.scenario;
  const at = pick(
    momentTimes(run)
      .filter((one) => one < run.reached)
      .concat(0),
  );
  const point = { ...run, scenario, at, world: passingWorld(run, at) };
  const client = scenario.clients.at(-1);
  const operations = client === undefined ? [] : exampleOperations(point, client);
  const edited =
    operations.length > 0 &&
    normalScenario(requestOffer(point, client, pick(operations).text).edit(scenario), protocol);
  return edited?.ok ? runToEnd(edited.value, protocol) : undefined;
}
