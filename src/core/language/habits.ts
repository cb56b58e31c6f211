/** Advice for a refused text that is written as in another language. It never changes what a text means. */

type Habit = readonly [pattern: RegExp, advice: string];

const OF_BOTH: readonly Habit[] = [
  [/\\|[∃∀]/, 'Write "and" and "or", and in a goal some(…) and all(…)'],
  [/#|\/=/, 'Write != for "is not"'],
  [/\blen\(|\.size\b/i, 'Write length(…)'],
];

const HABITS: Readonly<Record<'rule' | 'goal', readonly Habit[]>> = {
  rule: [
    [/\+\+|--|[-+*:]=/, 'Write only the new value, as in a + 1'],
    [/\S if (?!.* then )/, 'Write if … then … else …'],
    [/\b\d+ ?(?!(?:m?s|and|or|then|else)\b)[a-z(]/i, 'Write a product as 2 * a'],
    [/(?<!\w ?)\(\w+, ?\w+\)/, 'Compare pairs part by part: a > b or (a = b and c >= d)'],
    [/\[[^,]*[-+][^,]*\]/, 'Group with round brackets'],
    [/^[^[(]*\d,\d|\W\.\d|%/, 'Write a decimal point, as in 0.5'],
    [/['"](?:none|null|nil)['"]/i, 'Write none without quotes'],
    [/\bis\b/, 'Write = for "is"'],
  ],
  goal: [
    [/\b(?:before|after|and then)\b|->|→/i, 'Write an order as "A then B"'],
    [/\bis\b|\b(?:count|some|all)\(\w+\)/i, 'Compare a field, as in S1.role = … or some(role = …)'],
    [/\b(?:timeout on|times out)\b/i, 'Write "timer on" and the process'],
    [/= ?\(\d+,/, 'Write a list as [1,2], and a ballot as 1.P1'],
    [/\b(?:on|to|from) \w+ (?:and|or) \w+\d$/, 'Write the event once for each process'],
    [/\.\w+ ?\S{1,2} ?\w+ while\b/, '"while" follows only an event. Join two states with "and"'],
  ],
};

export function withAdvice(error: string, text: string, what: 'rule' | 'goal'): string {
  const [, advice] = [...OF_BOTH, ...HABITS[what]].find(([pattern]) => pattern.test(text)) ?? [];
  return advice === undefined ? error : `${error}${error.endsWith('?') ? '' : '.'} ${advice}`;
}
