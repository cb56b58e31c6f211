/** Homework on a diagram that a teacher has drawn. */

export const title = 'Space-time diagram';
export const situation = 'Each dot is an event. The arrows from one dot carry the same message.';
export const lamportClocks = 'The Lamport clocks start at 0.';
export const vectorClocks = (processes: string) =>
  `The vector clocks start at 0, with their entries in this order: ${processes}.`;
export const whichOrders = 'Which orders hold?';
export const deliveries = 'Each arrowhead on a lane is a delivery. Only the drawn arrows count.';
export const sameForAll = 'Every student gets your diagram.';
export const beforeHomework =
  'Type your name as your teacher knows it. Only your first answer to each question counts.';
export const drawFirst = 'Draw some events first.';
export const tooLarge = (events: number) => `Homework has room for ${events} events with short labels.`;
export const nothingToAsk = 'Homework needs clocks that start at 0 and keep the usual rules.';
export const whichCuts = 'Which cuts are consistent?';
export const cutsAreDashed = 'A cut is a dashed line across all lanes.';
export const isLinearizable = 'Is this history linearizable?';
export const linearizable = 'Linearizable';
export const barsAreOperations = 'Each bar is an operation, from its call to its answer.';
