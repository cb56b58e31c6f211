/** A student who knows the algorithms, and answers a decision from its cards alone. It shares no code with the rules. */

type Card = Record<string, string | number[]>;
type Solver = (own: Card, message: Card, sender: string) => unknown;

const number = (value) => (value === 'none' ? 0 : Number.parseFloat(value));
const names = (value) => (value === 'none' ? [] : value.split(', '));
const vector = (value) => JSON.parse(value);
/** `red in 2.P1`, `2.P1` and `none` as numbers in their order. */
const ballot = (value) => Number(/(\d+)\.P(\d)/.exec(value)?.slice(1).join('') ?? 0);
const tag = (value) =>
  Number(/v(\d+)/.exec(value)?.[1] ?? 0) + ['Alice', 'Bob', 'Carol'].findIndex((one) => value.includes(one)) / 10;
const colour = (value) => /^\w+/.exec(value)[0];
const highest = (values, by) => values.reduce((best, one) => (by(one) > by(best) ? one : best));
const rowsWith = (card, words) =>
  Object.entries(card).flatMap(([label, value]) => (label.includes(words) ? [value] : []));
const withSender = (list, sender) => new Set([...names(list), sender]).size;
const writeQuorum = (own) => Number(/W=(\d)/.exec(own.quorums)[1]);
const answers = (own, message) => [...rowsWith(own, 'answered'), message.value];

const LOG = 'log, as terms';
const fits = (own, message) =>
  number(message.term) >= number(own.term) &&
  ([0, ...own[LOG]][number(message['index before the entries'])] ?? -1) === number(message['term at that index']);

const raft: Record<string, Solver> = {
  vote(own, message, sender) {
    const isFree = number(message.term) > number(own.term) || ['none', sender].includes(own['voted in this term for']);
    const ahead = number(message['term of the last entry']) - own[LOG].at(-1);
    const isUpToDate = ahead > 0 || (ahead === 0 && number(message['index of the last entry']) >= own[LOG].length);
    return number(message.term) >= number(own.term) && isFree && isUpToDate;
  },
  election: (own, message, sender) =>
    message.term === own.term &&
    message['vote granted'] === 'yes' &&
    2 * withSender(own['votes so far'], sender) > number(own['servers in all']),
  entries: fits,
  log(own, message) {
    const leaders = [
      ...own[LOG].slice(0, number(message['index before the entries'])),
      ...message['entries, as terms'],
    ];
    return fits(own, message) && leaders.some((term, place) => own[LOG][place] !== term) ? leaders : own[LOG];
  },
  'follower-commit': (_, message) =>
    Math.min(
      number(message['leader’s commit index']),
      number(message['index before the entries']) + message['entries, as terms'].length,
    ),
  'leader-commit'(own, message, sender) {
    const counted = message.term === own.term ? number(message['success, up to index']) : 0;
    const label = `matchIndex of ${sender}`;
    const matches = [own[LOG].length, ...rowsWith({ ...own, [label]: Math.max(counted, own[label]) }, 'matchIndex')];
    const isCommitted = (term, place) =>
      term === number(own.term) && 2 * matches.filter((match) => match > place).length > matches.length;
    return Math.max(number(own['commit index']), own[LOG].findLastIndex(isCommitted) + 1);
  },
};

const consensus: Record<string, Solver> = {
  promise: (own, message) => ballot(message.ballot) >= ballot(own.promised),
  accept: (own, message) => ballot(message.ballot) >= ballot(own.promised),
  'enough-promises': (own, message, sender) =>
    message.ballot === own.ballot && 2 * withSender(own['promises so far'], sender) > number(own['acceptors in all']),
  value(own, message) {
    const report = highest([...rowsWith(own, 'had accepted'), message['had accepted']], ballot);
    return report === 'none' ? own['its client wants'] : colour(report);
  },
  chosen: (own, message, sender) =>
    message.proposal === own.proposal &&
    2 * withSender(own['accepted so far by'], sender) > number(own['acceptors in all']),
};

