/** The chain: updates go down, acknowledgements come back up, and each server shows what it has. */

import { abridged } from '../../base/words.ts';
import { epochClass } from '../../marks/epoch-colour.ts';
import { fitName } from '../../marks/fit-name.ts';
import { stateOf, type World } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import type { FigureProps, Figures } from '../../views/figure/parts.ts';
import { Label, MessageMark, markWidth, Name, Note, Panel, Reading, swatch, Tile } from '../../views/figure/parts.ts';
import { type Configuration, chainOf } from './configuration.ts';
import { controlPlane, leads } from './control-plane.ts';
import styles from './figures.module.css';
import { type Box, CONTROL, type Layout, layoutOf, leastHeight } from './layout.ts';
import type { Update } from './messages.ts';
import { decidedChain, type Server, serversOf, wordOf } from './picture.ts';

/** Height of a server's name and of one of its objects, px. */
const NAME = 34;
const OBJECT = 26;
const VERSION = 40;
const ROW = 150;
/** Beside the versions: the name of their object, px. */
const LABEL = 30;
const KEY = 24;
/** A server that is narrower or lower has no margins to spare, px. */
const SMALL = { width: 56, height: 46 };
/** Of the control plane's words, px. */
const LETTER = 7.5;
const FONT = { least: 13, most: 36 } as const;

const LEGEND = [swatch('on its way', styles.dirty), swatch('the tail has it', marks.full)];

export function Chain({ world, protocol, onSelect }: FigureProps) {
  const configuration = decidedChain(world);
  const servers = serversOf(world, configuration);
  return (
    <Panel
      label={describe(configuration, servers)}
      least={(width) => leastHeight(servers.length, width)}
      legend={LEGEND}
    >
      {(size) => {
        const layout = layoutOf(
          servers.map(({ id }) => id),
          size,
        );
        return (
          <>
            <ControlPlane world={world} configuration={configuration} width={size.width} />
            <Links servers={servers} layout={layout} />
            {servers.map((server) => (
              <ServerBox
                key={server.id}
                server={server}
                box={layout.boxes.get(server.id)}
                isRow={layout.isRow}
                onSelect={() => onSelect({ kind: 'process', process: server.id })}
              />
            ))}
            {layout.isRow && layout.gap > 56 && (
              <Note x={layout.between} y={size.height - 8} anchor="middle">
                clients
              </Note>
            )}
            <Messages world={world} protocol={protocol} layout={layout} onSelect={onSelect} />
          </>
        );
      }}
    </Panel>
  );
}

interface ControlPlaneProps {
  readonly world: World;
  readonly configuration: Configuration;
  readonly width: number;
}

/** Its members, the one that decides marked, and the chain that it has decided. */
function ControlPlane({ world, configuration, width }: ControlPlaneProps) {
  const members = world.processes.flatMap(({ id, status, snapshot }) => {
    const state = stateOf(controlPlane, snapshot);
    return state === undefined ? [] : [{ id, status, decides: leads(state) && status !== 'crashed' }];
  });
  const wide = width >= 520;
  const { epoch } = configuration;
  const first = wide ? 126 : 10;
  const left = first + members.length * 42 + 14;
  const order = `: ${chainOf(configuration).join(' → ')}`;
  // The servers below stand in that order too.
  const fits = wide && `epoch ${epoch}${order}`.length * LETTER < width - left;
  const chain = epoch === 0 ? 'no chain yet' : `epoch ${epoch}${fits ? order : ''}`;
  return (
    <g className={epochClass(epoch)}>
      <rect x={0} y={0} width={width} height={CONTROL - 6} className={marks.track} />
      {wide && (
        <Note x={10} y={21}>
          Control plane
        </Note>
      )}
      {members.map(({ id, status, decides }, place) => (
        <Tile
          key={id}
          x={first + place * 42}
          y={5}
          width={36}
          height={22}
          look={status === 'crashed' ? marks.crashed : decides ? marks.epochSoft : marks.plain}
          words={id}
          size={13}
          struck={status === 'crashed'}
          mono
          isRound
        />
      ))}
      <Label x={left} y={21} ink="epoch">
        {chain}
      </Label>
    </g>
  );
}

/** From each server of the chain to the next. */
function Links({ servers, layout }: { readonly servers: readonly Server[]; readonly layout: Layout }) {
  const chain = servers.filter(({ inChain }) => inChain);
  return chain.slice(1).map((next, place) => {
    const before = chain[place];
    if (before === undefined) return null;
    const broken = [before, next].some(({ status }) => status === 'crashed');
    return [layout.way(before.id, next.id), layout.way(next.id, before.id)].map(([from, to], way) => (
      <g key={`${next.id}/${way === 0 ? 'down' : 'up'}`} className={broken ? styles.broken : marks.axis}>
        <line x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
        <path
          d="M-9,-5L-1,0L-9,5"
          transform={`translate(${to.x} ${to.y}) rotate(${(Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI})`}
        />
      </g>
    ));
  });
}

interface ServerBoxProps {
  readonly server: Server;
  readonly box: Box | undefined;
  readonly isRow: boolean;
  readonly onSelect: () => void;
}

