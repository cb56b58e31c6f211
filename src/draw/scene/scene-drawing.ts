/** A scene's picture at one time, without anything that moves or can be pressed. */

import type { Size } from '../../core/base/geometry.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import { type Drawing, layer, placedIn } from '../drawing.ts';
import { path, type Shape } from '../shapes.ts';
import { timerPaint, timerPath } from './elements/timer.ts';
import { arrowAt, positionOf } from './elements/travelling.ts';
import type { Picture } from './picture.ts';

/** A picture that stands alone leaves out faint cards and their links. In a deck or a film they would come and go. */
export function sceneDrawing(picture: Picture, at: TrueTime, size: Size, standsAlone = false): Drawing {
  const { ground, pointers, labels, focus, flights, frame, scale, key, marks = [] } = picture;
  const idle = picture.cards.filter(({ presence = 'full' }) => presence !== 'full').map(({ content }) => content.id);
  const links = picture.links.filter(({ from, to }) => !standsAlone || !(idle.includes(from) || idle.includes(to)));
  const drawnEnds = [
    ...links.filter(({ shapes }) => shapes.length > 0),
    ...flights.filter(({ isFaint }) => !isFaint).map(({ message }) => message),
  ].flatMap(({ from, to }) => [from, to]);
  const cards = picture.cards.filter(
    ({ presence = 'full', content }) =>
      presence === 'full' || (presence === 'faint' && !standsAlone) || drawnEnds.includes(content.id),
  );
  const framed = (shapes: readonly Shape[], { x, y } = { x: 0, y: 0 }) =>
    layer(shapes, { x: x - frame.x, y: y - frame.y, clip: { ...frame, x: frame.x - x, y: frame.y - y } });
  const layers = [
    framed([
      ...ground,
      ...links.flatMap(({ shapes }) => shapes),
      ...pointers,
      ...[...focus, ...flights].flatMap(({ arrow }) => arrow),
      ...flights.flatMap((flight) => arrowAt(flight, at)),
      ...cards.flatMap(({ shapes, timer }) =>
        timer === undefined ? shapes : [...shapes, path(timerPath(timer, at), timerPaint(timer))],
      ),
    ]),
    ...flights.map((flight) => framed(flight.shapes, positionOf(flight, at))),
    framed([...links.flatMap(({ label }) => label), ...labels, ...focus.flatMap(({ shapes }) => shapes), ...marks]),
  ];
  const area = { x: 0, y: 0, width: size.width, height: frame.height * scale };
  return { ...size, layers: [...placedIn(area, { ...frame, layers }), ...(key ? [key] : [])] };
}
