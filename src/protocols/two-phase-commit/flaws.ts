/** One rule left out at a time. */
import { defineFlaws } from '../../sim/define/flaws.ts';

export const flaws = defineFlaws([
  {
    id: 'forget-vote',
    title: 'Votes in memory only',
    rule: 'A participant writes its yes to stable storage before it sends it.',
    source: 'Gray 1978, §5.8.3',
    breaks: ['atomicity'],
  },
  {
    id: 'forget-decision',
    title: 'Decisions in memory only',
    rule: 'The coordinator writes a commit to stable storage before it tells anybody.',
    source: 'Mohan, Lindsay, Obermarck 1986, §3',
    breaks: ['atomicity'],
  },
  {
    id: 'guess-when-in-doubt',
    title: 'Guess when in doubt',
    rule: 'A participant that has voted yes waits until somebody tells it the outcome.',
    source: 'Bernstein, Hadzilacos, Goodman 1987, §7.4',
    breaks: ['atomicity'],
  },
  {
    id: 'ignore-a-no',
    title: 'Ignore a no',
    rule: 'The coordinator commits only where every vote is yes.',
    source: 'Bernstein, Hadzilacos, Goodman 1987, §7.3, AC3',
    breaks: ['commit-needs-all', 'atomicity'],
  },
]);