function ServerBox({ server: { id, status, inChain, place, objects }, box, isRow, onSelect }: ServerBoxProps) {
  if (box === undefined) return null;
  const { x, y, width, height } = box;
  // In a column the name stands beside the objects.
  const isNarrow = width < SMALL.width;
  const side = isNarrow ? 2 : 10;
  const isLow = !isRow && height < SMALL.height;
  const [beside, top] = isLow ? [130, 1] : [84, 6];
  const inner = isRow
    ? { x: side, y: NAME, width: width - 2 * side }
    : { x: beside, y: top, width: width - beside - 10 };
  const name = fitName(id, isRow ? inner.width - 2 : isLow ? 42 : 72, 16);
  const line = height / 2 + 5;
  const room = Math.max(1, Math.floor((height - inner.y) / OBJECT));
  // Few objects are drawn large: what a server has is seen from far away.
  const row = Math.min((height - inner.y - (isLow ? -1 : 6)) / Math.min(room, Math.max(1, objects.size)), ROW);
  const label = width > 70 ? LABEL : 0;
  const look = status === 'crashed' ? marks.crashed : inChain ? styles.server : marks.open;
  return (
    <g style={{ transform: `translate(${x}px, ${y}px)` }} className={styles.moves} onPointerDown={onSelect}>
      <rect width={width} height={height} rx={10} className={look} />
      <Name
        x={isNarrow ? width / 2 : side}
        y={isLow ? line : 24}
        anchor={isNarrow ? 'middle' : 'start'}
        size={name.size}
      >
        {name.text}
      </Name>
      <Note
        x={isRow ? width - 10 : isLow ? 56 : 10}
        y={isRow ? 23 : isLow ? line : 42}
        anchor={isRow ? 'end' : 'start'}
      >
        {place.length * 7 < (isRow ? width - 26 - name.text.length * 10 : 72)
          ? place
          : inChain || width < 80
            ? ''
            : 'out'}
      </Note>
      {[...objects]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .slice(0, room)
        .map(([key, versions], index) => (
          <g key={key} transform={`translate(${inner.x} ${inner.y + index * row})`}>
            {label > 0 && (
              <Reading y={row / 2 + 3} size={Math.min(KEY, fontFor(row - 4))}>
                {short(key)}
              </Reading>
            )}
            <g transform={`translate(${label} 0)`}>
              <Versions {...versions} width={inner.width - label} height={row - 4} />
            </g>
          </g>
        ))}
    </g>
  );
}

interface VersionsProps {
  readonly clean: Update | undefined;
  readonly dirty: readonly Update[];
  readonly width: number;
  readonly height: number;
}

/** The clean version and those after it; where they are too many, how many are left out. */
function Versions({ clean, dirty, width, height }: VersionsProps) {
  const room = Math.floor(width / VERSION);
  const all = [
    ...(clean === undefined ? [] : [{ word: clean.value ?? '–', look: marks.full, key: clean.seq }]),
    ...dirty.map(({ value, seq }) => ({ word: value ?? '–', look: styles.dirty, key: seq })),
  ];
  const hidden = all.length - room;
  const shown =
    hidden <= 0
      ? all
      : room < 3
        ? all.slice(-Math.max(1, room))
        : [all[0], { word: `+${hidden + 1}`, look: styles.dirty, key: -1 }, ...all.slice(hidden + 2)];
  const each = width / shown.length;
  return shown.map(
    (one, place) =>
      one && (
        <Tile
          key={one.key}
          words={short(one.word)}
          size={fontFor(height)}
          mono
          look={one.look}
          x={place * each}
          y={1}
          width={each - (shown.length > 1 ? 4 : 0)}
          height={height}
        />
      ),
  );
}

/** px */
function fontFor(height: number): number {
  return Math.max(FONT.least, Math.min(FONT.most, height * 0.5));
}

/** As many letters as a version has room for. */
function short(text: string): string {
  return text.length > 4 ? `${text.slice(0, 3)}…` : text;
}

/** Characters on a message. */
const LONGEST_WORD = 24;

type MessagesProps = Pick<FigureProps, 'world' | 'protocol' | 'onSelect'> & { readonly layout: Layout };

function Messages({ world, protocol, layout, onSelect }: MessagesProps) {
  return world.drawnFlights.map((flight) => {
    const word = wordOf(flight, protocol.caption);
    if (word === undefined) return null;
    const said = abridged(word, LONGEST_WORD);
    const { message, copy, from, to, type } = flight;
    const way = layout.way(from, to, type === 'Query' || type === 'Version');
    const length = Math.abs(way[1].x - way[0].x);
    // In a gap that is too narrow for its words a message is an empty pill.
    const words = layout.isRow && length > 0 && length < markWidth(said) + 6 ? '' : said;
    const edge = markWidth(words) / 2 + 2;
    const [start, end] = way.map(({ x, y }) => ({ x: Math.max(edge, Math.min(x, layout.width - edge)), y }));
    if (start === undefined || end === undefined) return null;
    const tone = type === 'Update' ? 'seeking' : type === 'Ack' ? 'leading' : 'following';
    return (
      <g key={`${message}/${copy}`} onPointerDown={() => onSelect({ kind: 'message', message, copy })}>
        <MessageMark {...{ flight, words, tone }} now={world.at} from={start} to={end} />
      </g>
    );
  });
}

/** The picture as a sentence. */
function describe({ epoch }: Configuration, servers: readonly Server[]): string {
  if (epoch === 0) return 'The control plane has not decided on a chain yet.';
  const said = ({ id, place }: Server) => (place === '' ? id : `${id} (${place})`);
  const [chain, others] = [true, false].map((inChain) => servers.filter((one) => one.inChain === inChain).map(said));
  const outside = others?.length ? ` Not in the chain: ${others.join(', ')}.` : '';
  return `Epoch ${epoch}: ${chain?.join(' to ')}.${outside}`;
}

export const figures: Figures = { chain: Chain };
