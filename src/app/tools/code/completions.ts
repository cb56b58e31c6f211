/** Completions for the code API, by context, each with one line of help. */
import {
  type Completion,
  type CompletionContext,
  type CompletionSource,
  insertBracket,
  insertCompletionText,
  snippetCompletion,
} from '@codemirror/autocomplete';
import { localCompletionSource } from '@codemirror/lang-javascript';
import { syntaxTree } from '@codemirror/language';
import { type EditorView, hoverTooltip } from '@codemirror/view';
import { inEnglish } from '../../../store/in-english.ts';

type SyntaxNode = ReturnType<typeof syntaxTree>['topNode'];
type Help = readonly [word: string, form: string, info: string];

const NODE: readonly Help[] = [
  ['id', '', "This process's own name, such as 'S1'."],
  ['all', '', 'The names of all processes.'],
  ['peers', '', 'The names of all processes but this one.'],
  ['majority', '', 'More than half of all processes, as a number.'],
  ['now', '', "This process's own clock, in ms. Skew and drift change it."],
  ['options', '', 'The options of the module, with the values that the scenario sets.'],
  ['send', '(to, message)', 'Sends a message to one process or to a list of processes.'],
  ['broadcast', '(message)', 'Sends a message to all peers.'],
  ['reply', '(message, answer)', 'Answers a message: to its sender, with the same id.'],
  ['after', '(ms, timer, data)', 'Sets a timer. [from, to] instead of ms picks a random time.'],
  ['every', '(ms, timer, data)', 'Sets a timer that runs out again and again.'],
  ['cancel', '(timer, data)', 'Stops a timer. Without data: all timers of that name.'],
  ['pick', '(list)', 'One element of the list, picked at random.'],
  ['step', '(name, detail)', 'Records something in the timeline. Claims find it in run.steps.'],
  ['ofKind', '(kind)', 'The names of all processes of this kind.'],
  ['broken', '(flaw)', 'Whether the scenario leaves out this rule: break NAME.'],
];

const RUN: readonly Help[] = [
  ['now', '', 'The true time, in ms.'],
  ['steps', '', 'Everything recorded so far: { name, process, at, … }, oldest first.'],
  ['inFlight', '', 'Messages that were sent and have neither arrived nor been lost.'],
  ['sent', '', 'How many messages were sent so far.'],
  ['operations', '', 'What clients asked for, and the answers.'],
  ['crashed', '', 'The durable fields of each process that is down.'],
];

/** In the order in which a module is written. The caret goes to the first `#{}`, and Tab leads to the next. */
const MODULE: readonly Help[] = [
  ['state', ': { #{} },', 'All fields of a process, with their first values.'],
  ['durable', ": ['#{}'],", 'Fields on stable storage: they survive a crash.'],
  ['start', '(state, node) {\n\t#{}\n},', 'Runs when the process starts, and again when it restarts after a crash.'],
  ['on', ': {\n\t#{}(state, node, message) {\n\t\t#{}\n\t},\n},', 'One handler for each type of message.'],
  ['timers', ': {\n\t#{}(state, node, data) {\n\t\t#{}\n\t},\n},', 'One handler for each timer.'],
  [
    'kinds',
    ': {\n\t#{server}: { state: {}, on: {} },\n},',
    'Processes of several kinds. Each has its own state, durable, start, on and timers.',
  ],
  ['kindOf', ": (id) => '#{server}',", 'The kind of each process.'],
  [
    'operations',
    ": ['#{add}'],",
    'What clients may ask beside read, write, append and cas. Each needs a handler in on.',
  ],
  [
    'scene',
    "(nodes, run) {\n\treturn { layout: '#{ring}', cards: {}, caption: '#{}' }\n},",
    'The figure: layout, cards, groups, pointers and caption.',
  ],
  ['always', ": {\n\t'#{}': (nodes, run) => #{true},\n},", 'Safety claims: checked after every event.'],
  ['atEnd', ": {\n\t'#{}': (nodes, run) => #{true},\n},", 'Liveness claims: checked when the run ends.'],
  [
    'sometimes',
    ": {\n\t'#{}': (nodes, run) => #{true},\n},",
    'Situations worth reaching: marked when they first hold.',
  ],
  [
    'consistency',
    ": '#{}linearizable',",
    "What clients are promised: 'linearizable', 'sequential', 'eventual' or 'none'.",
  ],
  ['options', ': { #{} },', 'Numbers and switches that the scenario can set.'],
  ['flaws', ": {\n\t'#{}': '#{The rule that is left out.}',\n},", 'Rules that the scenario can leave out: break NAME.'],
  ['task', ": { text: '#{}' },", 'An exercise for somebody else.'],
];

