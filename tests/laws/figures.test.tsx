/** Every figure shows who takes part, and lets them be pressed. */

import { renderToStaticMarkup } from 'react-dom/server';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { loadFigure } from '../../src/app/player/picture/load-figure.tsx';
import { StillTimeline } from '../../src/app/player/picture/still-timeline.tsx';
import { atOnce } from '../../src/core/base/at-once.ts';
import { type Simulation, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { formOf } from '../../src/draw/scene/forms.ts';
import { figureTitles, isScene } from '../../src/story/figure-titles.ts';
import { nameOf } from '../../src/story/names.ts';
import { shownMoment } from '../../src/tell/moment-at.ts';
import { roomOf } from '../../src/tell/room.ts';
import { measureScene } from '../../src/tell/still-scene.ts';
import { StillDiagram } from '../../src/views/diagram/still-diagram.tsx';
import { SceneView } from '../../src/views/scene/scene-view.tsx';
import { AssumedSize } from '../../src/views/ui/use-size.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { labProtocols } from '../support/tested-protocols.ts';

// A drawing that runs out of time goes on in a later task, which a static render does not wait for.
beforeAll(() => {
  vi.spyOn(performance, 'now').mockReturnValue(0);
});

afterAll(() => {
  vi.restoreAllMocks();
});

const ignore = () => {};
const render = (view) => renderToStaticMarkup(<AssumedSize value={{ width: 850, height: 400 }}>{view}</AssumedSize>);

async function markupOf(simulation: Simulation, figure: string, at: number): Promise<string> {
  const { trace, scenario, protocol } = simulation;
  const actions = { onSelect: ignore, onOpen: ignore, onSeek: ignore, onCutAcross: ignore };
  const world = worldAt(simulation, at);
  const props = { simulation, trace, scenario, protocol, world, selection: undefined, reducedMotion: true, ...actions };
  if (isScene(protocol, figure)) {
    const measured = { room: roomOf(formOf, simulation, figure), own: atOnce(measureScene(simulation, figure)) };
    const moment = atOnce(shownMoment(simulation, at));
    return render(<SceneView {...props} {...{ figure, formOf, measured, moment }} />);
  }
  if (figure === 'timeline') {
    const view = { cursor: at, window: { from: 0, to: scenario.duration }, theme: 'light', hover: undefined };
    return render(<StillTimeline {...props} {...view} onHover={ignore} onWindow={ignore} />);
  }
  if (figure === 'diagram') return render(<StillDiagram {...props} />);
  const Figure = await loadFigure(protocol.id, figure);
  return render(<Figure {...props} />);
}

/** What a screen reader calls each button, by the id of its process. */
function buttonsIn(markup: string): Map<string | undefined, string | undefined> {
  const tags = markup.match(/<button[^>]*>|<\w+ [^>]*role="button"[^>]*>/g) ?? [];
  return new Map(tags.map((tag) => [/data-process="(.*?)"/.exec(tag)?.[1], /aria-label="(.*?)"/.exec(tag)?.[1]]));
}

describe.each(labProtocols)('$id', (protocol) => {
  const titles = figureTitles(protocol);

  it('opens on a figure in which each process is a button with its name', async () => {
    const [{ path, opensAt = 0 }] = protocol.gallery;
    const simulation = galleryRun(`${protocol.id}/${path}`);
    const { scenario } = simulation;
    for (const at of [0, opensAt, scenario.duration]) {
      const buttons = buttonsIn(await markupOf(simulation, titles[0]?.id ?? '', at));
      for (const id of [...scenario.processes, ...scenario.clients])
        expect(buttons.get(id) ?? 'no button', `${id} at ${at}`).toContain(nameOf(simulation, id));
    }
  });

  const [first] = protocol.figures ?? [];
  if (typeof first !== 'object' || titles[0]?.id !== first.id || first.id === 'timeline') return;

  it('draws every run of its gallery with numbers that are numbers', async () => {
    for (const { path, opensAt = 0 } of protocol.gallery) {
      const simulation = galleryRun(`${protocol.id}/${path}`);
      for (const { id } of titles.filter(({ id }) => id !== 'statechart' && id !== 'scene'))
        for (const at of [0, opensAt, simulation.reached])
          expect(await markupOf(simulation, id, at)).not.toMatch(/NaN|Infinity|undefined/);
    }
  });
});
