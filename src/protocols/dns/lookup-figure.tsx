/** A lookup: the tree of name servers, the resolver that walks down it, and its cache as bars that run out. */

import { timeText } from '../../base/words.ts';
import type { EventId, Flight, ProcessId, ProcessState, Scan, Trace, World } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import type { Box, FigureProps, Point } from '../../views/figure/parts.ts';
import { MessageMark, Name, Panel, Reading, Tile, useScan } from '../../views/figure/parts.ts';
import { type CacheHistory, type Holding, outdatedAt, scanCaches } from './cache-history.ts';
import { AUTHORITY, isResolver, ROOT, TOP_LEVEL } from './cast.ts';
import styles from './lookup-figure.module.css';
import { messageAt, messageOf } from './messages.ts';
import { recordOf } from './tell.ts';

/** px */
const WIDE = 520;
const NODE = { width: 104, height: 40 };
const ROW = 44;
const TITLES: ReadonlyMap<ProcessId, string> = new Map([
  [ROOT, 'root'],
  [TOP_LEVEL, '.com'],
  [AUTHORITY, 'authority'],
]);

export function Lookup({ world, trace, scenario }: FigureProps) {
  const history = useScan(trace, world.events, scanCaches, scenario);
  const replies = useScan(trace, world.events, scanReplies);
  const resolvers = world.processes.filter(({ id, client }) => !client && isResolver(id));
  const clients = world.processes.filter(({ client }) => client);
  return (
    <Panel label={describe(history, world)} least={180}>
      {({ width, height }) => {
        const places = placesOf(resolvers, clients, width, height);
        return (
          <>
            <Tree places={places} world={world} />
            {width >= WIDE && <Walk replies={replies} places={places} />}
            {resolvers.map((one) => (
              <Cache key={one.id} one={one} box={places.get(one.id)} history={history} world={world} />
            ))}
            {width >= WIDE &&
              clients.map(({ id }) => <Client key={id} id={id} box={places.get(id)} history={history} />)}
            {world.drawnFlights.map((flight) => (
              <Message key={`${flight.message}/${flight.copy}`} flight={flight} places={places} now={world.at} />
            ))}
          </>
        );
      }}
    </Panel>
  );
}

interface Reply {
  readonly event: EventId;
  readonly resolver: ProcessId;
  readonly server: ProcessId;
  readonly words: string;
}

/** What name servers have said to the resolver that was asked last, since it was asked. */
function scanReplies(): Scan<readonly Reply[]> {
  let asked: ProcessId | undefined;
  let replies: readonly Reply[] = [];
  const read = (trace: Trace, event: EventId) => {
    const send = trace.kind(event) === 'receive' ? trace.cause(event) : -1;
    const message = send < 0 ? undefined : messageAt(trace, send);
    const resolver = trace.lanes[trace.lane(event)] ?? '';
    if (message?.type === 'Lookup') [asked, replies] = [resolver, []];
    if (resolver === asked && (message?.type === 'Referral' || message?.type === 'Answer'))
      replies = [...replies, { event, resolver, server: trace.lanes[trace.lane(send)] ?? '', words: wordsOf(message) }];
  };
  return { read, result: () => replies };
}

/** The way down the tree, numbered: it stays when the messages have arrived. Nothing where the cache knew the answer. */
function Walk({ replies, places }: { readonly replies: readonly Reply[]; readonly places: Places }) {
  return replies.map(({ event, resolver, server, words }, place) => {
    const [start, end] = [places.get(resolver), places.get(server)];
    if (start === undefined || end === undefined) return null;
    const [from, to] = [edgeOf(end, start), edgeOf(start, end)];
    return (
      <g key={event}>
        <path d={`M${from.x} ${from.y}L${to.x} ${to.y}`} className={styles.walked} />
        <Name x={from.x - 10} y={from.y + 5} anchor="end" halo>
          {place + 1}. {words}
        </Name>
      </g>
    );
  });
}

type Places = ReadonlyMap<ProcessId, Box>;

