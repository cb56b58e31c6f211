/** Draws a tree's blocks, the arrows to their parents, and the names at the tips. */

import * as strings from '#strings/scene.ts';
import { type Box, boxAt, centreOf, overlaps, type Point, padded } from '../../../core/base/geometry.ts';
import { own } from '../../../core/base/own.ts';
import { oneLine } from '../../../core/base/words.ts';
import type { Tree, TreeBlock } from '../../../core/scene/scene.ts';
import { withNames } from '../../../story/names.ts';
import { type Color, type Hues, soft } from '../../colors.ts';
import { centredLines, line, path, pathThrough, rect, type Shape, type TextShape, text } from '../../shapes.ts';
import { balanced, FONTS, type Font, firstLines, fitted, widestOf } from '../../text.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { byImportance, chainOf, firstDistinct, type TreeNode } from './grid.ts';
import { COLUMN_GAP, type Grid, NOTE_WIDTH, ROW_GAP, TAG_HEIGHT } from './layout.ts';

const LINE = 16;
const POINTER = 6;

export function drawTree(
  tree: Tree,
  nodes: ReadonlyMap<string, TreeNode>,
  input: SceneInput,
  grid: Grid,
): readonly Shape[] {
  const { content, hidesNotes, only } = input;
  const say = (words = '') => withNames(content.named, oneLine(words));
  const ranked = byImportance(tree, nodes);
  const heights = firstDistinct(
    ranked.map(({ block }) => block.height),
    grid.columns,
  );
  const inColumns = ranked.filter(({ block }) => heights.includes(block.height));
  const rows = firstDistinct(
    inColumns.map(({ row }) => row),
    grid.rows,
  );
  const boxes = new Map(
    inColumns
      .filter(({ row }) => rows.includes(row))
      .map((node) => [node, boxOf(grid, heights.indexOf(node.block.height), rows.indexOf(node.row))]),
  );
  const parents = new Set(tree.blocks.map(({ parent }) => parent));
  const blocks = [...boxes].flatMap(([{ block, row }, box]) => {
    const names = content.cards
      .filter(({ id }) => own(tree.tips ?? {}, id) === block.id && only?.includes(id) !== false)
      .map(({ name }) => name);
    const note = hidesNotes || parents.has(block.id) ? [] : drawNote(block, say(block.note), box, content.hues);
    const isCovered = note.some((one) => boxes.values().some((other) => overlaps(one.box, other)));
    return [
      ...drawBlock(block, say(block.text || block.detail), box, content.hues),
      ...drawTag(names, box, row === rows[0] ? -1 : 1),
      ...(isCovered ? [] : note),
    ];
  });
  const tips = Object.values(tree.tips ?? {});
  const hidden = ranked.filter(
    (node) => !boxes.has(node) && (heights.includes(node.block.height) || tips.includes(node.block.id)),
  );
  return [
    ...[...boxes].flatMap(([node, box]) => drawEdge(node, box, boxes, content.hues)),
    ...blocks,
    ...drawHidden(hidden, grid),
  ];
}

function boxOf({ area, pitch, block }: Grid, column: number, row: number): Box {
  const y = row === 0 ? TAG_HEIGHT : ROW_GAP + row * (block.height + TAG_HEIGHT);
  return { x: area.x + COLUMN_GAP * 0.75 + column * pitch, y: area.y + y, ...block };
}

function drawBlock(block: TreeBlock, words: string, box: Box, hues: Hues): readonly Shape[] {
  const { id, color = 'neutral', style } = block;
  const hue = hues.of(color);
  const { x, y } = centreOf(box);
  const lines = linesOf(words, FONTS.label, box.width - 2, block.text ? 2 : 1);
  const title = text(
    fitted(oneLine(id), FONTS.name, box.width - 4),
    { x, y: y - (lines.length * (LINE + 1)) / 2 },
    FONTS.name,
    'ink',
    'middle',
  );
  const body = drawLines(lines, { x, y: y + LINE / 2 + 1 }, FONTS.label, block.text ? 'ink' : 'muted');
  const struck = style !== 'struck' ? [] : block.text ? body : [title];
  const isDashed = style === 'dashed';
  return [
    rect(box, 4, {
      fill: isDashed ? 'surface' : soft(hue),
      stroke: hue,
      strokeWidth: 1.8,
      dash: isDashed ? '6 4' : undefined,
    }),
    title,
    ...body,
    ...struck.map((one) => rect({ ...padded(one.box, 1), y: centreOf(one.box).y, height: 1.2 }, 0, { fill: 'fault' })),
  ];
}