const members = (help: readonly Help[]) =>
  help.map(
    ([word, form, info]): Completion =>
      form === ''
        ? { label: word, type: 'property', info: inEnglish(info) }
        : { label: word, type: 'method', detail: form, info: inEnglish(info), apply: applyCall },
  );
const NODE_MEMBERS = members(NODE);
const RUN_MEMBERS = members(RUN);
const KEYS = MODULE.map(([word, form, info], place) =>
  snippetCompletion(`${word}${form}`, {
    label: word,
    type: 'property',
    info: inEnglish(info),
    sortText: String(place).padStart(2, '0'),
  }),
);

/** Inserts the bracket with `insertBracket`, so that typing the closing bracket does not add a second one. */
function applyCall(view: EditorView, { label }: Completion, from: number, to: number): void {
  view.dispatch(insertCompletionText(view.state, label, from, to));
  const opened = insertBracket(view.state, '(');
  if (opened !== null) view.dispatch(opened);
}

/** After `node.`, `run.` or `state.`. */
const member: CompletionSource = (context) => {
  const typed = context.matchBefore(/\b(?:node|run|state)\.\w*$/);
  if (typed === null) return null;
  const [object = '', word = ''] = typed.text.split('.');
  const options = object === 'node' ? NODE_MEMBERS : object === 'run' ? RUN_MEMBERS : fieldsOf(context);
  return { from: typed.to - word.length, options, validFor: /^\w*$/ };
};

/** Keys of the module itself. */
const key: CompletionSource = (context) => {
  const typed = context.matchBefore(/^\s*\w*$/m);
  const module = moduleOf(context);
  if (typed === null || module === undefined) return null;
  let inner: SyntaxNode | null = syntaxTree(context.state).resolveInner(context.pos, -1);
  while (inner !== null && inner.name !== 'ObjectExpression') inner = inner.parent;
  if (inner?.from !== module.from) return null;
  const word = typed.text.trimStart();
  if (word === '' && !context.explicit) return null;
  return { from: typed.to - word.length, options: KEYS, validFor: /^\w*$/ };
};

export const completeCode: readonly CompletionSource[] = [
  member,
  key,
  (context) => (context.matchBefore(/\.\w*$/) === null ? localCompletionSource(context) : null),
];

/** The object that the module exports. */
function moduleOf({ state }: Pick<CompletionContext, 'state'>): SyntaxNode | undefined {
  return syntaxTree(state).topNode.getChild('ExportDeclaration')?.getChild('ObjectExpression') ?? undefined;
}

/** The fields declared in the module's `state`. */
function fieldsOf(context: CompletionContext): readonly Completion[] {
  const { doc } = context.state;
  const named = (node: SyntaxNode) => {
    const name = node.getChild('PropertyDefinition');
    return name === null ? '' : doc.sliceString(name.from, name.to);
  };
  const fields = moduleOf(context)
    ?.getChildren('Property')
    .find((one) => named(one) === 'state')
    ?.getChild('ObjectExpression')
    ?.getChildren('Property');
  return (fields ?? []).map((field) => ({ label: named(field), type: 'property' }));
}

/** Shows the same help as a tooltip on hover. */
export const explainWord = hoverTooltip((view, at) => {
  const word = view.state.wordAt(at);
  if (word === null) return null;
  const before = view.state.sliceDoc(Math.max(0, word.from - 5), word.from);
  const list = before.endsWith('node.') ? NODE : before.endsWith('run.') ? RUN : [];
  const help = list.find(([name]) => name === view.state.sliceDoc(word.from, word.to));
  if (help === undefined) return null;
  return { pos: word.from, end: word.to, above: true, create: () => ({ dom: helpFor(help) }) };
});

function helpFor([word, form, info]: Help): HTMLElement {
  const dom = document.createElement('div');
  dom.className = 'cm-help';
  const code = document.createElement('code');
  code.textContent = `${word}${form}`;
  dom.append(code, ` ${inEnglish(info)}`);
  return dom;
}
