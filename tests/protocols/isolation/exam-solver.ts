/** Runs the printed schedule, or tries every interleaving. */
import { isReachable } from '../../support/reachable.ts';
import {
  ABORTED,
  blockers,
  clashes,
  hasPivot,
  isOpen,
  isPivot,
  isStale,
  LEVELS,
  newDatabase,
  perform,
} from './exam-database.ts';

const COMMIT = ['commit'];
const named = (choices, text) => Object.entries(choices).find(([words]) => text.includes(words))[1];
const valuesIn = (text) =>
  Object.fromEntries([...text.matchAll(/(\w) = (\d+)/g)].map(([, key, value]) => [key, Number(value)]));
const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);

function runSchedule({ situation, steps }) {
  const level = named(LEVELS, situation);
  const queues = [[], [], []];
  const firstWaits = [];
  const variables = {};
  const begun = [...new Set(steps.map((step) => step[1] - 1))];
  // In the order in which their next statements were first tried.
  const line = new Set();
  let db = newDatabase(valuesIn(situation), queues);
  const waitsFor = (id) => (line.has(id) ? blockers(level, db, id, queues[id][0]) : []);
  function advance() {
    const victim = begun.findLast((id) =>
      waitsFor(id).some((other) => isReachable(other, waitsFor, (one) => one === id)),
    );
    const id = [...line].find((one) => waitsFor(one).length === 0) ?? victim;
    if (!line.delete(id)) return;
    if (id === victim) db.txns[id].commit = ABORTED;
    else {
      const statement = queues[id].shift();
      db = perform(level, db, id, statement);
      if (statement[3]) variables[statement[3]] = db.txns[id].results.at(-1);
      if (queues[id].length > 0) line.add(id);
    }
    advance();
  }
  for (const [place, step] of steps.entries()) {
    const id = step[1] - 1;
    const [, into, op, key, source, amount] = /: (?:(\w) = )?(\w+)(?:\((\w)(?:, (\w) \+ (\d))?)?/.exec(step);
    queues[id].push([op, key, () => variables[source] + Number(amount), into]);
    if (isOpen(db.txns[id])) line.add(id);
    if (waitsFor(id).length > 0) firstWaits[id] ??= place + 1;
    advance();
  }
  return { txns: db.txns, finals: Object.values(db.data.at(-1)), variables, firstWaits };
}

/** Whether all can commit, with `isGoal` at the end and `fits` all the way. */
function canEnd(level, start, programs, isGoal, fits = () => true) {
  const next = (db) =>
    db.txns.flatMap(({ done }, id) => {
      const statement = programs[id][done];
      if (!statement || blockers(level, db, id, statement).length > 0) return [];
      const after = perform(level, db, id, statement);
      return after.txns[id].commit !== ABORTED && fits(after.txns[id], id) ? after : [];
    });
  return isReachable(start, next, (db) => !db.txns.some(isOpen) && isGoal(db));
}

function canOccur(situation, { rows }) {
  const all = rows.map(({ cells }) => cells.map((cell) => Object.entries(valuesIn(cell))));
  const programs = all.map(([reads, writes]) => [
    ...reads.map(([key]) => ['read', key]),
    ...writes.map(([key, value]) => ['write', key, () => value]),
    COMMIT,
  ]);
  const fits = ({ results }, id) => results.every((value, place) => value === all[id][0][place][1]);
  return canEnd(named(LEVELS, situation), newDatabase(valuesIn(situation), programs), programs, () => true, fits);
}

function possibleValues({ situation, steps, blanks }) {
  const level = named(LEVELS, situation);
  const programs = [...situation.matchAll(/sets (\w) to (\w) (.) (\d+)/g)].map(([, target, source, sign, number]) => [
    ['read', source],
    ['write', target, ([value]) => (sign === '+' ? value + Number(number) : value * number)],
    COMMIT,
  ]);
  const start = steps
    .map((step) => step[1] - 1)
    .reduce(
      (db, id) => perform(level, db, id, programs[id][db.txns[id].done]),
      newDatabase(valuesIn(situation), programs),
    );
  return blanks.map((words) => canEnd(level, start, programs, ({ data }) => same(data.at(-1), valuesIn(words))));
}

const CHANGES = {
  'no longer the table': {
    readLocks: ({ reads, results }) =>
      [...reads.map(({ key }) => key), ...results.flatMap(Object.keys)].filter((key) => key !== '*'),
  },
  'no longer tracked': { refuses: clashes },
  'aborts T exactly if': { refuses: (txn, others) => clashes(txn, others) || isPivot(txn, others) },
  'in a row still abort': { refuses: hasPivot },
  'has changed since its snapshot': { refuses: isStale },
  'waits-for graph': {},
};

const STATEMENTS = ['read x', 'read y', 'read *', 'write x', 'write y', 'write z'];
const LONG = STATEMENTS.flatMap((first) => STATEMENTS.map((second) => [first, second]));
const pairsOf = (items) => items.flatMap((one, place) => items.slice(place).map((other) => [one, other]));
/** Two transactions of two statements each, or one such and two of one statement. */
const WORKLOADS = [
  ...pairsOf(LONG),
  ...LONG.flatMap((long) => pairsOf(STATEMENTS).map(([one, other]) => [long, [one], [other]])),
];

function isSafe({ situation, asks }) {
  const level = { ...named(LEVELS, situation), ...named(CHANGES, asks) };
  const effectOf = ({ data, txns }) => [data.at(-1), txns.map(({ results }) => results)];
  return WORKLOADS.every((workload) => {
    const programs = workload.map((texts, id) => [...texts.map((text) => [...text.split(' '), () => id + 1]), COMMIT]);
    const start = newDatabase(valuesIn(situation), programs);
    const serialEffects = (db) =>
      db.txns.some(isOpen)
        ? programs.flatMap((program, id) =>
            isOpen(db.txns[id]) ? serialEffects(program.reduce((now, one) => perform({}, now, id, one), db)) : [],
          )
        : [JSON.stringify(effectOf(db))];
    const serial = serialEffects(start);
    return !canEnd(level, start, programs, (db) => !serial.includes(JSON.stringify(effectOf(db))));
  });
}

export const solvers = {
  'paper-reads'(question) {
    const { variables, txns, finals } = runSchedule(question);
    return [...Object.values(variables), ...txns.map(({ commit }) => commit !== ABORTED), ...finals];
  },
  'paper-locks'(question) {
    const { firstWaits, txns, finals } = runSchedule(question);
    return [...txns.flatMap(({ commit }, id) => [firstWaits[id] ?? 'never', commit || 'never']), ...finals];
  },
  'occur-history': ({ situation, tables }) => tables.map((table) => canOccur(situation, table)),
  'possible-values': possibleValues,
  'safe-change': isSafe,
};
