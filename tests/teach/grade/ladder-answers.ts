/** For each exercise of the ladder: a right answer, and the usual wrong ones as edits of it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const read = (path) => readFileSync(join(import.meta.dirname, path), 'utf8');
export const given = (name) => read(`../../../src/app/document/catalog/exercises/${name}.scenario`);
export const codeOf = (text) => text.slice(text.indexOf('\n---\n') + 5);
export const withCode = (text, code) => `${text.slice(0, text.indexOf('\n---\n'))}\n---\n${code}`;

export function rightAnswer(name) {
  const code =
    name === 'election'
      ? codeOf(read('../../../src/app/document/catalog/templates/election.scenario'))
      : read(`answers/${name}.txt`);
  return withCode(given(name), code);
}

export function edited(text, edits) {
  return edits.reduce((before, [old, replacement]) => {
    const after = before.replace(old, replacement);
    if (after === before) throw new Error(`The answer does not have ${old}`);
    return after;
  }, text);
}

/** `[mistake, what finds it, the claim that it breaks or the situation that it misses, ...edits]`. `orders`: all runs hold, and only the search finds it. */
export const WRONG = {
  echo: [
    ['answers nothing', 'runs', 'Every request is answered', [/node\.reply.*\)/, '']],
    ['refuses every request', 'runs', 'Every request is answered', ['{ text: request.text }', "{ error: 'no' }"]],
    [
      'keeps one text for all clients',
      'orders',
      'A client gets its own text back',
      [/node\.reply.*\)/, "state.request = request; node.after(0, 'answer', request)"],
      ['on: {', 'timers: { answer(state, node, asked) { node.reply(asked, { text: state.request.text }) } }, on: {'],
    ],
  ],
  tickets: [
    [
      'ignores a repeated request',
      'runs',
      'Every request is answered',
      ['if (!state.given[request.id])', 'if (state.given[request.id]) return;'],
    ],
    [
      'repeats the newest ticket',
      'runs',
      'No ticket is given twice',
      ['ticket: state.given[request.id]', 'ticket: state.last'],
    ],
    ['forgets its answers in a crash', 'orders', 'No ticket is skipped', ["'last', 'given'", "'last'"]],
    [
      'remembers only the last request of each client',
      'orders',
      'No ticket is skipped',
      [
        /if \(!state.*/,
        'if (state.given[request.from]?.id !== request.id) state.given[request.from] = { id: request.id, ticket: ++state.last }',
      ],
      ['ticket: state.given[request.id]', 'ticket: state.given[request.from].ticket'],
    ],
  ],
  broadcast: [
    ['sends only once', 'runs', 'Every server has all news', ["node.every(30, 'again');", '']],
    ['keeps every copy', 'runs', 'No server has news twice', ['if (!state.news.includes(message.value)) ', '']],
    [
      'guesses the news',
      'orders',
      'No server has news that nobody gave',
      [
        /export default[\s\S]*/,
        `export default {
        state: { news: [] },
        start(state, node) { node.after(3900, 'guess') },
        timers: { guess(state) { state.news = Array.from({ length: 10 }, (_, index) => String(index + 1)) } },
        on: { write(state, node, request) { node.reply(request, { ok: true }) } },
      }`,
      ],
    ],
  ],
  causal: [
    [
      'keeps only the order of each sender',
      'runs',
      'A post is shown after all that its author had seen',
      [/ && node\.all.*/, ''],
    ],
    [
      'forgets the order of one sender',
      'runs',
      'A post is shown after all that its author had seen',
      ['clock[from] === state.seen[from] + 1 && ', ''],
    ],
    [
      'shows at most one post at a time',
      'runs',
      'Every server shows every post',
      ['next.text })', 'next.text }); break'],
    ],
    [
      'waits for a while instead',
      'orders',
      'A post is shown after all that its author had seen',
      ['state.held.push(message)', "state.held.push(message); node.after(500, 'late', message.text)"],
      [
        'on: {',
        `timers: { late(state, node, text) {
        if (state.held.some((post) => post.text === text)) node.step('show', { text })
      } }, on: {`,
      ],
    ],
  ],
  election: [
    ['votes twice in a term', 'runs', 'No term has two leaders', [/if \(!isFree.*/, '']],
    ['forgets its vote in a crash', 'orders', 'No term has two leaders', ["['term', 'vote']", "['term']"]],
    [
      'counts the votes of an older term',
      'orders',
      'A majority has reached the term of a leader',
      [' || message.term !== state.term', ''],
    ],
    [
      'takes a term of its own and asks nobody',
      'runs',
      'A majority has reached the term of a leader',
      [
        "state.role = 'candidate'",
        "state.role = 'leader'; state.term += 3 - (state.term % 3) + node.all.indexOf(node.id); return",
      ],
    ],
  ],
  commit: [
    ['commits at the first yes', 'runs', 'A commit needs a yes from both clients', ['length === 2', 'length === 1']],
    ['waits for ever for a vote', 'runs', 'A server that took a vote decides', [/if \(!state\.yes.*/, '']],
    ['always aborts', 'runs', 'Without faults, two votes of yes commit', ["tx, 'commit'", "tx, 'abort'"]],
    [
      'lets a participant abort after its yes',
      'orders',
      'All decisions on a transaction are the same',
      ['state.voted[tx] = choice', "state.voted[tx] = choice; node.after(1500, 'giveUp', tx)"],
    ],
    [
      'forgets the decision of the coordinator in a crash',
      'orders',
      'All decisions on a transaction are the same',
      ['start(state, node) {', "start(state, node) { if (node.id === 'S3') state.decided = {}"],
    ],
  ],
  register: [
    ['answers nothing', 'runs', 'Most operations are answered', [/node\.send\(node\.all, \{ type: 'Get'.*/, '']],
    [
      'reads only its own copy',
      'runs',
      'linearizable',
      ['read: begin', 'read(state, node, request) { node.reply(request, { value: state.value }) }'],
    ],
    [
      'does not write back what it reads',
      'runs',
      'linearizable',
      [
        'const next =',
        "if (job.request.type === 'read') { job.put = {}; return node.reply(job.request, { value: versions[0].value }) }\nconst next =",
      ],
    ],
    [
      'does not wait for its write-back',
      'runs',
      'linearizable',
      [
        '...job.put });',
        "...job.put }); if (job.request.type === 'read') node.reply(job.request, { value: job.put.value })",
      ],
      [
        "node.reply(job.request, job.request.type === 'read' ? { value: job.put.value } : { ok: true })",
        "if (job.request.type === 'write') node.reply(job.request, { ok: true })",
      ],
    ],
  ],
  log: [
    [
      'commits without a majority',
      'runs',
      'A committed entry is stored on a majority',
      ['      replicate(state, node)\n', 'replicate(state, node); commit(state, node, state.log.length)\n'],
    ],
    ['keeps its log only in memory', 'runs', 'A committed entry is stored on a majority', ["'vote', 'log'", "'vote'"]],
    ['votes for a shorter log', 'runs', 'A new leader has every committed entry', [/if \(\(message\.last.*/, '']],
    [
      'appends a repeated request again',
      'runs',
      'A request is committed once, and its client is told where',
      [/const index = .*/, 'const index = 0'],
    ],
    [
      'lets only S1 lead',
      'runs',
      'The log grows while S1 is down',
      ['election(state, node) {', "election(state, node) { if (node.id !== 'S1') return"],
    ],
  ],
};