/** The arrow to the nearest ancestor in view. It is dotted, and counts the blocks between, if that is not the parent. */
function drawEdge(node: TreeNode, box: Box, boxes: ReadonlyMap<TreeNode, Box>, hues: Hues): readonly Shape[] {
  const { parent, height, color = 'neutral' } = node.block;
  if (parent === undefined) return [];
  const paint = { stroke: hues.of(color), strokeWidth: 2.4 };
  const dotted = { ...paint, dash: '1 5' };
  const end = { x: box.x, y: centreOf(box).y };
  const ancestor = chainOf(node.parent).find((one) => boxes.has(one));
  const from = ancestor && boxes.get(ancestor);
  if (ancestor === undefined || from === undefined)
    return [line([{ ...end, x: end.x - COLUMN_GAP * 0.7 }, end], dotted)];
  // A branch in another row has its own arrowhead, so that no arrow hides another's colour.
  const y = centreOf(from).y + Math.sign(box.y - from.y) * from.height * 0.3;
  const tip = { x: from.x + from.width + 1, y };
  const start = { x: tip.x + POINTER, y };
  const head = triangle([tip, { x: start.x + 1, y: y - 4.5 }, { x: start.x + 1, y: y + 4.5 }], paint.stroke);
  const bend = tip.x + COLUMN_GAP * 0.6;
  const points = [start, { ...start, x: bend }, { ...end, x: bend }, end];
  const skipped = height - ancestor.block.height - 1;
  if (skipped === 0) return [line(points, paint), head];
  const label = text(
    `+${skipped}`,
    { x: from.x + from.width + COLUMN_GAP / 2, y: end.y + (start.y < end.y ? 14 : -14) },
    FONTS.label,
    'muted',
    'middle',
  );
  return [line(points, dotted), head, ...(label.box.width <= COLUMN_GAP ? [label] : [])];
}

function triangle(corners: readonly Point[], fill: Color): Shape {
  return path(`${pathThrough(corners)}z`, { fill });
}

/** `side`: −1 above the block, 1 below it. */
function drawTag(names: readonly string[], block: Box, side: number): readonly Shape[] {
  if (names.length === 0) return [];
  const lines = tagLines(names, block.width + COLUMN_GAP - 12);
  const width = widestOf(lines, FONTS.strong) + 10;
  const height = lines.length * LINE + 4;
  const { x, y } = centreOf(block);
  const edge = y + side * (block.height / 2 + 1);
  const base = edge + side * (POINTER + 1);
  const centre = { x, y: edge + side * (POINTER + height / 2) };
  return [
    triangle(
      [
        { x, y: edge },
        { x: x - POINTER, y: base },
        { x: x + POINTER, y: base },
      ],
      'ink',
    ),
    rect(boxAt(centre, { width, height }), 6, { fill: 'ink' }),
    ...drawLines(lines, centre, FONTS.strong, 'surface'),
  ];
}

/** As many names as fit in two lines, and the number of the others. */
function tagLines(names: readonly string[], width: number): readonly string[] {
  for (let shown = names.length; ; shown -= 1) {
    const words = names.slice(0, shown).join(', ') + (shown < names.length ? ` +${names.length - shown}` : '');
    if (shown === 1 || balanced(words, FONTS.strong, width).length <= 2) return linesOf(words, FONTS.strong, width, 2);
  }
}

function drawNote({ color }: TreeBlock, words: string, box: Box, hues: Hues): readonly TextShape[] {
  const centre = { x: box.x + box.width + 6 + NOTE_WIDTH / 2, y: centreOf(box).y };
  return drawLines(
    linesOf(words, FONTS.strong, NOTE_WIDTH, 3),
    centre,
    FONTS.strong,
    color === undefined ? 'muted' : hues.of(color),
  );
}

function drawHidden(nodes: readonly TreeNode[], { area }: Grid): readonly Shape[] {
  if (nodes.length === 0) return [];
  const ids = fitted(nodes.map(({ block }) => oneLine(block.id)).join(' '), FONTS.label, NOTE_WIDTH - 8);
  const centre = { x: area.x + area.width - 2 - NOTE_WIDTH / 2, y: area.y + LINE };
  return drawLines([strings.notDrawn, ids], centre, FONTS.label, 'muted');
}

function linesOf(words: string, font: Font, width: number, most: number): readonly string[] {
  return firstLines(balanced(words, font, width), most, font, width);
}

function drawLines(lines: readonly string[], centre: Point, font: Font, color: Color): readonly TextShape[] {
  return centredLines(lines, centre, LINE, font, color);
}
