/** The painter for pixels: shapes on a canvas. */
import { baselineOf, type Shape, STROKE_WIDTH, type TextShape, type Theme } from '../shapes.ts';

export function paintShapes(context: CanvasRenderingContext2D, shapes: readonly Shape[], theme: Theme): void {
  context.lineCap = 'round';
  context.lineJoin = 'round';
  let lastFill: Shape['fill'];
  for (const shape of shapes) {
    const { fill } = shape;
    // A colour is parsed each time that it is set, and a dense timeline has thousands of shapes.
    if (fill !== undefined && fill !== lastFill) context.fillStyle = theme.color(fill);
    lastFill = fill;
    if (shape.kind === 'text') paintText(context, shape, theme);
    else paintOutline(context, shape, theme);
  }
}

function paintOutline(context: CanvasRenderingContext2D, shape: Exclude<Shape, TextShape>, theme: Theme): void {
  const { fill, stroke, strokeWidth = STROKE_WIDTH, dash, opacity = 1 } = shape;
  context.globalAlpha = opacity;
  let outline: Path2D;
  if (shape.kind === 'path') outline = new Path2D(shape.path);
  else {
    const { x, y, width, height } = shape.box;
    if (width <= 0 || height <= 0) return;
    if (shape.radius === 0 && stroke === undefined && fill !== undefined) return context.fillRect(x, y, width, height);
    outline = new Path2D();
    outline.roundRect(x, y, width, height, shape.radius);
  }
  if (fill !== undefined) context.fill(outline);
  if (stroke === undefined) return;
  context.strokeStyle = theme.color(stroke);
  context.lineWidth = strokeWidth;
  context.setLineDash(dash?.split(' ').map(Number) ?? []);
  context.stroke(outline);
}

/** Stretched to its measured width, as in a file. */
function paintText(context: CanvasRenderingContext2D, shape: TextShape, theme: Theme): void {
  const { font, box } = shape;
  // A canvas cannot turn ligatures off. A non-joiner keeps `->` and `<=` as they are typed.
  const text = shape.text.replace(/[!-/:-@[-`{-~](?=[!-/:-@[-`{-~])/g, '$&\u200c');
  context.save();
  context.globalAlpha = 1;
  context.font = `${font.weight} ${font.size}px ${theme.family(font.family)}`;
  context.textRendering = 'geometricPrecision';
  context.translate(box.x, baselineOf(shape));
  context.scale(box.width / context.measureText(text).width, 1);
  context.fillText(text, 0, 0);
  context.restore();
}
