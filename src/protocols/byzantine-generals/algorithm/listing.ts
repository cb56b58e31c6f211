/** The algorithms OM(m) and SM(m) as the page lists them, their usual mistakes, and their flaws. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { attackWins, isGenuine, isInTime, obeysOrder, relaysAgain } from './state.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'One general, the commander, orders attack or retreat. The others are lieutenants. Up to m generals are traitors, and may send anything.',
    'All loyal lieutenants must decide alike, and follow a loyal commander. Messages arrive within their round, and the receiver knows the sender.',
    'A traitor can change an oral message that it passes on, so more than 3m generals are needed. It cannot forge a loyal general’s signature.',
  ),
  section('When the run starts', 'The commander sends its order to every lieutenant.'),
  section(
    'When an order or report arrives',
    'A report is an order that was passed on. Its path lists the generals that it has gone through.',
    offer(isInTime, { leftOut: 'true' }),
    offer(isGenuine, { leftOut: 'true' }),
  ),
  section(
    'When a round ends',
    offer(relaysAgain, { leftOut: 'false', mistakes: { 'Relay only once': 'round = 1' }, guards: ['lastRound'] }),
    'After the last round, each lieutenant decides.',
  ),
  ...onlyWith(
    { option: 'signed', values: [false] },
    section(
      'When a lieutenant decides, with oral messages',
      'Its votes are the order that it got, and what each other lieutenant got, by a majority of the reports.',
      offer(attackWins, { mistakes: { 'Demand all votes': 'retreat = 0' } }),
    ),
  ),
  ...onlyWith(
    { option: 'signed', values: [true] },
    section(
      'When a lieutenant decides, with signed messages',
      offer(obeysOrder, { mistakes: { 'Obey the first order': 'orders >= 1' } }),
    ),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'three-of-three',
    title: 'Promise agreement to three generals',
    rule: 'Without signatures, agreement needs more than three generals for each traitor.',
    source: 'Lamport, Shostak, Pease 1982, §2',
    breaks: ['agreement', 'validity'],
  },
  {
    id: 'trust-the-commander',
    title: 'Trust the commander',
    rule: 'Before anybody decides, the lieutenants tell each other what they were told, in one round for each traitor.',
    source: 'Lamport, Shostak, Pease 1982, §3, OM(m) step 2',
    changes: { 'relays-again': 'signed and round <= m' },
    breaks: ['agreement'],
  },
  {
    id: 'accept-unsigned',
    title: 'Do not check signatures',
    rule: 'A signed order counts only if every general on its path has signed this very order.',
    source: 'Lamport, Shostak, Pease 1982, §4, A4',
    changes: { genuine: 'true' },
    breaks: ['agreement', 'validity'],
  },
]);
