/** 09d3abd2 wrote these: a drawn diagram, placed processes, sheets from Mermaid and PlantUML, and pictures that hold them. */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { runDiagram } from '../../src/draw/diagram/space-time/run-diagram.ts';
import { simulate } from '../../src/node/api/index.ts';
import { nameOf } from '../../src/story/names.ts';
import { runText } from '../support/gallery-run.ts';
import { openPage } from '../support/open-page.ts';
import { boxesOf, pageScene } from '../support/page-scene.ts';
import { SIZES } from '../support/scenes.ts';
import { released, releasedHashes, releasedPath } from './released.ts';

const file = (name: string) => released(`09d3abd2/${name}`);
const HASHES = releasedHashes('09d3abd2');
let page: Awaited<ReturnType<typeof openPage>>;

beforeAll(async () => {
  page = await openPage();
});
afterAll(() => void vi.unstubAllGlobals());

/** Follows a link, or drops a file on the page. */
async function open(name: string) {
  await page.visit('#v1/lamport');
  if (name.endsWith('.link')) expect(await page.visit(file(name).trim())).toBe('workbench');
  else {
    const { openFiles } = await import('../../src/app/shell/files/open-files.ts');
    await openFiles([new File([readFileSync(releasedPath(`09d3abd2/${name}`))], name)], 'scenario');
  }
  const { printText } = await import('../../src/core/scenario/text/print.ts');
  const { simulation, cursor } = page.session.getState();
  const { figure } = (await import('../../src/app/document/session/ui.ts')).useUi.getState();
  const run = runText(printText(simulation.scenario, simulation.protocol));
  return { run, hash: page.outcome().hash, at: cursor / 1000, figure };
}

function diagramOf(run) {
  const { isDown, content } = runDiagram(run).layout;
  const { lanes, dots, arrows, remarks } = content;
  return {
    isDown,
    dots,
    lanes: lanes.map(({ text }) => text),
    arrows: arrows.map(({ words, ending, style = [] }) => [words?.text ?? '', ending, ...style].join(' ').trim()),
    remarks: remarks.map(({ kind, words }) => `${kind}: ${words.text}`),
  };
}

it.each(['diagram', 'places'])('%s.scenario has the same trace', async (name) => {
  expect((await simulate(file(`${name}.scenario`))).hash).toBe(HASHES[name]);
});

it.each(['scenario', 'link', 'svg', 'pdf', 'tex'])('diagram.%s shows all of its marks', async (ending) => {
  const { run, hash } = await open(`diagram.${ending}`);
  const { dots, ...parts } = diagramOf(run);
  expect(hash).toBe(HASHES.diagram);
  expect(run.scenario).toEqual(runText(file('diagram.scenario')).scenario);
  expect(parts).toEqual({
    isDown: true,
    lanes: ['Q', 'Zoë & <P>', 'R₃'],
    arrows: ['m₁ arrived', 'got "it" arrived dashed', 'arrived', 'late arrived red dashed'],
    remarks: ['aside: both wait', 'divider: Later', 'frame: retry'],
  });
  expect(dots).toHaveLength(11);
  expect(dots.filter(({ style }) => style?.includes('cut')).map(({ lane }) => lane)).toEqual([1, 0, 2]);
  expect(dots.filter(({ barTo }) => barTo !== undefined).map(({ words }) => words.text)).toEqual(['write x=1']);
  expect(dots.at(-1).stamp).toBe('[5 2 4]');
});

it.each(['scenario', 'link', 'svg'])('places.%s has S1 at the upper left, and S3 below it', async (ending) => {
  const { run, hash } = await open(`places.${ending}`);
  const boxes = boxesOf(pageScene(run, 600_000, SIZES.laptop));
  const [s1, s3] = ['S1', 'S3']
    .map((id) => boxes.get(id))
    .map(({ x, y, width, height }) => ({
      x: (x + width / 2) / SIZES.laptop.width,
      y: (y + height / 2) / SIZES.laptop.height,
    }));
  expect([hash, nameOf(run, 'S1'), nameOf(run, 'S2')]).toEqual([HASHES.places, 'Zoë & <b>', '北京']);
  expect(run.scenario).toEqual(runText(file('places.scenario')).scenario);
  expect([s1.x < 0.4, s1.y < 0.5, s3.y > 0.5]).toEqual([true, true, true]);
  expect(s3.x).toBeCloseTo(s1.x, 1);
});

describe('a sheet from a sequence diagram', () => {
  const arrows = (answer: string, paid: string) => [
    'hold one arrived',
    'charge 12,50 arrived',
    `${answer} arrived dashed`,
    paid,
    'charge again arrived',
  ];
  const mermaid = { hash: HASHES.order, local: ['time out'], arrows: arrows('held', 'paid lost dashed') };
  const plantUml = { hash: HASHES['order-puml'], local: [], arrows: arrows('held', 'paid lost') };
  const inStock = ['aside: both wait', 'frame: alt 1/2: in stock'];

  it.each([
    ['order.mmd', { ...mermaid, remarks: inStock }],
    ['order.link', { ...mermaid, remarks: inStock }],
    ['order.png', { ...mermaid, remarks: inStock }],
    ['order.puml', { ...plantUml, remarks: [...inStock, 'divider: Later'] }],
    ['order-puml.link', { ...plantUml, remarks: [...inStock, 'divider: Later'] }],
    [
      'order-branch.link',
      {
        ...mermaid,
        hash: HASHES['order-branch'],
        arrows: arrows('sorry', 'paid lost dashed'),
        remarks: ['aside: both wait', 'frame: alt 2/2: sold out'],
      },
    ],
  ])('opens whole from %s', async (name, expected) => {
    const { run, hash, figure } = await open(name);
    const { dots, ...parts } = diagramOf(run);
    const local = dots.flatMap(({ words }) => words?.text || []);
    expect({ ...parts, hash, local, figure }).toEqual({
      ...expected,
      isDown: true,
      lanes: ['Shop', 'Stock', 'Till'],
      figure: 'diagram',
    });
  });
});

it.each([
  ['diagram.svg', 1200, 'diagram'],
  ['diagram.pdf', 1200, 'diagram'],
  ['diagram.tex', 1200, 'diagram'],
  ['places.svg', 600, 'scene'],
  ['order.png', 780, 'diagram'],
])('%s opens at %i ms, as %s', async (name, at, figure) => {
  expect(await open(name)).toMatchObject({ at, figure });
});
