/** Any run has a plot, and each dot is the run that it opens. */

import { describe, expect, it } from 'vitest';
import { measureMenu } from '../../src/app/player/plot/menus.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { beginLean } from '../../src/core/sim/engine/lean.ts';
import { advance, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { drawPlot } from '../../src/draw/plot/draw-plot.ts';
import { valueIn } from '../../src/story/plot/measure-run.ts';
import { readingsOf } from '../../src/story/plot/metric.ts';
import { computePlot, planPlot } from '../../src/story/plot/plot.ts';
import { settingsOf } from '../../src/story/plot/settings.ts';
import { usualValues } from '../../src/story/plot/suggestions.ts';
import { tellPlot } from '../../src/story/plot/tell-plot.ts';
import { withSeed } from '../../src/story/plot/variants.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { labProtocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
const SIZES = [
  { width: 344, height: 420 },
  { width: 690, height: 400 },
  { width: 1120, height: 560 },
];

function misplacedTexts({ layers: [{ shapes }], width, height }) {
  const texts = shapes.filter(({ text }) => text).map(({ text, box }) => ({ text, ...box }));
  const overlap = (a, b) =>
    a !== b && a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
  const isInside = (a) => a.x >= 0 && a.y >= 0 && a.x + a.width <= width && a.y + a.height <= height;
  return texts.filter((a) => !isInside(a) || texts.some((b) => overlap(a, b))).map(({ text }) => text);
}

describe.each(labProtocols)('a plot of $id', (protocol) => {
  it.each([...Array(casesPerProtocol(2)).keys()])(
    'has the values of the whole runs, and legible words, in case %i',
    (number) => {
      const pick = picker(SEED, `plots/${protocol.id}/${number}`);
      const path = `${protocol.id}/${pick(protocol.gallery).path}`;
      const run = galleryRun(path);
      const catalog = () => protocol;
      const lean = advance(beginLean(run.scenario, protocol, { judges: false }), run.scenario.duration);
      const unjudged = (one) => readingsOf(one).filter(({ needsClaims }) => !needsClaims);
      expect(unjudged(lean), path).toEqual(unjudged(run));
      expect(atOnce(planPlot(run, catalog)).value.variants.length, path).toBeGreaterThan(1);

      const { name } = pick(settingsOf(run).filter(({ group }) => group !== 'rules'));
      const values = usualValues(run, name, catalog).slice(0, 3);
      const [measure, beside] = measureMenu(run)
        .slice(0, 2)
        .map(({ items }) => pick(items).id);
      const spec = {
        measure,
        beside: pick([true, false]) ? beside : undefined,
        seeds: 2,
        vary: values.length ? { [name]: values } : {},
      };
      const about = `${path} ${JSON.stringify(spec)}`;
      const plan = atOnce(planPlot(run, catalog, spec));
      expect(plan.error, about).toBeUndefined();
      const plot = atOnce(computePlot(plan.value));
      const { scenario } = scenarioOf(printText(withSeed(plot.variants[0], 2), protocol));
      const whole = runToEnd(scenario, protocol);
      expect(plot.dots[0][1].values, about).toEqual(plot.metrics.map((metric) => valueIn(whole, metric)));
      for (const size of SIZES) {
        const picture = drawPlot(plot, size);
        // Routing has a setting whose title is "Infinity".
        const nonsense = name === 'infinity' ? /undefined|NaN|:null/ : /undefined|NaN|Infinity|:null/;
        expect(tellPlot(plot) + JSON.stringify(picture.layers), about).not.toMatch(nonsense);
        expect(picture.rows.flatMap(({ drawnDots }) => drawnDots)).toHaveLength(
          plot.dots.flat().length * plot.metrics.length,
        );
        expect(misplacedTexts(picture), `${about} at ${size.width}`).toEqual([]);
      }
    },
  );
});
