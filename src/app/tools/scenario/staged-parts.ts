/** The parts of a line that the run resolves, which both editors of a scenario's text highlight. */

const ACTION = String.raw`^(?:@\S{1,40}|when "[^\n]{0,800}") `;
const PARTS = [
  String.raw`^when "(?:[^"\\\n]|\\.)*"?`,
  // A kind of message, with its places and tests.
  String.raw`\b(?<=${ACTION}(?:drop|delay|duplicate) )(?!\S*[-.]).+?(?= (?:by|copy|after|for)=| +#|$)`,
  // A role, `it` or `rest`. Processes usually begin with a capital.
  String.raw`\b(?=[a-z]{2})(?<=${ACTION}[a-z]+ (?:\S{1,200}[-/,>])?| via=)\w+\b(?!=)`,
  String.raw`\b(?=(?:after|for|via)=)(?<=${ACTION}.{1,400} )(?<! (?:write|append) )\w+=`,
];

/** Has one group, so that `split` gives the parts at odd places. */
export const STAGED_PART = new RegExp(`(${PARTS.join('|')})`, 'gm');