const commit: Record<string, Solver> = {
  vote: (own) => own['can carry out the write'] === 'yes' && own.decision === 'none',
  decide(own, message, sender) {
    if (message.transaction !== own['current transaction']) return 'wait';
    if (message.vote === 'no') return 'abort';
    return withSender(own['yes votes so far'], sender) === number(own['databases in all']) ? 'commit' : 'wait';
  },
  'vote-timeout': () => 'abort',
  'in-doubt': () => 'ask',
  'coordinator-answer': (own) =>
    own['still waits for votes'] === 'yes' ? 'none' : own['record on disk'].replace('none', 'abort'),
  'peer-answer': (own) =>
    own.decision === 'not known' ? (own['its vote'] === 'yes' ? 'none' : 'abort') : own.decision,
  forget: (own, _, sender) => withSender(own['Ack so far from'], sender) === number(own['databases in all']),
};

const quorum: Record<string, Solver> = {
  version: (own, message) =>
    Math.max(...answers(own, message).map((one) => Math.round(tag(one))), number(own['version of own last write'])) + 1,
  store: (own, message) => tag(message.value) > tag(own.value),
  'write-done': (own, message, sender) =>
    message['for operation'] === own['current operation'] &&
    withSender(own['Ack so far from'], sender) >= writeQuorum(own),
  read: (own, message) => colour(highest(answers(own, message), tag)),
  'write-back': (own, message) =>
    answers(own, message).filter((one, _, all) => one === highest(all, tag)).length < writeQuorum(own),
};

const lease: Record<string, Solver> = {
  grant: (own) => number(own['clock now']) > number(own['last granted or renewed at']) + number(own['time to live']),
  'valid-until': (own, message) =>
    `${number(own['clock when it asked']) + number(message['time to live']) - number(own['its clock may fall behind by']) - number(own['extra safety margin'])} ms`,
  renew: (own, message, sender) => own['running lease'] === sender && own['last token'] === message.token,
  'check-token': (own, message) => number(message.token) >= number(own['highest token seen']),
  'check-version': (own, message) => own.version === message['version that the client read'],
};

const isTail = (own) => /^(\d) of \1$/.test(own['its place in the chain']);
const chain: Record<string, Solver> = {
  store: (own, message) =>
    own.epoch === message.epoch &&
    number(message['number of the update']) === number(own['number of its last update']) + 1,
  commit: isTail,
  read: (own) => isTail(own) && own.lease.startsWith('ends'),
};

const craq: Record<string, Solver> = {
  ...chain,
  read: (own) => (own['newest version'] === own['newest clean version'] ? 'answer' : 'ask'),
  version: (_, message) => message.version,
};

const lamport: Record<string, Solver> = {
  receive: (own, message) => Math.max(number(own['last timestamp']), number(message.timestamp)) + 1,
  send: (own) => number(own['last timestamp']) + 1,
};

const merged = (own, received) =>
  vector(own['last timestamp']).map(
    (count, lane) => Math.max(count, received[lane] ?? 0) + Number('ABC'[lane] === own.name.at(-1)),
  );
const vectors: Record<string, Solver> = {
  receive: (own, message) => merged(own, vector(message.timestamp)),
  send: (own) => merged(own, []),
};

const SOLVERS = {
  raft,
  consensus,
  'two-phase-commit': commit,
  quorum,
  lease,
  fencing: lease,
  chain,
  craq,
  lamport,
  vector: vectors,
};

export function textbookAnswer({ protocol, kind, cards }): string {
  const [own, message = {}] = cards.toReversed().map(({ title, rows }) => ({
    name: title,
    ...Object.fromEntries(rows.map(({ label, value }) => [label, value.cells ?? value])),
  }));
  const answer = SOLVERS[protocol.id][kind](own, message, message.name?.split(' from ')[1]);
  if (typeof answer === 'boolean') return answer ? 'yes' : 'no';
  return Array.isArray(answer) ? `[${answer}]` : String(answer);
}
