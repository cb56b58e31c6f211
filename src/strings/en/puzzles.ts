/** Puzzles: their list, and the panel above the moves. */

export const puzzles = 'Puzzles';
export const puzzle = 'Puzzle';
export const introduction =
  'You are the network: you choose which message arrives, which timer runs out and who crashes. Find the order that breaks an algorithm with one rule left out.';
export const countSolved = (solved: number, all: number) => `You have solved ${solved} of ${all}.`;
export const writeYourOwn = 'Write your own puzzle';
export const easy = 'Easy';
export const medium = 'Medium';
export const hard = 'Hard';
export const countMoves = (count: number) => `${count} moves`;
export const yourBest = (count: number) => `✓ solved in ${count}`;
export const noSuchPuzzle = 'There is no puzzle of that name';
export const play = 'Play the puzzle';
export const goal = 'Goal';
export const reach = (goal: string) => `Make this true: ${goal}`;
export const move = (number: number) => `Move ${number}`;
export const shortestHas = (count: number) => `The shortest solution has ${count} ${count === 1 ? 'move' : 'moves'}`;
export const hasNoSolution = 'This puzzle has no solution';
export const shortestIsUnknown = (depth: number) => `The search for a solution stopped after move ${depth}`;
export const timeouts = (count: number) => `${count} ${count === 1 ? 'timeout' : 'timeouts'} left`;
export const crashes = (count: number) => `${count} ${count === 1 ? 'crash' : 'crashes'} left`;
export const losses = (count: number) => `${count} ${count === 1 ? 'loss' : 'losses'} left`;
export const duplicates = (count: number) => `${count} ${count === 1 ? 'duplicate' : 'duplicates'} left`;
export const noBudget = 'No timeouts and no crashes: only the order counts';
export const hint = 'Hint';
export const makeThisMove = 'Make this move';
export const searching = 'Looking for a solution…';
export const nextMove = (move: string, count: number) =>
  `${move}. The goal is ${count} ${count === 1 ? 'move' : 'moves'} away.`;
export const noneIsLeft = 'No solution is left from here.';
export const backBefore = (number: number) => `Go back to before move ${number}`;
export const couldNotTell = (depth: number) =>
  `The search could not tell whether a solution is left. It looked up to move ${depth} from here.`;
export const searchFailed = 'The search could not be started. Try again.';
export const noMoveIsLeft = 'No move is left.';
export const refused = (number: number) => `The puzzle does not allow move ${number}. Go back to an earlier move.`;
export const cannotBePlayed = 'This puzzle cannot be played:';
export const changed = 'You have changed the puzzle, so your moves do not count.';
export const restore = 'Back to the puzzle';
export const adopt = 'Make this the puzzle';
export const solvedIn = (count: number) => `Solved in ${count} ${count === 1 ? 'move' : 'moves'}.`;
export const isShortest = 'No solution is shorter.';
export const canBeDoneIn = (count: number) => `It can be done in ${count}.`;
export const putBack = 'Put the rule back';
export const leaveOut = 'Leave the rule out again';
export const ruleIsBack = 'The rule is back.';
export const nowFails = 'The same moves no longer reach the goal.';
export const stillReaches = 'The same moves still reach the goal.';
export const differsAt = (number: number) => `Things first go differently at move ${number}.`;
export const nextPuzzle = 'Next puzzle';
export const allPuzzles = 'All puzzles';