/** Height of a client where there is room: its name, and below it what it was told, px. */
const CLIENT = 50;

/** Clients, resolvers and the tree from left to right; on a narrow screen the tree lies above the resolvers. */
function placesOf(
  resolvers: readonly ProcessState[],
  clients: readonly ProcessState[],
  width: number,
  height: number,
): Places {
  const wide = width >= WIDE;
  const servers = [ROOT, TOP_LEVEL, AUTHORITY].map((id, place): [ProcessId, Box] => {
    const x = wide ? width * 0.72 + place * width * 0.04 : 10 + (place * (width - NODE.width - 20)) / 2;
    return [id, { ...NODE, x, y: wide ? 12 + (place * (height - NODE.height - 44)) / 2 : 14 }];
  });
  const top = wide ? 10 : 130;
  const room = (height - top - 8) / Math.max(1, resolvers.length);
  const caches = resolvers.map(({ id }, place): [ProcessId, Box] => {
    const box = { x: wide ? width * 0.17 : 10, width: wide ? width * 0.36 : width - 20, height: room - 8 };
    return [id, { ...box, y: top + place * room }];
  });
  const gap = height / Math.max(1, clients.length);
  const askers = clients.map(({ id }, place): [ProcessId, Box] => {
    const tall = Math.min(CLIENT, gap - 3);
    return [id, { x: 8, y: (place + 0.5) * gap - tall / 2, width: width * 0.13, height: tall }];
  });
  return new Map([...servers, ...caches, ...(wide ? askers : [])]);
}

function Tree({ places, world }: { readonly places: Places; readonly world: World }) {
  const nodes = [ROOT, TOP_LEVEL, AUTHORITY].flatMap((id) => {
    const box = places.get(id);
    return box === undefined ? [] : [{ id, box }];
  });
  const records = world.processes.find(({ id }) => id === AUTHORITY);
  const www = recordOf(world, 'www');
  return nodes.map(({ id, box }, place) => {
    const next = nodes[place + 1]?.box;
    const one = world.processes.find((other) => other.id === id);
    const middle = box.x + box.width / 2;
    return (
      <g key={id}>
        {next !== undefined && (
          <path
            d={
              next.y > box.y
                ? `M${middle} ${box.y + box.height}L${next.x + next.width / 2} ${next.y}`
                : `M${box.x + box.width} ${box.y + box.height / 2}H${next.x}`
            }
            className={styles.branch}
          />
        )}
        <Tile {...box} look={one?.status === 'crashed' ? marks.crashed : marks.good} words={TITLES.get(id)} size={16} />
        {id === AUTHORITY && records !== undefined && www !== null && (
          <Reading x={middle} y={box.y + box.height + 20} anchor="middle">
            www = {www}
          </Reading>
        )}
      </g>
    );
  });
}

interface CacheProps {
  readonly one: ProcessState;
  readonly box: Box | undefined;
  readonly history: CacheHistory;
  readonly world: World;
}

function Cache({ one, box, history, world }: CacheProps) {
  if (box === undefined) return null;
  const held = history.holdings.filter(
    ({ resolver, from, until }) => resolver === one.id && from <= world.at && world.at < until,
  );
  const shown = held.slice(-Math.max(1, Math.floor((box.height - 34) / ROW)));
  return (
    <g>
      <rect {...box} rx={12} className={one.status === 'crashed' ? marks.crashed : marks.plain} />
      <Name x={box.x + 14} y={box.y + 25}>
        {one.id}: cache{held.length === 0 && ' is empty'}
      </Name>
      {shown.map((holding, place) => (
        <Held
          key={holding.name}
          holding={holding}
          history={history}
          now={world.at}
          x={box.x + 14}
          y={box.y + 36 + place * ROW}
          width={box.width - 28}
        />
      ))}
    </g>
  );
}

