/** What Spanner takes from TrueTime. */
export { intervalAt } from './algorithm/messages.ts';
export { options } from './algorithm/options.ts';