interface HeldProps {
  readonly holding: Holding;
  readonly history: CacheHistory;
  readonly now: number;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

/** As long as it may still be used. */
function Held({ holding, history, now, x, y, width }: HeldProps) {
  const { name, value, version, from, until } = holding;
  const isOld = outdatedAt(history.editions, name, version) <= now;
  const left = Number.isFinite(until) ? (until - now) / (until - from) : 1;
  return (
    <g className={isOld ? styles.old : undefined}>
      <Reading x={x} y={y + 15}>
        {name} = {value ?? 'none'}
      </Reading>
      <Reading x={x + width} y={y + 15} anchor="end">
        {isOld ? 'old, ' : ''}
        {Number.isFinite(until) ? timeText(until - now, 1) : 'for ever'}
      </Reading>
      <rect x={x} y={y + 22} width={width} height={12} rx={6} className={marks.track} />
      <rect x={x} y={y + 22} width={Math.max(4, width * left)} height={12} rx={6} className={marks.full} />
    </g>
  );
}

interface ClientProps {
  readonly id: ProcessId;
  readonly box: Box | undefined;
  readonly history: CacheHistory;
}

function Client({ id, box, history }: ClientProps) {
  if (box === undefined) return null;
  const last = history.given.findLast(({ client }) => client === id);
  const isOld = last !== undefined && outdatedAt(history.editions, last.name, last.version) <= last.at;
  const isLow = box.height < CLIENT;
  const [centre, line] = [box.x + box.width / 2, box.y + box.height / 2 + 6];
  return (
    <g className={isOld ? styles.old : undefined}>
      <rect {...box} rx={8} className={last === undefined ? marks.plain : marks.good} />
      <Name
        x={isLow ? box.x + 6 : centre}
        y={isLow || last === undefined ? line : box.y + 20}
        anchor={isLow ? 'start' : 'middle'}
      >
        {id}
      </Name>
      {last !== undefined && (
        <Reading
          x={isLow ? box.x + box.width - 6 : centre}
          y={isLow ? line : box.y + 39}
          anchor={isLow ? 'end' : 'middle'}
        >
          {last.value ?? 'none'}
        </Reading>
      )}
    </g>
  );
}

interface MessageProps {
  readonly flight: Flight;
  readonly places: Places;
  readonly now: number;
}

function Message({ flight, places, now }: MessageProps) {
  const [start, end] = [places.get(flight.from), places.get(flight.to)];
  if (start === undefined || end === undefined) return null;
  const [from, to] = [edgeOf(start, end), edgeOf(end, start)];
  const tone = flight.type === 'Query' || flight.type === 'Lookup' ? 'seeking' : 'leading';
  return (
    <>
      <path d={`M${from.x} ${from.y}L${to.x} ${to.y}`} className={marks.rule} />
      <MessageMark {...{ flight, now, from, to, tone }} words={wordsOf(flight)} />
    </>
  );
}

/** Where the side of a box faces the other. */
function edgeOf(box: Box, other: Box): Point {
  const beside = other.x >= box.x + box.width || other.x + other.width <= box.x;
  const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  if (beside) return { x: other.x > box.x ? box.x + box.width : box.x, y: middle.y };
  return { x: middle.x, y: other.y > box.y ? box.y + box.height : box.y };
}

function wordsOf(said: Parameters<typeof messageOf>[0]): string {
  const message = messageOf(said);
  switch (message?.type) {
    case 'Query':
    case 'Lookup':
      return `${message.payload.name}?`;
    case 'Referral':
      return `ask ${TITLES.get(message.payload.server) ?? message.payload.server}`;
    case 'Update':
      return `${message.payload.name} = ${message.payload.value}`;
    case 'Answer':
    case 'Result':
      return message.payload.value ?? 'none';
    default:
      return 'done';
  }
}

function describe({ holdings, editions }: CacheHistory, { at }: World): string {
  const held = holdings.filter(({ from, until }) => from <= at && at < until);
  if (held.length === 0) return 'No resolver has an answer in its cache.';
  const words = held.map(({ resolver, name, value, version }) => {
    const old = outdatedAt(editions, name, version) <= at ? ', which is old' : '';
    return `${resolver} has ${name} = ${value ?? 'no such name'}${old}`;
  });
  return `${words.join('; ')}.`;
}
